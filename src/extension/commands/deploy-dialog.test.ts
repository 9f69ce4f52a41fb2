import { expect, it } from 'vitest';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { planAndCheck } from '../../trials/analysis/testing/loaded';
import type { Services } from '../../trials/connections/testing/stacks';
import { client, openSwarm, stackOf, whoami } from '../../trials/connections/testing/stacks';
import { forecastText, isDangerous } from './forecast-text';

/** Deploys `before`, changes the container of `s_api` by hand, and returns the dialog for the deployment of `after`. */
async function dialog(before: Services, byHand: object | undefined, after: Services) {
  const { trial, deploy } = await openSwarm();
  await deploy(before);
  if (byHand) {
    const { ID, Version, Spec } = await trial.client.services.inspect('s_api');
    const ContainerSpec = { ...Spec.TaskTemplate.ContainerSpec!, ...byHand };
    const TaskTemplate = { ...Spec.TaskTemplate, ContainerSpec };
    await trial.client.services.update(ID, Version.Index, { ...Spec, TaskTemplate });
    await trial.pass(60_000);
  }

  const cluster = await readCluster(trial.client);
  const forecast = await planAndCheck({ ...stackOf(after), stack: 's', cluster, host: nodeTimers });
  const changes = (forecast.services ?? []).map(
    ({ service, fields }) => ({ kind: 'services', name: service, change: 'update', fields }) as const,
  );
  const findings = { swarm: 'prod', changes, forecast };
  return { lines: forecastText(findings).split('\n\n'), isDangerous: isDangerous(findings) };
}

const api = (image: string, more = {}) => ({ api: { image, ...more } });

it('many broken connections don’t hide a reverted hotfix, and the dialog stays short', async () => {
  const clients = Object.fromEntries([...'abcdef'].map((name) => [name, client({ URL: 'http://old' })]));
  const { lines, isDangerous } = await dialog(
    { ...api('nginx:1.27'), ...clients, old: whoami() },
    { Image: 'nginx:1.27.9' },
    { ...api('nginx:1.28'), ...clients, old: whoami({ networks: ['back'] }) },
  );

  expect(isDangerous).toBe(true);
  expect(lines.length).toBeLessThanOrEqual(6);
  expect(lines[0]).toMatch(
    /^On the real swarm prod: s_api image: .*s_old (joins the network back|leaves the network default)/,
  );
  expect(lines[1]).toMatch(/^✗ 6 connections fail/);
  expect(lines[2]).toMatch(/reverts a change that someone made to s_api by hand: s_api image: nginx:1\.27\.9/);
});

it('a deployment that undoes the latest update says so, unless the files have taken it over', async () => {
  const other = whoami();
  const hotfix = { Env: ['MODE=safe'] };
  const reverting = await dialog({ ...api('nginx'), other }, hotfix, {
    ...api('nginx', { environment: { OTHER: 'x' } }),
    other,
  });
  expect(reverting.lines[1]).toMatch(/may have made by hand: \w+ loses the variable MODE=safe$/);

  const keeping = await dialog({ ...api('nginx'), other }, hotfix, {
    ...api('nginx', { environment: { MODE: 'safe', OTHER: 'x' } }),
    other,
  });
  expect([keeping.lines.join(), keeping.isDangerous]).toEqual([expect.not.stringContaining('revert'), false]);
});

it('a new release reverts nothing', async () => {
  expect((await dialog(api('nginx:1.27'), undefined, api('nginx:1.28'))).lines.join()).not.toContain('revert');
});
