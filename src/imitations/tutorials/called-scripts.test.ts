// Tests that scripts with several files and helper functions start on the machines that their authors had.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runShell, scriptFolder } from '../../program/sh/testing/run';
import { readScriptWithCalls } from './machines/called-scripts';
import { expectedOnOwnMachine } from './machines/one-machine';

const { cwd } = scriptFolder();

/** Runs `script` as `up.sh`, with `step` saved as `steps/init.sh`. */
function lab(script: string, step = '') {
  fs.mkdirSync(path.join(cwd, 'steps'), { recursive: true });
  fs.writeFileSync(path.join(cwd, 'steps/init.sh'), `#!/bin/bash\n${step}`, { mode: 0o755 });
  fs.writeFileSync(path.join(cwd, 'up.sh'), `#!/bin/bash\nDIR=$PWD\n${script}`);
  return runShell(cwd, ['up.sh']);
}

const guarded = (login: string) => `{
${login} 10.0.0.1 docker node ls &> /dev/null || ${login} 10.0.0.1 docker swarm init
J=$(${login} 10.0.0.1 docker swarm join-token worker | grep -- --token)
${login} 10.0.0.2 $J
} > /dev/null
${login} 10.0.0.1 docker node ls -q | wc -l`;

it.each([
  ['"$DIR/steps/init.sh"', guarded('ssh')],
  ['S=$DIR/steps\nbash "$S/init.sh"', `SSH="ssh -q"\n${guarded('$SSH')}`],
  ['for step in "$DIR"/steps/*.sh; do . "$step"; done', `on() { ssh "$1" "\${@:2}"; }\n${guarded('on')}`],
])(
  'a called script that checks for a swarm, creates one and joins a node starts without a swarm: %s',
  async (script, step) => {
    expect((await lab(script, step)).out).toBe('2\n');
  },
);

it('a swarm init that is only found at run time replaces the initial swarm, if that is still unused', async () => {
  const init = 'docker swarm init > /dev/null; echo $?';
  const join = 'ssh other docker swarm join --token $(docker swarm join-token -q worker) swarm-1 > /dev/null';
  const step = 'name=init; steps/$name.sh';
  expect((await lab(`${step}; ${step}`, `${init}; ${join}; docker node ls -q | wc -l`)).out).toBe('0\n2\n1\n2\n');
  expect((await lab(`echo a | docker secret create aa - > /dev/null; ${step}`, init)).out).toBe('1\n');
});

it('--format with .Label works for docker volume ls and fails for docker node ls', async () => {
  const { out, err } = await lab(`docker volume create --label a=b vv; docker volume ls --format '{{.Label "a"}}'
    docker node ls --format '{{.Label "a"}}'`);
  expect(out).toBe('vv\nb\n');
  expect(err).toContain("can't evaluate field Label in type *node.nodeContext");
});

const looks = 'docker exec $(docker ps -qf name=app_db) ls';

it.each([
  [
    `${looks} || { echo "This node is not a manager"; exit 1; }; git config --global a.b c; ufw allow ssh`,
    'containers',
  ],
  [`${looks}\ndocker node update --label-add db=1 $(hostname)\ndocker swarm join-token worker`, 'containers'],
  [`${looks}\ncat <<EOF\nAdd a worker: docker swarm join --token T\nEOF`, 'containers'],
  [`D=\${D:-docker}\nuntil $D ps | grep -q db; do sleep 1; done`, 'containers'],
  ['docker exec app_db.1.$(docker service ps -q --no-trunc app_db) ls', 'containers'],
  ['N=$(docker node ls -q)\ndocker node update --label-add a=b "$N"', 'containers'],
  ['mkdir /srv/html', 'images and files'],
  [
    'docker run -dp 5000:5000 registry:2\ndocker build -t localhost:5000/a .\ndocker push localhost:5000/a',
    'images and files',
  ],
  ['mkdir logs', undefined],
  ['docker service create --replicas 6 nginx\nif docker ps | grep -q nginx; then :; fi', undefined],
  ['N=$(docker node ls -q)\ndocker node update --availability drain $(tail -1 <<< "$N")', undefined],
  ['docker build -t me/a .\ndocker push me/a', undefined],
  [`${looks}\nssh worker1 docker ps`, undefined],
  [`${looks}\ndocker node update --availability drain $(hostname)`, undefined],
  [`${looks}\ndocker node ls -q | wc -l`, undefined],
])('detects whether a script was written for a swarm of one machine: %j', (lines, kept) => {
  fs.writeFileSync(path.join(cwd, 's.yml'), 'services:\n  db: {image: nginx, volumes: ["/srv/html:/html"]}\n');
  fs.writeFileSync(path.join(cwd, 'one.sh'), `#!/bin/bash\ndocker stack deploy -c s.yml app\n${lines}\n`);
  expect(expectedOnOwnMachine(readScriptWithCalls(['bash', 'one.sh'], cwd))).toBe(kept);
});

