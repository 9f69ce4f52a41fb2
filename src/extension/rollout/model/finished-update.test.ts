import { expect, it, onTestFinished } from 'vitest';
import { openSimulation } from '../../../../test/testing/simulation';
import { ClusterModel } from '../../../views/model/cluster-model';
import { followServices } from '../../../views/model/follow';
import { applyForm } from '../../../views/model/forms/service-settings';
import { emptyService } from '../../../views/model/forms/spec';
import { updateStarts } from './past';
import { chartOf, countsAt } from './rollout-chart';
import { UpdateRecorder } from './update-recorder';

type Form = Record<string, unknown>;
const crash = { image: 'alpine', args: ['false'] };

async function open(form: Form) {
  const { client } = await openSimulation({ config: { nodes: 3 }, paused: true, remembers: true });
  const { services, lab } = client;
  const { ID } = await services.create(applyForm(emptyService('web'), { image: 'nginx:1.27', replicas: 3, ...form }));
  await lab.step({ milliseconds: 60_000 });

  let recorder: UpdateRecorder | undefined;
  return {
    client,
    ID,
    async update(change: Form) {
      const { Version, Spec } = await services.inspect(ID);
      await services.update(ID, Version.Index, applyForm(Spec, change));
    },
    /** Polls as the editor does, and returns the chart. */
    async watch(polls: number, milliseconds: number) {
      for (let poll = 0; poll < polls; poll++) {
        await lab.step({ milliseconds });
        const service = await services.inspect(ID);
        recorder ??= new UpdateRecorder(service.UpdateStatus!.StartedAt!);
        recorder.record(service, await client.tasks.list({ service: [ID] }), String);
      }
      return structuredClone(chartOf(recorder!.history((await lab.clock()).now), undefined));
    },
  };
}

it.each([
  ['completed', { image: 'nginx:1.28' }],
  ['paused', crash],
  ['rollback_completed', { ...crash, updateFailureAction: 'rollback' }],
])('an update that has ended as %s keeps its chart when its nodes are drained', async (outcome, change) => {
  const { client, update, watch } = await open({});
  await update(change);
  const chart = await watch(40, 1_000);
  expect(chart).toMatchObject({ outcome, live: false });

  for (const name of ['swarm-2', 'swarm-3']) {
    const { ID, Version, Spec } = await client.nodes.inspect(name);
    await client.nodes.update(ID, Version.Index, { ...Spec, Availability: 'drain' });
    expect(await watch(10, 700)).toEqual(chart);
  }
});

it.each([
  ['heals a crashing service', crash, { image: 'nginx', args: [] }, 3],
  ['adds replicas', {}, { image: 'nginx:1.28', replicas: 5 }, 5],
])('an update that %s ends with all wanted tasks running', async (_, form, change, wanted) => {
  const { update, watch } = await open(form);
  await update(change);
  const chart = await watch(40, 1_000);
  expect([countsAt(chart, chart.end).running, chart.wanted]).toEqual([wanted, wanted]);
});

it('an update that is first seen after its end is not taken for certain', async () => {
  const { update, watch } = await open({});
  await update({ image: 'nginx:1.28' });
  expect(await watch(1, 60_000)).toMatchObject({ outcome: 'completed', sure: false });
});

it('an undone update leaves the past updates', async () => {
  const { client, ID, update } = await open({});
  const { lab } = client;
  const readPast = async () => {
    const past = await lab.servicePast(ID);
    return [updateStarts(past).length, past.specs.at(-1)?.spec.TaskTemplate.ContainerSpec?.Image];
  };
  await update({ image: 'nginx:1.28' });
  await lab.step({ milliseconds: 60_000 });
  const first = (await lab.servicePast(ID)).updates;
  const node = await client.nodes.inspect('swarm-2');
  await client.nodes.update(node.ID, node.Version.Index, { ...node.Spec, Availability: 'drain' });
  await lab.step({ milliseconds: 17_000 });
  await update({ image: 'nginx:1.29' });
  await lab.step({ milliseconds: 60_000 });
  expect(await readPast()).toEqual([2, 'nginx:1.29']);

  const { events } = await lab.timeline({ requests: true });
  const [time, entries] = events.findLast(({ action }) => action.endsWith('/update'))!.moment.split('/');
  await lab.fork(`${time}/${Number(entries) - 1}`);
  expect(await readPast()).toEqual([1, 'nginx:1.28']);
  await lab.step({ milliseconds: 60_000 });
  expect((await lab.servicePast(ID)).updates).toEqual(first);
});

it("an update's progress counts the updated tasks, and scaling counts the running ones", async () => {
  const { client, ID, update } = await open({ updateOrder: 'start-first', updateDelay: '3s' });
  const model = new ClusterModel(client);
  await model.start();
  onTestFinished(() => model.stop());
  const readProgress = async () => {
    const abort = new AbortController();
    let progress = '';
    const report = (text: string) => {
      progress = text;
      abort.abort();
    };
    await followServices(client, model, [ID], { sickTimeout: 60_000, signal: abort.signal, report });
    return progress;
  };

  await update({ image: 'nginx:1.28' });
  expect(await readProgress()).toMatch(/^0 of 3 updated/);
  await client.lab.step({ milliseconds: 6_000 });
  expect(await readProgress()).toMatch(/^[12] of 3 updated/);

  await client.lab.step({ milliseconds: 60_000 });
  await update({ replicas: 5 });
  expect(await readProgress()).toMatch(/^3\/5/);
});
