// Tests for proxies that discover their backends through the Docker socket.
import { expect, it } from 'vitest';
import { scriptFolder } from '../program/sh/testing/run';

const { run } = scriptFolder();

const start = `docker network create -d overlay net > /dev/null; make() { docker service create -q --name "$@" > /dev/null; }
  code() { curl -s -o /dev/null -w '%{http_code} ' -H "Host: $1" localhost$2; }
  count() { for n in 1 2 3 4 5 6; do curl -s "$@" localhost | grep Hostname; done | sort -u | wc -l; }`;
const proxy = (target: string) =>
  `make proxy -p 80:80 --network net --constraint node.hostname==swarm-1 --mount type=bind,src=/var/run/docker.sock,dst=${target}`;

it('nginx-proxy routes only to containers on its own node that have a VIRTUAL_HOST', async () => {
  const { out } =
    await run(`${start}; ${proxy('/engine.sock')} -e DOCKER_HOST=unix:///engine.sock jwilder/nginx-proxy; code a.test
    here='--constraint node.hostname==swarm-1'
    make a $here --replicas 2 --network net -e VIRTUAL_HOST=a.test,www.a.test traefik/whoami
    make far --constraint node.hostname==swarm-2 --network net -e VIRTUAL_HOST=far.test nginx
    make apart $here -e VIRTUAL_HOST=apart.test nginx
    make port $here --network net -e VIRTUAL_HOST=port.test -e VIRTUAL_PORT=81 nginx
    make api $here --network net -e VIRTUAL_HOST=a.test -e VIRTUAL_PATH=/api/ -e VIRTUAL_DEST=/ nginx
    code www.a.test; code far.test; code apart.test; code port.test; count -H 'Host: a.test'
    curl -s -H 'Host: a.test' localhost/api/ | grep -c '<h1>Welcome'; docker run -q nginxproxy/nginx-proxy 2>&1 | cut -c -29`);
  expect(out).toBe('503 200 503 502 502 2\n1\nERROR: you need to share your\n');
});

it('dockercloud/haproxy balances over tasks with SERVICE_PORTS, and routes by VIRTUAL_HOST if set', async () => {
  const { out } = await run(`${start}; ${proxy('/var/run/docker.sock')} dockercloud/haproxy; code any
    make other --network net nginx; make a --replicas 3 --network net -e SERVICE_PORTS=80 traefik/whoami; count
    docker service update -q --env-add 'COOKIE=S insert' --env-add 'VIRTUAL_HOST=*.test, */who*' a > /dev/null
    code a.test; code any; code any /who; count -b jar -c jar -H 'Host: a.test'`);
  expect(out).toBe('000 3\n200 503 200 1\n');
});

it("Apache forwards requests with ProxyPass, and reports a backend name that doesn't resolve", async () => {
  const { out } = await run(`{ docker network create net; docker run -d --name who --network net traefik/whoami
printf 'FROM httpd\\nRUN sed -i -E "/ proxy(_http)?_module/s/#//" conf/httpd.conf; printf "ProxyPass /a/ http://who/b/\\\\nProxyPass /c http://gone/" >> conf/httpd.conf' | docker build -t front -
docker run -d --network net -p 80:80 front; } > /dev/null; sleep 2
curl -s localhost/a/x | grep -E '^(GET|Host):? '; curl -s localhost/c | grep -o 'DNS.*gone'; curl -s localhost | grep -c works`);
  expect(out.replaceAll('\r', '')).toBe('GET /b/x HTTP/1.1\nHost: who\nDNS lookup failure for: gone\n1\n');
});

it('Traefik 1 applies redirects and basic auth from segment labels', async () => {
  const { out } = await run(`{ docker network create -d overlay net
    docker service create --name lb --network net -p 80:80 -p 443:443 --constraint node.role==manager \\
      --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock traefik:1.7 --docker --docker.swarmmode \\
      '--entrypoints=Name:http Address::80' '--entrypoints=Name:https Address::443 TLS'
    docker service create --name web --network net -l traefik.frontend.rule=Host:a.test -l traefik.port=80 \\
      -l traefik.one.frontend.entryPoints=http -l traefik.one.frontend.redirect.entryPoint=https -l traefik.two.frontend.entryPoints=https \\
      -l traefik.two.frontend.auth.basic.users=me:$(openssl passwd -apr1 pw) nginx; } > /dev/null
    ask() { curl -sko /dev/null -w '%{http_code} %{redirect_url}\\n' -H Host:a.test "$@"; }
    ask localhost; ask https://localhost; ask -u me:pw https://localhost`);
  expect(out).toBe('302 https://a.test/\n401 \n200 \n');
});

it('dockercloud/haproxy writes haproxy.cfg, and logs each change of the tasks', async () => {
  const { out } = await run(`${start}; ${proxy('/var/run/docker.sock')} dockercloud/haproxy
    make a --replicas 2 --network net -e SERVICE_PORTS=80 traefik/whoami; sleep 20
    docker service logs --raw proxy | grep 'Linked service'; docker exec $(docker ps -qf name=proxy) grep -c 'server a.*:80 check' /haproxy.cfg`);
  expect(out).toBe('INFO:haproxy:Linked service: \nINFO:haproxy:Linked service: a\n2\n');
});

it('caddy-docker-proxy reads a base Caddyfile, and labels can import its snippets', async () => {
  const { out } = await run(String.raw`${start}
    printf '(tea) {\nrespond 418\n}\nhttp://file.test {\nrespond 201\n}\nhttp://a.test {\nlog\n}\n' | docker config create base - > /dev/null
    ${proxy('/var/run/docker.sock')} --config base -e CADDY_DOCKER_CADDYFILE_PATH=/base lucaslorentz/caddy-docker-proxy
    make a --network net -l caddy=http://a.test -l caddy.import_0=tea traefik/whoami; code file.test; code a.test`);
  expect(out).toBe('201 418 ');
});

it("gihyodocker/nginx-proxy forwards to BACKEND_HOST, and logs nginx's errors if it doesn't resolve", async () => {
  const { out } = await run(`${start}; make api --network net gihyodocker/echo
    make front --network net -p 80:80 -e BACKEND_HOST=api:8080 gihyodocker/nginx-proxy; curl -s localhost; echo
    docker run --rm -e BACKEND_HOST=gone gihyodocker/nginx-proxy 2>&1 | grep -o '.emerg.*host not found'`);
  expect(out).toBe('Hello Docker!!\n[emerg] 1#1: host not found\n[emerg] host not found\n');
});

it('HAProxy returns 503 for a docker:dind backend that was removed and created again', async () => {
  const { out } = await run(String.raw`{ docker network create --subnet 172.30.0.0/24 net
    node() { docker run -d --privileged --name mgr -h mgr --network net --ip 172.30.0.10 docker:dind; sleep 3; }
    printf 'listen web\nmode http\nbind :80\noption httpchk\nserver mgr 172.30.0.10:8080 check\n' > h.cfg
    docker run -d --network net -p 80:80 -v $PWD/h.cfg:/usr/local/etc/haproxy/haproxy.cfg haproxy
    node; docker exec mgr docker ps; docker rm -f mgr; node; } > /dev/null
    curl -so /dev/null -w '%{http_code} ' localhost; docker exec mgr openssl version | cut -c1-7`);
  expect(out).toBe('503 OpenSSL\n');
});
