import { expect, it } from 'vitest';
import { openSimulation } from '../../../../test/testing/simulation';
import { configOfUpdate, pastUpdate, updateStarts } from './past';
import { chartOf } from './rollout-chart';

it("ORCH-85: the rollout chart rebuilds past updates and rollbacks from the simulation's history", async () => {
  const trial = await openSimulation({ paused: true });
  const spec = (Image: string) => ({
    Name: 'web',
    TaskTemplate: { ContainerSpec: { Image } },
    Mode: { Replicated: { Replicas: 3 } },
  });
  const { services, lab } = trial.client;
  const { ID } = await services.create(spec('nginx:1.27'));
  await trial.pass(60_000);
  await services.update(ID, (await services.inspect(ID)).Version.Index, spec('nginx:1.28'));
  await trial.pass(3_600_000);
  const { UpdateStatus } = await services.inspect(ID);
  let past = await lab.servicePast(ID);
  while (past.read < UpdateStatus!.CompletedAt!) past = await lab.servicePast(ID);
  const rolloutChart = chartOf(pastUpdate(past, UpdateStatus!.StartedAt!)!, undefined);
  expect(rolloutChart).toMatchObject({ before: 3, lowest: 2, sure: true, outcome: 'completed', failures: [] });
  expect(rolloutChart.rows.map(({ bars }) => bars.map(({ fresh, image }) => `${fresh} ${image}`))).toEqual(
    Array(3).fill(['false nginx:1.27', 'true nginx:1.28']),
  );

  // A second update, then a manual rollback: each can be viewed separately, with its own settings.
  const next = { ...spec('nginx:1.29'), UpdateConfig: { Parallelism: 2, Order: 'start-first' as const } };
  await services.update(ID, (await services.inspect(ID)).Version.Index, next);
  await trial.pass(600_000);
  await services.update(ID, (await services.inspect(ID)).Version.Index, next, { rollback: 'previous' });
  await trial.pass(600_000);
  const last = (await services.inspect(ID)).UpdateStatus!.CompletedAt!;
  while (past.read < last) past = await lab.servicePast(ID);
  const starts = updateStarts(past);
  const images = starts.map((start) => {
    const { rows, before, outcome } = chartOf(pastUpdate(past, start)!, configOfUpdate(past, start));
    return [before, outcome, ...rows[0]!.bars.map(({ image }) => image.replace('nginx:', ''))].join(' ');
  });
  expect(images).toEqual(['3 completed 1.27 1.28', '3 completed 1.28 1.29', '3 rollback_completed 1.29 1.28']);
  const rollback = chartOf(pastUpdate(past, starts[2]!)!, undefined);
  expect(rollback.rows.map(({ bars }) => bars.map(({ fresh }) => fresh))).toEqual(Array(3).fill([false, true]));
  expect(configOfUpdate(past, starts[1]!)).toMatchObject({ Parallelism: 2, Order: 'start-first' });
});
