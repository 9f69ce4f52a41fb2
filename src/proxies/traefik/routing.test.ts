import { expect, it } from 'vitest';
import { emptyFolder } from '../../program/sh/testing/empty-folder';

const { run, printed } = emptyFolder();
const colours = `{ docker network create -d overlay n
  for c in blue green; do docker service create -q --name $c --network n hashicorp/http-echo -text=$c; done; } > /dev/null`;
const helpers = `d() { docker run -dq --name "$@" > /dev/null; }; r() { docker run -q --rm "$@" 2>&1; }; gone() { docker rm -f "$@" > /dev/null; }`;
const overlay = `{ docker network create -d overlay --attachable n; docker service create -q --name w --network n --replicas 3 nginx; } >/dev/null`;
const onManager = '--constraint node.role==manager --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock';
const create = (words: string) => `docker service create -d ${words} >/dev/null`;

it("Traefik splits requests among a weighted service's members, and logs their router", async () => {
  const { out } = await run(`docker network create -d overlay edge > /dev/null
    { docker service create -q --name old --network edge -e WHOAMI_NAME=old traefik/whoami; docker service create -q --name new --network edge traefik/whoami --name new; } > /dev/null
    echo 'http: {routers: {shop: {rule: "PathPrefix(\`/\`)", service: both}}, services: {
      both: {weighted: {services: [{name: old, weight: 3}, {name: new}]}},
      old: {loadBalancer: {servers: [{url: "http://old"}]}}, new: {loadBalancer: {servers: [{url: "http://new"}]}}}}' |
      docker config create routes.yml - > /dev/null
    docker service create -q --name edge --network edge -p 80:80 --config routes.yml traefik:v3.4 \\
      --entrypoints.web.address=:80 --providers.file.filename=/routes.yml --accesslog > /dev/null
    for turn in 1 2 3 4; do curl -s localhost/api | jq -r .name; done | sort | xargs
    docker service logs --raw edge | tail -1`);
  expect(out).toMatch(/^new old old old\n.* 4 "shop@file" "http:\/\/old" 0ms\n$/);
});

it.each([
  ['v3.2.1', '200 0'],
  ['v3.2.2', '404 1'],
])(
  'Traefik %s given both traefik.docker and traefik.swarm labels: the status and count of skip logs are %s',
  async (tag, said) => {
    const labels = ['docker.network=n', 'swarm.network=n', 'http.services.w.loadbalancer.server.port=80'];
    expect(
      await printed(`docker network create -d overlay n > /dev/null
    ${create(`--name w --network n ${labels.map((label) => `-l traefik.${label}`).join(' ')} nginx`)}
    ${create(`--name t --network n -p 80:80 ${onManager} traefik:${tag} --providers.swarm`)}; sleep 40
    echo $(curl -s -o /dev/null -w '%{http_code}' -H 'Host: w' 127.0.0.1) $(docker service logs t 2>&1 | grep -c 'Skip container w.*both Docker and Swarm')`),
    ).toBe(`${said}\n`);
  },
);

it("Traefik balances requests by its servers' weights", async () => {
  expect(
    await printed(`${colours}
    echo 'http: {routers: {a: {rule: "PathPrefix(\`/\`)", service: a}}, services: {a: {loadBalancer: {servers: [{url: "http://blue:5678", weight: 3}, {url: "http://green:5678"}]}}}}' | docker config create t - > /dev/null
    docker service create -q --network n -p 80:80 --config src=t,target=/t.yml traefik:v3.3 --providers.file.filename=/t.yml --entrypoints.web.address=:80 > /dev/null
    for i in $(seq 8); do curl -s localhost; done | grep -c blue`),
  ).toBe('6\n');
});

