import { afterEach, expect, it } from 'vitest';
import type { Task } from '../../../api';
import { Lab } from '../testing/lab';

let lab: Lab;
afterEach(() => lab.live.close());

const platforms = (image: string) => lab.get(`/distribution/${image}/json`).then((answer) => answer.Platforms);

it('an arm64 machine reports its architecture, and cannot run amd64-only images (SCHED-15)', async () => {
  lab = await Lab.create({ nodes: [{}, { architecture: 'arm64' }] });
  expect((await lab.get('/info', 'swarm-2')).Architecture).toBe('aarch64');
  expect((await lab.get('/version', 'swarm-2')).Arch).toBe('arm64');
  expect(await platforms('vfarcic/go-demo')).toEqual([{ architecture: 'amd64', os: 'linux' }]);
  expect(await platforms('nginx')).toContainEqual({ architecture: 'arm64', os: 'linux', variant: 'v8' });

  // The docker command sends these platforms after it has queried the registry.
  const Platforms = [{ Architecture: 'amd64', OS: 'linux' }];
  await lab.service('demo', { Image: 'vfarcic/go-demo' }, { replicas: 3, task: { Placement: { Platforms } } });
  await lab.service('everywhere', { Image: 'vfarcic/go-demo' }, { spec: { Mode: { Global: {} } } });
  await lab.run(20);
  const nodes = new Map((await lab.get('/nodes')).map((node: Json) => [node.ID, node.Description.Hostname]));
  const of = async (service: string): Promise<Task[]> => lab.get(`/tasks?filters={"service":["${service}"]}`);
  expect(new Set((await of('demo')).map(({ NodeID }) => nodes.get(NodeID)))).toEqual(new Set(['swarm-1']));
  const failed = (await of('everywhere')).find(({ Status }) => Status.State === 'rejected');
  expect(nodes.get(failed?.NodeID)).toBe('swarm-2');
  expect(failed?.Status.Err).toBe('No such image: vfarcic/go-demo:latest');
  expect(await lab.askFor(5, 'POST', '/images/create?fromImage=vfarcic/go-demo&tag=latest', 'swarm-2')).toMatchObject({
    status: 404,
    json: { message: 'no matching manifest for linux/arm64/v8 in the manifest list entries' },
  });
});

it('adding a machine with invalid fields is refused with 400', async () => {
  lab = await Lab.create();
  for (const wrong of [{ architecture: 'sparc' }, { cpus: 'two' }, { labels: [1] }])
    expect((await lab.ask('POST', '/lab/nodes', wrong)).status).toBe(400);
  expect(await lab.get('/lab/nodes')).toHaveLength(3);
});

type Json = { readonly ID: string; readonly Description: { readonly Hostname: string } };
