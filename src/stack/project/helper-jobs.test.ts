import { expect, it } from 'vitest';
import { projectOfFolder } from './project';
import { memoryDisk } from './testing/memory-disk';

const server = 'services:\n  web: {image: nginx, deploy: {replicas: 1}}\n';
const job = 'services:\n  seed: {image: alpine, deploy: {restart_policy: {condition: none}}}\n';
const seed = 'shop/import/stack.seed.yml';

it.each<[string, Record<string, string>, string[], number]>([
  ['a job below a stack is unsure', { [seed]: job }, ['seed', 'shop'], 1],
  ['a server there is a stack', { [seed]: server.replace('web', 'api') }, ['seed', 'shop'], 0],
  ['a job elsewhere is a stack', { 'tools/stack.seed.yml': job }, ['seed', 'shop'], 0],
  ['a job with a folder of its own is a stack', { 'shop/backup/stack.yml': job }, ['backup', 'shop'], 0],
  ['a deployed job is a stack', { [seed]: job, 'go.sh': `docker stack deploy -c ${seed} fill` }, ['fill', 'shop'], 0],
  ['a listed job is a stack', { [seed]: job, 'swarmscope.yml': 'stacks: {shop: {}, seed: {}}' }, ['seed', 'shop'], 0],
])('%s', async (_, files, names, jobs) => {
  const { stacks } = await projectOfFolder('/repo', memoryDisk({ 'shop/stack.yml': server, ...files }));

  expect(stacks.map(({ name }) => name).sort()).toEqual(names);
  expect(stacks.filter(({ evidence }) => evidence.level === 'guessed')).toHaveLength(jobs);
});