it("Traefik's API lists its internal routers, and pgAdmin ignores PGADMIN_DEFAULT_EMAIL_FILE", async () => {
  expect(
    await printed(`start -p 8080:8080 traefik:v3.3 --api.insecure; curl -s localhost:8080/api/http/routers | jq -r '.[].name'
    echo a@example.com > e; docker run -q -v $PWD/e:/e -e PGADMIN_DEFAULT_EMAIL_FILE=/e -e PGADMIN_DEFAULT_PASSWORD=x dpage/pgadmin4 2>&1 | cut -c1-18`),
  ).toBe('api@internal\ndashboard@internal\nYou need to define\n');
});

it('Traefik logs its startup only at log level INFO or lower', async () => {
  const { out } =
    await run(`t() { docker run -dq --name $1 "\${@:2}" > /dev/null; sleep 3; docker logs $1 | grep -i 'version\\|swarm'; }
    t aa traefik:v3.4 --log.level=INFO --providers.swarm; t bb traefik:v2.11 --log.level=debug; t cc traefik:v3.4
    t dd -p 8080:8080 traefik:1.7 --api; curl -s localhost:8080`);
  expect(out).toMatch(
    /^\S+Z INF Traefik version 3.4.0 .*\n.*SwarmProvider\ntime=.* msg="Traefik version 2.11.24 .*\n<a href="\/dashboard\/">Found/,
  );
});

it('Traefik logs a missing provider folder, containers run docker-compose, and ls lists node certificates', async () => {
  const { out } = await run(`${helpers}; socket=/var/run/docker.sock
    for at in /dynamic /etc; do d tt traefik:v3.5 --providers.file.directory=$at; sleep 3; docker logs tt 2>&1 | grep -o 'ERR.*'; gone tt; done
    mkdir ci; printf 'services:\\n  w:\\n    image: nginx\\n' > ci/docker-compose.yml
    printf '%s\\n' 'FROM ubuntu' 'RUN apt-get update && apt-get install -y curl' 'COPY . .' \\
      'RUN curl -L https://github.com/docker/compose/releases/download/1.29.2/docker-compose-Linux-x86_64 -o /usr/bin/docker-compose' \\
      'RUN chmod +x /usr/bin/docker-compose && docker-compose --version' > ci/Dockerfile
    docker build -q -t ci ci > /dev/null; r -v $socket:$socket ci docker-compose up -d > /dev/null; docker ps --format '{{.Names}}'
    r -v $socket:$socket docker:cli docker-compose version | cut -d . -f 1
    ls -l /var/lib/docker/swarm/certificates | awk '$5 > 200 { print $1, $9 }'`);
  expect(out.trim().split('\n')).toEqual([
    'ERR Cannot start the provider *file.Provider error="unable to read directory /dynamic: open /dynamic: no such file or directory"',
    ...['default_w_1', 'Docker Compose version v2'],
    ...['-rw-r--r-- swarm-node.crt', '-rw------- swarm-node.key', '-rw-r--r-- swarm-root-ca.crt'],
  ]);
});

it.each([
  ['manager', /Welcome to nginx(?!.*not a swarm manager)/s],
  ['worker', /404 page not found.*not a swarm manager/s],
])('Traefik 1 on a %s node accepts a flag with a leading space', async (role, text) => {
  const { out } =
    await run(`${overlay}; docker service update -q --label-add traefik.port=80 --label-add traefik.frontend.rule=PathPrefix:/ w
    docker service create -q --name t --network n -p 80:80 --constraint node.role==${role} \
      --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock traefik:1.7 --docker ' --docker.swarmmode'
    curl -s 127.0.0.1; docker service logs t`);
  expect(out).toMatch(text);
});

it('Traefik logs the path of its configuration file at startup', async () => {
  const { out } = await run(
    'echo "ping: {}" >t.yml; timeout 30 docker run -v $PWD/t.yml:/etc/traefik/traefik.yml traefik:v2.11',
  );
  expect(out).toContain('loaded from file: /etc/traefik/traefik.yml');
});

