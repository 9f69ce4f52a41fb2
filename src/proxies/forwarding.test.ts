import { expect, it } from 'vitest';
import { emptyFolder } from '../program/sh/testing/empty-folder';

const { run, printed } = emptyFolder();

it("a proxy's health checks don't make the routing mesh's round robin skip tasks", async () => {
  expect(
    await printed(`docker service create -q --replicas 2 -p 8080:80 traefik/whoami > /dev/null
    printf "defaults\\n mode http\\nlisten f\\n bind :80\\n option httpchk GET /\\n server a $(hostname -i):8080 check\\n" > h.cfg
    start -p 80:80 -v $PWD/h.cfg:/usr/local/etc/haproxy/haproxy.cfg haproxy
    for i in 1 2 3 4; do curl -s localhost | grep Hostname; done | sort | uniq -c | awk '{print $1}'`),
  ).toBe('2\n2\n');
});

it('HAProxy forwards a plain HTTP request to a TLS backend over its own TLS connection', async () => {
  expect(
    await printed(`mkdir c; openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout c/k -out c/c -subj /CN=a 2> /dev/null
    echo 'server { listen 443 ssl; ssl_certificate /c/c; ssl_certificate_key /c/k; return 200 $scheme; }' > site
    printf 'defaults\\n mode http\\nlisten web\\n bind :80\\n server a app:443 ssl verify none\\n' > cfg; docker network create n > /dev/null
    start --network n -v $PWD/c:/c -v $PWD/site:/etc/nginx/conf.d/default.conf nginx
    docker run -dq --network n -p 80:80 -v $PWD/cfg:/usr/local/etc/haproxy/haproxy.cfg haproxy > /dev/null; curl -s localhost`),
  ).toBe('https');
});

it('a Docker socket proxy forwards only the API requests that its environment variables allow', async () => {
  const { out, err } = await run(`
    docker network create -d overlay --attachable inner > /dev/null
    proxy() { docker service create -q --network inner --constraint node.role==manager --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock "$@" > /dev/null; }
    proxy --name narrow -e SERVICES=1 tecnativa/docker-socket-proxy
    proxy --name wide alpine/socat tcp-listen:2375,fork unix-connect:/var/run/docker.sock
    inner() { docker run --rm -q --network inner "$@"; echo "ends with $?"; }
    inner docker:cli docker -H tcp://narrow:2375 service inspect -f {{.Spec.Name}} wide
    inner -e DOCKER_HOST=tcp://narrow:2375 docker:cli docker service rm wide
    inner curlimages/curl -so /dev/null -w '%{http_code} ' narrow:2375/secrets
    inner curlimages/curl -s narrow:2375/services | grep -o '"Name":"wide"' | head -1
    inner docker:cli docker -H tcp://wide:2375 service rm narrow
    inner docker:cli docker -H tcp://absent:2375 ps
    inner -e DOCKER_HOST=tcp://absent:2375 docker:cli docker --version | tail -1
    docker node ls --format {{.Hostname}} | grep -c 'narrow\\|wide\\|absent'; docker service rm wide`);
  expect(out).toBe(
    'wide\nends with 0\nends with 1\n403 ends with 0\n"Name":"wide"\nnarrow\nends with 0\nends with 1\nends with 0\n0\nwide\n',
  );
  expect(err).toMatch(/403 Forbidden.*lookup absent on 127.0.0.11:53: no such host/s);
});

it('new replicas of Docker Flow Proxy get their routes from the swarm listener', async () => {
  const { out } = await run(`docker network create -d overlay n >/dev/null
    create() { docker service create -q --network n --name "$@" >/dev/null; }
    create web -l com.df.notify=true -l com.df.servicePath=/ -l com.df.port=80 nginx
    create listener --constraint node.role==manager --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock \\
      vfarcic/docker-flow-swarm-listener
    create proxy -p 80:80 --replicas 2 -e MODE=swarm -e LISTENER_ADDRESS=listener vfarcic/docker-flow-proxy
    for i in 1 2; do curl -so /dev/null -w '%{http_code} ' localhost; done`);
  expect(out).toBe('200 200 ');
});
