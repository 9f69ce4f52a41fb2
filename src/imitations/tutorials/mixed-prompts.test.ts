// Tests tutorials that mix prompts, comments and commands without a prompt.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runShell, scriptFolder } from '../../program/sh/testing/run';
import { isPlaceholder } from './pages/author-words';
import { wholeJoin } from './pages/page-joins';
import { withoutPrompts } from './pages/prompts';
import { withTypedLines } from './pages/typed-lines';

const { cwd } = scriptFolder();
const [first, second] = ['a', 'b'].map((letter) => `SWMTKN-1-${'c'.repeat(50)}-${letter.repeat(25)}`);
const join = (token?: string) => `docker swarm join --token ${token} 10.0.0.1:2377`;

function run(...lines: string[]) {
  fs.writeFileSync(path.join(cwd, 'page'), lines.join('\n'));
  return runShell(cwd, ['page']);
}

it("a tutorial's comments are told apart from commands at root's bare # prompt", () => {
  const page = '# on 10.0.0.1\n# docker swarm init\nSwarm initialized: a\n# on 10.0.0.2\n# docker info\n';
  expect(withoutPrompts(page)).toBe('docker swarm init\n# on 10.0.0.2\ndocker info\n');
});

it("comments and variable assignments between a tutorial's prompts take effect, as do node filters", async () => {
  const { out } = await run(
    '$ docker service create -q --name web --mode global nginx',
    'name=$(echo web)',
    "$ docker service ps -f node=node-50 --format '= {{.Node}}' $name",
    '# on worker1',
    '$ hostname',
    'worker1',
    '',
    '$ hostname',
  );
  expect(out).toMatch(/= node-50\nworker1\nswarm-1\n$/);
});

it('the lines after docker exec -it are typed into the container, up to a command for the host', () => {
  const typed = (...lines: string[]) =>
    /='([^']*)'/.exec(withTypedLines(lines.join('\n'), { hasPerson: false, hasEngines: true }))?.[1];
  const enter = 'docker exec -it one sh';
  expect(typed(enter, '# nslookup web', '# ping the server', 'docker ps')).toBe('\nnslookup web\n# ping the server');
  expect(typed(enter, '# ping test', 'ping web')).toBe('\n# ping test\nping web');
  expect(typed('docker run -d --name one docker:dind', enter, 'docker swarm join ... a', 'docker stop one')).toBe(
    '\ndocker swarm join a',
  );
});

it('a join token counts as a manager token if a comment says so, or if the worker token differs from it', () => {
  const tokenOf = (...lines: string[]) => wholeJoin(lines.join('\n'), join(first).split(' '))[4];
  const shown = `To add a worker to this swarm, run the following command:\n${join(second)}`;
  expect(tokenOf(shown, join(first))).toBe('<manager token>');
  expect(tokenOf(shown, 'docker swarm join-token --rotate worker', join(first))).toBe(first);
  expect(tokenOf('# on manager node', join(first), join(second))).toBe('<manager token>');
  expect(tokenOf('# on manager node', join(first))).toBe(first);
});

it('a tutorial can add a route, enable the docker unit, and promote a node with an unusual name', async () => {
  const { out, err } = await run(
    'sudo route add -net 10.254.0.0/16 gw 172.18.0.1 && echo routed',
    ...['disable', 'enable', 'enable'].map((verb) => `sudo systemctl ${verb} docker`),
    'docker swarm init --advertise-addr [ip of lab.lan]',
    join(first),
    'docker node promote DB',
  );
  expect(out).toMatch(/^routed\n.*Node DB promoted/s);
  expect(err.match(/^(?:Removed|Created symlink) .*multi-user.target.wants\/docker.service/gm)).toHaveLength(2);
  expect(isPlaceholder('\u2013pretty')).toBe(false);
});

it('a tutorial waits for a new service to start at the prompt of a docker:dind container', async () => {
  const { out } = await run(
    'docker run -dq --privileged --name one docker:dind',
    'docker exec -it one sh',
    'docker swarm init',
    'docker service create -d dockersamples/visualizer',
    'docker service ls',
    'exit',
  );
  expect(out).toContain(' 1/1 ');
});

it('service ls shows the missing task right after a container is removed, and all tasks after a sleep', async () => {
  const { out } = await run(
    'docker service create -d --replicas 3 --name p alpine sleep 1d',
    'docker rm -f $(docker ps -qlf name=p.)',
    'docker service ls',
    'sleep 9',
    'docker service ls',
  );
  expect(out.match(/ \d\/\d /g)?.join('')).toBe(' 2/3  3/3 ');
});
