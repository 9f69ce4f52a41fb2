import { expect, it } from 'vitest';
import { projectOfFolder } from './project';
import { memoryDisk } from './testing/memory-disk';

const stackOf = (service: string, deploy = 'replicas: 1') =>
  `services:\n  ${service}: {image: a, deploy: {${deploy}}}\n`;
const open = (files: Record<string, string>) =>
  projectOfFolder('/repo', memoryDisk({ 'shop/stack.yml': stackOf('web'), ...files }));

it('a project knows which of its stacks no command deploys', async () => {
  const project = await open({
    'blog/stack.yml': stackOf('site'),
    'go.sh': 'docker stack deploy -c shop/stack.yml shop',
  });
  expect(project.undeployed).toEqual(['blog']);
});

it('a project file says that stacks are deployed only if it lists them', async () => {
  expect((await open({ 'swarmscope.yml': 'exclude: [old]' })).undeployed).toEqual(['shop']);
  expect((await open({ 'swarmscope.yml': 'stacks: {shop: {}}' })).undeployed).toBeUndefined();
});

it('a file with a job is left out, and counts as unlisted once the project lists its stacks', async () => {
  const job = { 'shop/import/stack.seed.yml': stackOf('seed', 'mode: replicated-job'), 'notes.yml': 'a: b' };
  const kindsWith = async (more: object) => (await open({ ...job, ...more })).leftOut.map(({ kind }) => kind);

  expect(await kindsWith({})).toEqual(['job', 'other']);
  expect(await kindsWith({ 'swarmscope.yml': 'stacks: {shop: {}}' })).toEqual(['unlisted', 'other']);
});
