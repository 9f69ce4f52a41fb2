// Tests how rows, hovers and progress messages report unhealthy services.
import { afterAll, expect, it, vi } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { ClusterModel } from './cluster-model';
import { followServices } from './follow';
import { applyForm } from './forms/service-settings';
import { emptyService, withMode } from './forms/spec';
import { ServiceRows } from './rows/service-rows';
import { sicknessText } from './sickness';

const simulation = await openSimulation({ paused: true });
const { client } = simulation;
const model = new ClusterModel(client);
await model.start();
afterAll(() => {
  model.stop();
  return simulation.close();
});

type Form = Record<string, unknown>;
const crash = { image: 'alpine', args: ['sh', '-c', 'echo no database, password=hunter2; exit 1'] };

async function create(name: string, form: Form): Promise<string> {
  const empty = withMode(emptyService(name), form.global ? 'global' : 'replicated');
  const { ID } = await client.services.create(applyForm(empty, { image: 'nginx', ...form }));
  await client.lab.step({ milliseconds: 60_000 });
  return ID;
}
async function update(id: string, form: Form): Promise<void> {
  const { Version, Spec } = await client.services.inspect(id);
  await client.services.update(id, Version.Index, applyForm(Spec, form));
  await client.lab.step({ milliseconds: 60_000 });
}
async function shows(name: string, text: RegExp): Promise<void> {
  await model.refresh();
  await vi.waitFor(() =>
    expect(new ServiceRows(model).roots().find(({ label }) => label === name)?.description).toMatch(text),
  );
}
const ending = (id: string) =>
  followServices(client, model, [id], { sickTimeout: 0, report: () => void client.lab.step({ milliseconds: 11_000 }) });

it.each([
  ['loop', crash, /^exits with 1 · 0\/1$/],
  ['slow', { ...crash, restartDelay: '35s' }, /^exits with 1 · 0\/1$/],
  ['agent', { ...crash, global: true }, /^exits with 1.* · 0\/3$/],
  ['large', { reserveMemory: '900g' }, /^no node has 900.* · 0\/1$/],
  ['nowhere', { global: true, constraints: 'node.labels.a==b' }, /^0\/0 · no node meets/],
])(
  'the row of the unhealthy service "%s" shows the cause, and waiting for it ends in failure',
  async (name, form, text) => {
    const id = await create(name, form);
    await shows(name, text);
    await expect.poll(() => model.health.sick).toBe(1);
    expect(await ending(id)).toMatchObject({ outcome: 'failed', text: expect.stringContaining(name) });
    await client.services.remove(id);
    expect(await ending(id)).toEqual({ outcome: 'removed', seen: [] });
  },
);

it("a paused update's hover shows the log and the next step, and a corrected service is healthy again", async () => {
  const id = await create('web', { endpointMode: 'dnsrr', replicas: '2', updateDelay: '10s' });
  await update(id, crash);
  await shows('web', /^update paused · 1\/2/);
  expect((await ending(id)).text).toMatch(/^The update of web is paused, because a new task failed\. .*exit/);
  expect(await sicknessText(model, client, id)).toMatch(
    /Next step.*docker service rollback web.*no database, password=\(hidden\)/s,
  );
  await update(id, { image: 'nginx', args: [], updateFailureAction: 'rollback' });
  await shows('web', /^2\/2 · nginx:\S+$/);
  await expect.poll(() => model.health.sick).toBe(0);
  expect(await ending(id)).toMatchObject({ outcome: 'ready' });
  await update(id, crash);
  expect(await ending(id)).toMatchObject({ outcome: 'rolled back' });
});
