import { expect, it } from 'vitest';
import { relativePath } from '../../stack/project/disk';
import { isUnsure, openProject } from '../../stack/project/open';
import { memoryDisk } from '../../stack/project/testing/memory-disk';
import { adviseCorrection } from './correction';

type Files = Record<string, string>;

const stack = (service: string, port?: number) =>
  JSON.stringify({
    services: { [service]: { image: service, ports: port && [`${port}:80`], deploy: { replicas: 1 } } },
  });
const live = {
  'live/a.yml': stack('a'),
  'live/b.yml': stack('b'),
  'up.sh': 'for file in live/*.yml; do docker stack deploy -c "$file" "$(basename "$file" .yml)"; done',
};

async function advise(files: Files, ...troubled: string[]) {
  const { stacks } = await openProject({ folders: ['/repo'] }, memoryDisk(files));
  const guessed = stacks.map((opened) => {
    const { name = '', swarm } = opened;
    return { opened, stack: name, swarm, isUnsure: isUnsure(opened), hasProblem: troubled.includes(name) };
  });
  return {
    names: stacks.map(({ name }) => name),
    line: adviseCorrection(guessed, (path) => relativePath('/repo', path))[0],
  };
}

it.each<[Files, string]>([
  [{ 'old/x/c.yml': stack('c'), 'old/d.yml': stack('d') }, 'exclude: [old/**]'],
  [{ 'old/c.yml': stack('c') }, 'exclude: [old/c.yml]'],
  [{ 'a.yml': stack('c') }, 'exclude: [/a.yml]'],
  [{ 'live/x/c.yaml': stack('c'), 'live/d.yaml': stack('d') }, 'exclude: [live/d.yaml, live/x/c.yaml]'],
  [{ 'old/[c].yml': stack('c') }, 'exclude: ["old/?c?.yml"]'],
])('the line for %j removes the unsure files, and only those', async (unsure, edit) => {
  expect((await advise({ ...live, ...unsure })).line).toContain(`add "${edit}" to swarmscope.yml. If you do, run`);
  expect(await advise({ ...live, ...unsure, 'swarmscope.yml': edit })).toEqual({ names: ['a', 'b'], line: undefined });
});

it('names the guess behind a problem first', async () => {
  const rivals = { 'a.yml': stack('a', 90), 'b.yml': stack('b', 90), 'c.yml': stack('c'), 'c.dev.yml': stack('c') };

  expect((await advise({ ...live, 'c.yml': stack('c'), 'd.yml': stack('d') }, 'd')).line).toContain('[/d.yml]');
  expect((await advise(rivals)).line).toMatch(/^b.yml is tried in another swarm.* init" and delete "swarm: unknown"/);
});

it.each<[string, Files, string[]]>([
  ['a deployed stack', live, ['a']],
  ['a plain stack', { 'a.yml': stack('a'), 'b.yml': stack('b') }, ['a']],
  [
    'a stated swarm',
    { ...live, 'swarmscope.yml': 'stacks: {a: live/a.yml, b: {files: [live/b.yml], swarm: lab}}' },
    ['b'],
  ],
])('%s needs no correction', async (_, files, troubled) => {
  expect((await advise(files, ...troubled)).line).toBeUndefined();
});

it('advises init only where it would write the file', async () => {
  const lineWith = async (text: string) =>
    (await advise({ ...live, 'c.yml': stack('c'), 'swarmscope.yml': text })).line;

  expect(await lineWith('nodes: 1')).toContain('If you do, list all your stacks in swarmscope.yml.');
  expect(await lineWith('stacks: {a: live/a.yml}\nunsure: [c.yml]')).toContain(
    'move it from "unsure" to "stacks" in swarmscope.yml.',
  );
});
