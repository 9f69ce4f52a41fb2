import { expect, it, onTestFinished, vi } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import type { ContainerStats } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import type { NodeEngine, NodeEngines } from '../../client/engines/node-engines';
import { say } from '../../formats/message';
import type { ClusterModel } from '../model/cluster-model';
import type { Row } from '../model/rows/rows';
import { measureTasks } from '../model/usage';
import { readUsageHover } from '../model/usage-hover';
import { Session } from '../session';
import { createViewContext } from '../view-context';
import { listUsage, ServiceUsage } from './usage';

/** Opens the views on a swarm with one task on each node, which may use half a CPU and 64 MiB. */
async function openSwarm(nodes = 3) {
  const simulation = await openSimulation({ config: { nodes }, paused: true });
  const { client } = simulation;
  const Resources = { Limits: { NanoCPUs: 5e8, MemoryBytes: 64 * 2 ** 20 } };
  const TaskTemplate = { ContainerSpec: { Image: 'nginx' }, Resources };
  const { ID } = await client.services.create({ Name: 'web', TaskTemplate, Mode: { Global: {} } });
  await client.lab.step({ milliseconds: 60_000 });

  const session = new Session(async () => ({
    nodeNames: () => ['swarm-1'],
    transportFor: (node = 'swarm-1') => simulation.transportFor(node),
    close: () => simulation.close(),
  }));
  const { model, connections } = createViewContext(session, () => {}, vi.fn());
  await model.start();
  onTestFinished(async () => {
    connections.dispose();
    model.stop();
    await session.close();
  });

  const usage = new ServiceUsage(ID, () => {});
  const section = () => listUsage(model, ID, usage.answers);
  const figures = () => section()?.rows?.map(({ cells }) => cells.slice(1).join(' | '));
  const task = model.objects.tasksOfService(ID)[0]!;
  return {
    model,
    engines: session.engines,
    usage,
    section,
    figures,
    task,
    node: model.objects.nodes.get(task.NodeID!)!,
  };
}

const measured = expect.stringMatching(/^swarm-\d+ \| 0\.00 \(limit 0\.5\) \| [\d.]+MiB \(limit 64MiB\)$/);

it("a service's page has each task's use beside its limits, from at most eight nodes", async () => {
  const { model, engines, usage, section, figures } = await openSwarm(9);
  const engineOf = vi.fn(engines.engineOf);
  await usage.read({ model, engines: { engineOf } });

  expect(figures()).toEqual(Array(8).fill(measured));
  expect(engineOf).toHaveBeenCalledTimes(8);
  expect(section()?.note).toMatch(/^Hover over another task.*\nThe simulation estimates/);
});

it('a node that hangs or is out of reach delays no other, and is not asked twice', async () => {
  const { model, engines, usage, section, figures } = await openSwarm();
  const answers: Record<string, Promise<NodeEngine>> = {
    'swarm-2': new Promise(() => {}),
    'swarm-3': Promise.resolve({ reason: say('Set it up.') }),
  };
  const engineOf = vi.fn<NodeEngines['engineOf']>(
    (node) => answers[node.Description.Hostname ?? ''] ?? engines.engineOf(node),
  );
  for (const _ of [1, 2]) void usage.read({ model, engines: { engineOf } });

  await expect
    .poll(figures)
    .toEqual([measured, 'swarm-2 | measuring… | measuring…', 'swarm-3 | not measured | not measured']);
  expect(section()?.note).toMatch(/^Set it up\./);
  expect(engineOf).toHaveBeenCalledTimes(3);
});

it("the hovers have a task's use beside its limits, and a node's beside its size", async () => {
  const swarm = await openSwarm();
  const hover = (kind: string, id: string) => readUsageHover(swarm, { kind, object: { id } } as Row);

  expect(await hover('task', swarm.task.ID)).toMatch(
    /CPUs: `0\.00 \(limit 0\.5\)`.*Memory: `[\d.]+MiB \(limit 64MiB\)`/s,
  );
  expect(await hover('node', swarm.node.ID)).toMatch(
    /In use by its tasks.*Memory: `[\d.]+MiB \(the node has [\d.]+GiB\)`/s,
  );
  expect([await hover('task', 'gone'), await hover('service', swarm.task.ServiceID ?? '')]).toEqual(['', '']);
});

it("a real container's CPU use follows from two samples, and its memory leaves the cache out", async () => {
  const { task, node } = await openSwarm(1);
  const sample = (total_usage: number, system_cpu_usage: number): ContainerStats => ({
    cpu_stats: { cpu_usage: { total_usage }, system_cpu_usage, online_cpus: 4 },
    memory_stats: { usage: 900, stats: { inactive_file: 200 } },
  });
  const stats = vi.fn().mockResolvedValueOnce(sample(5_000, 10_000)).mockResolvedValueOnce(sample(5_300, 10_800));
  const engines = { engineOf: async () => ({ client: { containers: { stats } } as unknown as EngineClient }) };

  const { tasks } = await measureTasks({ model: { simulated: false } as ClusterModel, engines }, node, [task]);
  expect(tasks.get(task.ID)).toEqual({ cpus: 1.5, memory: 700 });
});
