import * as path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { openSimulation } from '../../../test/testing/simulation';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import { FileSink } from '../../simulation/engine/listeners/file-sink';
import { readJournalFile } from '../../simulation/engine/listeners/journal-file';
import { ClusterModel } from '../../views/model/cluster-model';
import { applyForm } from '../../views/model/forms/service-settings';
import { emptyService, networkRequest, withReplicaCount } from '../../views/model/forms/spec';
import { NetworkRows } from '../../views/model/rows/network-rows';
import { NodeRows } from '../../views/model/rows/node-rows';
import type { RowSource } from '../../views/model/rows/rows';
import { ServiceRows } from '../../views/model/rows/service-rows';
import { hasVersionOf } from '../../views/model/rows/task-rows';
import { Session } from '../../views/session';

const host: HostTimers = {
  now: () => Math.floor(performance.now() * 1_000),
  schedule(milliseconds, run) {
    const timer = setTimeout(run, milliseconds);
    return () => clearTimeout(timer);
  },
  drain: () => new Promise((resolve) => setImmediate(resolve)),
};

let folder: string;
beforeEach(async () => {
  folder = folderWith({});
});

/** Opens a session and a model on a simulation that runs at full speed and is saved to a file. */
function open() {
  const file = path.join(folder, 'cluster.jsonl');
  const session = new Session(async () => {
    const journal = await readJournalFile(file);
    const simulation = await openSimulation({
      host,
      speed: 0,
      sink: new FileSink(file),
      ...(journal && { journal }),
    });
    const nodeNames = () => simulation.cluster.engines.map((engine) => engine.name);
    return {
      nodeNames,
      transportFor: (node) => simulation.transportFor(node ?? nodeNames()[0]!),
      close: () => simulation.close(),
    };
  });
  const client = session.client();
  return { session, client, model: new ClusterModel(client) };
}

async function until<T>(probe: () => T | undefined | false): Promise<T> {
  for (;;) {
    const found = probe();
    if (found) return found;
    await new Promise((done) => setTimeout(done, 10));
  }
}

const texts = (source: RowSource) => source.roots().map((row) => `${row.label}: ${row.description}`);

describe('the cluster model on a simulated cluster', () => {
  it('TALK-9, TALK-10, TALK-13, TALK-16: the trees show nodes, and new networks and services', async () => {
    const { session, client, model } = open();
    await model.start();
    expect(texts(new NodeRows(model))).toEqual([
      'swarm-1: 0 tasks · leader',
      'swarm-2: 0 tasks · worker',
      'swarm-3: 0 tasks · worker',
    ]);
    await client.networks.create(networkRequest({ name: 'collabnet', subnet: '10.0.3.0/24', encrypted: true }));
    await until(() => texts(new NetworkRows(model)).includes('collabnet: 10.0.3.0/24 · encrypted'));
    const spec = applyForm(emptyService('web'), { image: 'nginx', replicas: 3, publish: '80:80' });
    const { ID } = await client.services.create({
      ...spec,
      TaskTemplate: { ...spec.TaskTemplate, Networks: [{ Target: 'collabnet' }] },
    });
    await expect.poll(() => texts(new ServiceRows(model))).toEqual(['web: 3/3 · port 80 · nginx:latest']);
    const service = await client.services.inspect(ID);
    await client.services.update(ID, service.Version.Index, withReplicaCount(service.Spec, 5));
    await until(() => texts(new ServiceRows(model)).some((text) => text.startsWith('web: 5/5')));
    // Scaling replaces no task and doesn't count as an update.
    expect((await client.services.inspect(ID)).UpdateStatus).toBeUndefined();
    expect(model.objects.tasksOfService(ID)).toHaveLength(5);
    expect(await client.tasks.list({ service: [ID], '_up-to-date': ['true'] })).toHaveLength(5);
    const networks = new NetworkRows(model);
    const collabnet = networks.roots().find((row) => row.label === 'collabnet')!;
    const [attached] = networks.children(collabnet);
    expect(attached?.description).toMatch(/^VIP 10\.0\.3\.\d+$/);
    expect(networks.children(attached!)).toHaveLength(5);
    model.stop();
    await session.close();
  });

  it('the views detect which tasks have the new version, and explain why tasks wait for an address', async () => {
    const { session, client, model } = open();
    await model.start();
    await client.networks.create(networkRequest({ name: 'small', subnet: '10.9.9.0/29' }));
    const form = { image: 'nginx:1', replicas: 9, constraints: 'node.hostname==swarm-2' };
    const spec = applyForm(emptyService('web'), form);
    const networks = { TaskTemplate: { ...spec.TaskTemplate, Networks: [{ Target: 'small' }] } };
    // The node needs its own address in the network before tasks use up all addresses.
    await client.services.create({ ...spec, ...networks, Name: 'first', Mode: { Replicated: { Replicas: 1 } } });
    await until(() => texts(new ServiceRows(model)).some((text) => text.startsWith('first: 1/1')));
    await client.services.create({ ...spec, ...networks });
    const { ID } = await client.services.create(applyForm(emptyService('api'), form));
    const web = () => new ServiceRows(model).roots().find((row) => row.label === 'web');
    const waits = () => {
      const row = web();
      return (
        row &&
        new ServiceRows(model)
          .children(row)
          .some((task) => /^10\.9\.9\.0\/29 has no address left/.test(task.description))
      );
    };
    await until(waits);
    const { Version, Spec } = await client.services.inspect(ID);
    const ContainerSpec = { ...Spec.TaskTemplate.ContainerSpec, Image: 'nginx:2' };
    await client.services.update(ID, Version.Index, { ...Spec, TaskTemplate: { ...Spec.TaskTemplate, ContainerSpec } });
    const service = await client.services.inspect(ID);
    const current = new Set(
      (await client.tasks.list({ service: [ID], '_up-to-date': ['true'] })).map((task) => task.ID),
    );
    const tasks = await client.tasks.list({ service: [ID] });
    expect(tasks).not.toEqual([]);
    for (const task of tasks) expect(hasVersionOf(task, service)).toBe(current.has(task.ID));
    model.stop();
    await session.close();
  });

  it('the cluster model stops sending requests once the swarm is idle', async () => {
    const { session, client, model } = open();
    await model.start();
    await client.services.create(applyForm(emptyService('web'), { image: 'nginx', replicas: 2 }));
    await until(() => texts(new ServiceRows(model)).some((text) => text.startsWith('web: 2/2')));
    await until(() => model.isIdle);
    const before = model.refreshes;
    await new Promise((done) => setTimeout(done, 1_500));
    expect(model.refreshes).toBe(before);
    model.stop();
    await session.close();
  });

  it('a simulated cluster has the same tasks after it is saved and reopened', async () => {
    const first = open();
    await first.client.services.create(applyForm(emptyService('web'), { image: 'nginx', replicas: 2 }));
    await first.model.start();
    await until(() => texts(new ServiceRows(first.model)).some((text) => text.startsWith('web: 2/2')));
    const tasks = first.model.objects.tasks
      .values()
      .map((task) => task.ID)
      .sort();
    first.model.stop();
    await first.session.close();
    const second = open();
    await second.model.start();
    await until(() => texts(new ServiceRows(second.model)).some((text) => text.startsWith('web: 2/2')));
    expect(
      second.model.objects.tasks
        .values()
        .map((task) => task.ID)
        .sort(),
    ).toEqual(tasks);
    second.model.stop();
    await second.session.close();
  });
});
