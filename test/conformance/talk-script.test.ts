import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../testing/folder';
import { runShell, steady } from './shell/run';

const talk = path.resolve(import.meta.dirname, '../../examples/talk/talk.sh');

it('TALK-9 … TALK-23: the script examples/talk/talk.sh prints the expected transcript', async () => {
  const text = steady(await runShell(['talk.sh'], [talk], 'talk'));
  await expect(text).toMatchFileSnapshot('shell/talk.txt');
});

it('running a script twice prints exactly the same bytes', async () => {
  const script =
    'docker run -d --name a nginx; docker service create --name b --replicas 2 alpine sleep 9; sleep 3; docker ps; date';
  const [first, second] = [await runShell(['-c', script], []), await runShell(['-c', script], [])];
  expect(second).toBe(first);
});

it("network create refuses a subnet without a prefix length, with the real engine's message", async () => {
  const network = 'docker network create -d overlay collabnet --subnet 10.0.3.0 --opt encrypted';
  expect(await runShell(['-c', network], [])).toBe(
    'Error response from daemon: invalid network config:\ninvalid subnet 10.0.3.0: invalid CIDR block notation\nexit status 1\n',
  );
});

it("the helloworld service of Docker's tutorial still runs its first task after a minute", async () => {
  const script =
    'docker service create -d -q --name helloworld alpine ping docker.com >/dev/null; sleep 60; docker service ls --format "{{.Replicas}}"; docker service ps -q helloworld | wc -l';
  expect(await runShell(['-c', script], [])).toBe('1/1\n1\nexit status 0\n');
});

it('TALK-4: docker run accepts --net as the old name of --network', async () => {
  const script =
    'docker network create br >/dev/null; docker run -d --name first --net br alpine sleep 9 >/dev/null 2>&1; docker inspect -f "{{.HostConfig.NetworkMode}}" first';
  expect(await runShell(['-c', script], [])).toBe('br\nexit status 0\n');
});

it("the built-in shell ignores the user's current docker context, which may point to a real engine", async () => {
  const { HOME } = process.env;
  const home = folderWith({});
  try {
    process.env.HOME = home;
    fs.mkdirSync(path.join(home, '.docker'));
    fs.writeFileSync(path.join(home, '.docker/config.json'), '{"currentContext":"elsewhere"}');
    expect(await runShell(['-c', 'docker info --format "{{.Name}}"'], [])).toBe('swarm-1\nexit status 0\n');
  } finally {
    process.env.HOME = HOME;
  }
});
