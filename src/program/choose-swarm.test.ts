import { createHash } from 'node:crypto';
import { expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import type { Access, SwarmChoice } from './choose-swarm';
import { chooseSwarm } from './choose-swarm';

const hosts = { prod: 'tcp://prod.test:2375', twin: 'prod.test:2375', staging: 'tcp://staging.test:2375' };
const oneSwarm = 'swarms: {main: {context: prod}}';

interface Place extends SwarmChoice {
  readonly project?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly currentContext?: string;
}

/** Returns what reading, `exec` and `deploy` choose. It connects to nothing. */
async function chooseIn({ project = oneSwarm, env = {}, currentContext, ...choice }: Place): Promise<string> {
  const contexts = Object.entries(hosts).map(([Name, Host]) => [
    `contexts/meta/${createHash('sha256').update(Name).digest('hex')}/meta.json`,
    JSON.stringify({ Name, Endpoints: { docker: { Host } } }),
  ]);
  const settings = folderWith({ ...Object.fromEntries(contexts), 'config.json': JSON.stringify({ currentContext }) });
  for (const [name, value] of Object.entries({ ...env, DOCKER_CONFIG: settings })) vi.stubEnv(name, value);
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(folderWith({ '.git/HEAD': '', 'swarmscope.yml': project }));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    cwd.mockRestore();
  });

  const choose = (access: Access) =>
    chooseSwarm(choice, access).then(
      ({ name }) => name,
      () => 'stops',
    );
  return [await choose('read'), await choose('write'), await choose('deploy')].join(' ');
}

const two = 'swarms: {main: {context: prod}, qa: {context: staging}}';

it.each<[string, Place, string]>([
  ['only the project names a swarm', {}, 'prod prod prod'],
  ['DOCKER_HOST agrees', { env: { DOCKER_HOST: hosts.prod } }, 'prod prod prod'],
  ['another context has the same address', { env: { DOCKER_CONTEXT: 'twin' } }, 'prod prod prod'],
  ['DOCKER_HOST differs', { env: { DOCKER_HOST: hosts.staging } }, `${hosts.staging} stops stops`],
  ['DOCKER_CONTEXT differs', { env: { DOCKER_CONTEXT: 'staging' } }, 'staging stops stops'],
  ['DOCKER_CONTEXT names nothing', { env: { DOCKER_CONTEXT: 'gone' } }, 'stops stops stops'],
  ['an option decides', { env: { DOCKER_HOST: hosts.prod }, context: 'staging' }, 'staging staging staging'],
  ['"docker context use" differs', { currentContext: 'staging' }, 'prod stops prod'],
  ['the project names none', { project: '', currentContext: 'staging' }, 'staging staging staging'],
  ['the shell names one of two', { project: two, env: { DOCKER_CONTEXT: 'staging' } }, 'staging staging staging'],
  ['it names neither', { project: two, env: { DOCKER_HOST: 'tcp://x.test' } }, 'tcp://x.test stops stops'],
  ['the project file has a mistake', { project: 'swarms: [', currentContext: 'staging' }, 'staging stops stops'],
  [
    'the machine lacks the context',
    { project: 'swarms: {main: {context: gone}}', currentContext: 'staging' },
    'staging stops stops',
  ],
])('if %s', async (_, place, expected) => {
  expect(await chooseIn(place)).toBe(expected);
});

it('a write that stops names both swarms', async () => {
  await chooseIn({ env: { DOCKER_HOST: hosts.staging } });
  await expect(chooseSwarm({}, 'write')).rejects.toThrow(/DOCKER_HOST names tcp:..staging.*the context prod/);
});
