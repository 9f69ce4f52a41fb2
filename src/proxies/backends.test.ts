import { expect, it } from 'vitest';
import { scriptFolder } from '../program/sh/testing/run';

const { run } = scriptFolder();
const helpers = `d() { docker run -dq "$@" > /dev/null; }; s() { docker service create -qd "$@" > /dev/null; }
  codes() { for i in 1 2 3 4; do curl -s -o /dev/null -w '%{http_code} ' "$@"; done; echo; }
  hosts() { for i in 1 2 3 4 5 6; do curl -s "$@"; done | grep Hostname | sort -u | wc -l; }
  socket=/var/run/docker.sock`;

it("Traefik treats a Compose service's containers as one service, and skips unhealthy ones", async () => {
  const { out } = await run(`${helpers}; mkdir cp; cd cp
    echo "services:
      proxy: {image: 'traefik:v3.4', command: --providers.docker, ports: ['80:80'], volumes: ['$socket:$socket']}
      who: {image: traefik/whoami, scale: 3}
      ill: {image: nginx, healthcheck: {test: 'test -f /well', interval: 1s}}" > compose.yml
    docker compose up -d 2> /dev/null; sleep 2; hosts -H 'Host: who-cp' localhost
    codes -H 'Host: ill-cp' localhost; docker compose exec ill touch /well; sleep 3; codes -H 'Host: ill-cp' localhost`);
  expect(out).toBe('3\n404 404 404 404 \n200 200 200 200 \n');
});

it("Traefik uses the network and the virtual IP that a service's labels select", async () => {
  const { out } = await run(`${helpers}; for n in front back; do docker network create -d overlay $n > /dev/null; done
    s --name proxy --network front -p 80:80 -p 8080:8080 --constraint node.role==manager --mount type=bind,src=$socket,dst=$socket traefik:v3.4 --providers.swarm --api.insecure
    app() { s --name $1 --network front --network back -l traefik.http.services.$1.loadbalancer.server.port=80 -l traefik.$2 traefik/whoami; }
    app a swarm.network=back; app b docker.network=absent; app c swarm.lbswarm=true; sleep 20
    for name in a b c; do codes -H "Host: $name" localhost; done
    vip=$(docker service inspect c -f '{{(index .Endpoint.VirtualIPs 0).Addr}} {{(index .Endpoint.VirtualIPs 1).Addr}}' | sed 's,/24,:,g; s/ /|/')
    curl -s localhost:8080/api/http/services/c@swarm | grep -cE "$vip"`);
  expect(out).toBe('504 504 504 504 \n200 200 200 200 \n200 200 200 200 \n1\n');
});

it("nginx's entry script fills in templates as NGINX_ENVSUBST_* says, but only if it starts nginx", async () => {
  const { out } =
    await run(`${helpers}; mkdir t; echo 'server { listen 8080; return 200 "$A $uri"; }' > t/default.conf.in
    echo 'export A="$A-sourced"' > a.envsh; chmod +x a.envsh
    given="-v $PWD/t:/t -e NGINX_ENVSUBST_TEMPLATE_DIR=/t -e NGINX_ENVSUBST_TEMPLATE_SUFFIX=.in -e NGINX_ENVSUBST_FILTER=^A -e A=a -e uri=no"
    d -p 81:8080 $given -v $PWD/a.envsh:/docker-entrypoint.d/5-a.envsh nginxinc/nginx-unprivileged; sleep 1; curl -s localhost:81; echo
    docker run -q $given -e NGINX_ENVSUBST_OUTPUT_DIR=/opt nginx nginx -t 2>&1 | grep -o 'to /.*'
    cp t/default.conf.in t/default.conf.template
    d -p 82:80 -v $PWD/t:/etc/nginx/templates nginx sh -c 'nginx -g "daemon off;"'; sleep 1; codes localhost:82`);
  expect(out).toBe('a-sourced /\nto /opt/default.conf\n200 200 200 200 \n');
});

it('HAProxy and Caddy skip a stopped backend only if they are configured to', async () => {
  const { out } = await run(`${helpers}; docker network create n > /dev/null
    for name in aa bb cc; do d --name $name --network n --network-alias all traefik/whoami; done
    both() { printf 'listen l%s\\n bind :%s\\n %s\\n server a aa:80 %s\\n server b bb:80\\n' $1 $1 "$2" "$3"; }
    { printf 'resolvers r\\n nameserver d 127.0.0.11:53\\ndefaults\\n mode http\\n'
      both 81; both 82 'option redispatch'; both 83 'stats uri /s' check; both 84 'mode tcp'
      printf 'listen t\\n bind :85\\n server-template t 2 all:80 resolvers r\\nlisten o\\n bind :86\\n server o all:80\\n'; } > h.cfg
    printf ':87 {\\nreverse_proxy aa bb\\n}\\n:88 {\\nreverse_proxy aa bb {\\nlb_retries 1\\n}\\n}\\n' > Caddyfile
    d --network n -p 81-86:81-86 -v $PWD/h.cfg:/usr/local/etc/haproxy/haproxy.cfg haproxy
    d --network n -p 87-88:87-88 -v $PWD/Caddyfile:/etc/caddy/Caddyfile caddy; sleep 2
    hosts localhost:85; hosts localhost:86; docker stop aa > /dev/null
    for port in 81 82 83 84 87 88; do codes localhost:$port; done; curl -s 'localhost:83/s;csv' | grep l83,a | cut -d, -f18`);
  const [all, half] = ['200 200 200 200 \n', (code: string) => `${code} 200 ${code} 200 \n`];
  expect(out).toBe(`2\n1\n${half('503')}${all}${all}${half('000')}${half('502')}${all}DOWN\n`);
});
