import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runVerbatim, scriptFolder } from './testing/run';

const { cwd } = scriptFolder();
const write = (name: string, text: string) => fs.writeFileSync(path.join(cwd, name), text);
const strict = (script: string, ...options: string[]) => runVerbatim(cwd, ['--strict', ...options, '-c', script]);

it('sh --strict replaces no name, token or address, in a script file or with -c', async () => {
  const script = `try() { "$@" > /dev/null 2>&1 && echo "passed: $*"; }
    docker service create -q --name web -p 80:80 nginx > /dev/null
    try docker swarm init; try ssh worker1 true; try docker -H tcp://node2:2375 ps; try docker node inspect swram-2
    try curl -m 2 10.1.2.3; try docker service ps x2kq0v7d1m3n; try docker login
    try ssh swarm-2 cat page.sh; try scp page.sh swarm-2:/srv/none/; try scp page.sh swarm-2:; try ssh swarm-2 test -f page.sh
    try ssh swarm-2.shop.test true; try docker -H ssh://swarm-2.shop.test ps; try curl swarm-2.shop.test; try rsync page.sh swarm-2:/a/b/
    try ssh swarm-3 docker swarm leave
    try ssh swarm-3 docker swarm join --token SWMTKN-1-${'0a'.repeat(25)}-${'b'.repeat(25)} swarm-1:2377
    try docker swarm join --token $(docker swarm join-token -q worker) swarm-1:2377
    docker node ls --format '{{.Hostname}}' | xargs`;
  write('page.sh', script);
  const ran = await strict(script);
  expect(ran.out).toBe(
    'passed: scp page.sh swarm-2:\npassed: ssh swarm-2 test -f page.sh\npassed: ssh swarm-3 docker swarm leave\nswarm-1 swarm-2 swarm-3\n',
  );
  expect(await runVerbatim(cwd, ['--strict', 'page.sh'])).toEqual(ran);
});

it('sh --strict keeps writes in memory, shows them to containers, and lists them at the end', async () => {
  for (const name of ['a', 'b']) write(name, `${name}\n`);
  const before = fs.readdirSync(cwd);
  const { out, err } = await strict(
    'echo more >> a; mkdir d; mv b d; touch t; rm t; docker run -q --rm -v $PWD:/w alpine cat /w/a /w/d/b',
  );
  expect(out).toBe('a\nmore\nb\n');
  expect(err).toContain('would have changed:\n  changed a\n  deleted b\n  created d/b\nNot checked:\n');
  expect([fs.readdirSync(cwd), fs.readFileSync(path.join(cwd, 'a'), 'utf8')]).toEqual([before, 'a\n']);
});

it('sh --strict pulls only the images that a real registry could have', async () => {
  const { out, err } = await strict(`exec 2> /dev/null; { docker login -u ci -p secret reg.test; docker pull alpine
    docker tag alpine reg.test/shop:1; docker push reg.test/shop:1; } > /dev/null
    for image in myapp:v2 reg.test/shop:2 localhost:5000/x reg.test/shop:1 acme/api:3 haxe; do docker pull $image > /dev/null && echo $image; done`);
  expect(out).toBe('reg.test/shop:1\nacme/api:3\nhaxe\n');
  expect(err.match(/(?<= image )\S+(?=:)/g)).toEqual(['alpine:latest', 'acme/api:3', 'haxe:latest']);
});

it('sh --strict lists its assumptions even if the script hides all output', async () => {
  const { err } = await strict(`exec > /dev/null 2>&1; ssh swarm-2 apt-get install -y nfs-comon; pip install flaks
    curl https://get.docker.com?key=hidden; docker run --rm alpine wget -O- https://example.org/tool; perl -e 'print 1'; chattr +i .
    printf 'FROM gcc\\nRUN touch a.c && gcc a.c\\n' | docker build -q -
    docker run --rm -e KEY=hidden acme/tool migrate
    docker run -d --name db -e POSTGRES_PASSWORD=hidden postgres:16; sleep 30; docker exec db psql -U postgres -c 'select 1'`);
  const things =
    'package nfs-comon,package flaks,download get.docker.com/,download example.org/tool,program in Perl,compiler gcc,SQL for postgres,program of the image acme/tool,The simulation keeps no attributes';
  for (const thing of things.split(',')) expect(err).toContain(`\n  ${thing}:`);
  expect(err).not.toContain('hidden');
});

it('sh --strict --cluster runs the script on a manager of the described swarm', async () => {
  write('cluster.yml', 'nodes: [{hostname: app, role: worker}, {hostname: boss, role: manager}]');
  const { out } = await strict(
    `hostname; ssh app hostname; docker node ls -q | wc -l`,
    '--cluster',
    path.join(cwd, 'cluster.yml'),
  );
  expect(out).toBe('boss\napp\n2\n');
});

it.each(['--write-files', `--host=unix://${cwd}/none`, '--cluster=x --nodes=2'])(
  'sh --strict refuses %s',
  async (options) => {
    await expect(strict(':', ...options.split(' '))).rejects.toThrow("don't go together");
  },
);
