import { expect, it } from 'vitest';
import { inVariable } from '../../formats/place';
import { nodeTimers as host } from '../../simulation/engine/listeners/host-timers';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { client, openSwarm, postgres } from '../connections/testing/stacks';
import { doctorText } from '../report/testing/drawn';
import { whatIf } from './what-if';
import { withClients } from './what-if-clients';

const on = (node: number | undefined, condition = 'any') => ({
  deploy: { restart_policy: { condition }, placement: { constraints: node ? [`node.hostname==swarm-${node}`] : [] } },
});

it('what-if keeps a client down with its database, and a task without restarts down for good', async () => {
  const { trial, deploy } = await openSwarm();
  // The tasks start on swarm-2, and stay there when they lose their constraint.
  for (const node of [2, undefined])
    await deploy({
      db: postgres(on(2)),
      api: client({ DB_HOST: 'db' }, on(node)),
      front: client({ API_URL: 'http://api' }, on(3)),
      site: client({}, on(node)),
      once: client({}, on(node, 'none')),
      tool: client({}, on(1, 'none')),
    });

  const { losses } = await whatIf({ host, cluster: await readCluster(trial.client) });
  const [manager, second, third] = losses;
  expect(manager?.down).toEqual([{ service: 's_tool', seconds: null, neverReturns: true }]);
  expect(second?.down).toEqual([
    { service: 's_api', seconds: null, needs: ['s_db'] },
    { service: 's_db', seconds: null },
    { service: 's_once', seconds: null, neverReturns: true },
    { service: 's_site', seconds: expect.any(Number) },
  ]);
  expect(second?.clients).toEqual([{ service: 's_front', seconds: null, needs: ['s_api'] }]);
  expect(third?.clients).toBeUndefined();
  expect(doctorText({ problems: [], unchecked: [], whatIf: losses })).toContain('s_once is down until you restart it');
});

it('an outage passes through a circle of clients, but not through a broken connection or a name with a second server', () => {
  const link = (service: string, leadsTo: string[], result: 'works' | 'fails' = 'works') =>
    ({ kind: 'reference', declaredIn: inVariable('HOST'), host: 'name', service, leadsTo, result }) as const;
  const outages = [
    { service: 'a', seconds: 20 },
    { service: 'b', seconds: 50 },
  ];

  expect(
    withClients(outages, [link('a', ['b']), link('b', ['a']), link('c', ['b'], 'fails'), link('d', ['b', 'spare'])]),
  ).toEqual({
    down: [
      { service: 'a', seconds: 50, needs: ['b'] },
      { service: 'b', seconds: 50 },
    ],
    clients: [],
  });
});