it('Traefik 1 balances between services that have the same backend label', async () => {
  const { out } =
    await run(`docker network create -d overlay n >/dev/null; ${create(`--network n -p 80:80 ${onManager} traefik:1.7 --docker --docker.swarmmode`)}
    for s in aa bb; do ${create('--hostname $s --network n -l traefik.backend=be -l traefik.port=80 -l traefik.frontend.rule=Host:w traefik/whoami')}; done
    sleep 40; for i in 1 2; do curl -s -H Host:w localhost | head -1; done | sort`);
  expect(out).toBe('Hostname: aa\nHostname: bb\n');
});

it("Traefik's API reports its version and providers, and its log reports a service without a port", async () => {
  const { out } =
    await run(`${create(`--name tr -p 80:80 -p 81:8080 ${onManager} traefik:v3.1 --providers.swarm --api.insecure`)}
    sleep 40; curl -s localhost:81/api/{version,overview} | jq -c '.Version // .providers'; curl -s localhost; docker service logs tr 2>&1`);
  expect(out).toMatch(/^"3.1.7"\n\["Swarm"\]\n404.*port is missing/s);
});

it('a Traefik image can be pulled by its release codename as the tag', async () => {
  const { out } = await run(
    `${create(`${onManager} traefik:tetedemoine --docker`)}; sleep 40; docker service ls --format {{.Replicas}}`,
  );
  expect(out).toBe('1/1\n');
});

it('Traefik routes requests by the labels of swarm services', async () => {
  const { out } = await run(`
    docker network create -d overlay front > /dev/null
    docker service create -d --name proxy --network front --constraint node.role==manager -p 80:80 --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock traefik:v3.1 --providers.swarm.exposedByDefault=false --providers.swarm=true > /dev/null
    docker service create -d --name who --network front -l traefik.enable=true -l 'traefik.http.routers.who.rule=Host(\`who.test\`)' -l traefik.http.services.who.loadbalancer.server.port=80 traefik/whoami > /dev/null
    sleep 20; curl -sH Host:who.test swarm-3/x | grep -o 'GET /x\\|^X-Real-Ip: 10.0.0'; curl -s localhost`);
  expect(out).toBe('GET /x\nX-Real-Ip: 10.0.0\n404 page not found\n');
});

it('Traefik routes to containers on its own node, even for a request from another node', async () => {
  const { out } = await run(`
    docker network create -d overlay --attachable front > /dev/null
    docker run -d --name who --network front -l 'traefik.http.routers.who.rule=Host(\`who.test\`)' traefik/whoami > /dev/null 2>&1
    docker run -d --name proxy --network front -v /var/run/docker.sock:/var/run/docker.sock traefik:v3.1 --providers.docker=true > /dev/null 2>&1
    sleep 10
    docker service create -d -q --name ask --network front --constraint node.hostname==swarm-2 alpine sh -c 'sleep 5; wget -qO- --header "Host: who.test" http://proxy/x | grep GET; sleep 1000' > /dev/null
    sleep 30; docker service logs --raw ask`);
  expect(out).toBe('GET /x HTTP/1.1\n');
});

it.each(['tcp', 'http'])(
  "Traefik on a worker reads labels through a manager's socket proxy, with a %s:// endpoint",
  async (scheme) => {
    const { out } = await run(`
    docker network create -d overlay web > /dev/null; create() { docker service create -q --network web "$@" > /dev/null; }
    create --name proxy --constraint node.role==manager --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock -e SERVICES=1 -e TASKS=1 -e NETWORKS=1 tecnativa/docker-socket-proxy
    create --name edge --constraint node.role==worker -p 80:80 traefik:v2.11 --providers.docker.swarmMode --providers.docker.endpoint=${scheme}://proxy:2375 --entrypoints.web.address=:80
    create --name who -l 'traefik.http.routers.who.rule=Host(\`a.b\`)' -l traefik.http.services.who.loadbalancer.server.port=80 traefik/whoami
    sleep 2; curl -sH 'Host: a.b' localhost | grep -c Hostname; curl -s localhost
    docker service update -q --env-rm SERVICES proxy > /dev/null; docker service update -q --force edge > /dev/null; curl -sH 'Host: a.b' localhost`);
    expect(out).toBe('1\n404 page not found\n404 page not found\n');
  },
);