it('a script that creates a network in the same if branch as its swarm init starts without a swarm', async () => {
  const branch = '  docker swarm init\n  docker network create -d overlay proxy\nfi > /dev/null';
  const script = `if ! docker node ls &> /dev/null; then\n${branch}\ndocker network ls -qf name=proxy | wc -l`;
  expect((await lab(script)).out).toBe('1\n');
});

it("Microsoft's ASP.NET images have the user app in version 8 but not in version 6", async () => {
  const { out } = await lab(`for tag in 8.0 6.0; do
    docker run -q mcr.microsoft.com/dotnet/aspnet:$tag sh -c 'echo $APP_UID $(id -u app)'; done`);
  expect(out).toBe('1654 1654\n\n');
});

it.each([
  'docker info > /dev/null || exit\n  docker swarm init || true',
  'docker node ls > /dev/null || exit\n  docker swarm init',
  'docker info | grep -q "Swarm: active" || docker swarm init\n  docker network create -d overlay nn',
])('a script that accepts an existing swarm keeps the three default nodes: %j', async (lines) => {
  expect((await lab(`main() {\n  ${lines}\n}\nmain > /dev/null; docker node ls -q | wc -l`)).out).toBe('3\n');
});

it("a typical lab hostname such as m1.lab.internal resolves before the first login, but others don't", async () => {
  expect((await lab('getent hosts m1.lab.internal | wc -l; getent hosts shop1.lab.internal | wc -l')).out).toBe(
    '1\n0\n',
  );
});

it('a script can call another twice, first with status and then with a subcommand that creates the swarm', async () => {
  const step = `function make_one {\n  docker swarm init > /dev/null && echo made\n}
case $1 in\n  manager) make_one ;;\n  status) docker info | grep -q 'Swarm: active' && docker node ls ;;\nesac`;
  expect((await lab('steps/init.sh status\nsteps/init.sh manager', step)).out).toBe('made\n');
});

it('a stack can run an image that Compose 2 built and named, on the node that built it', async () => {
  const { out } = await lab(`mkdir shop; cd shop; echo 'FROM httpd' > Dockerfile
    echo 'services: {web: {build: .}}' > docker-compose.yml
    echo 'services: {a: {image: "shop-web", deploy: {placement: {constraints: [node.hostname == laptop]}}}}' > s.yml
    docker-compose build > /dev/null; docker stack deploy -c s.yml s > /dev/null; sleep 10
    docker ps --format '{{.Image}}'; docker info -f '{{.Name}}'`);
  expect(out).toBe('shop-web:latest\nlaptop\n');
});

it('docker-compose names containers like Compose 1 if nearby scripts use the names of both versions', async () => {
  const { out } = await lab(`mkdir both; cd both; echo 'services: {web: {image: httpd}}' > docker-compose.yml
    echo 'docker logs both-web-1 || docker logs both_web_1' > logs.sh; docker-compose up -d > /dev/null; docker ps --format '{{.Names}}'`);
  expect(out).toBe('both_web_1\n');
});
