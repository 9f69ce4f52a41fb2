import { expect, it } from 'vitest';
import { LogReader } from '../../observation/logs';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { connectionMap } from '../../trials/connections/map/connection-map';
import { whoami } from '../../trials/connections/testing/stacks';
import { fullReport, readForReport } from '../../trials/doctor/examine';
import { buildServicePage } from '../service/page';
import { openLiveSwarm } from './testing/live-swarm';

it('a host that only a log names is shown in the row, on the page and on the map', async () => {
  const { deploy, direct, model, connections, row } = await openLiveSwarm();
  const script = 'while sleep 5; do echo "Error: getaddrinfo ENOTFOUND stock"; done';
  const front = { image: 'alpine', command: ['sh', '-c', script], networks: ['front'] };
  expect(await deploy({ front, stock: whoami({ networks: ['back'] }) })).toEqual({});

  const swarm = await readForReport(direct);
  const report = await fullReport({ swarm, host: nodeTimers, readLogs: new LogReader(direct).readAll });
  connections.showLogged(report.logged ?? []);

  expect(row('s_front').description).toBe("can't reach stock");

  const { sections } = buildServicePage({
    model,
    service: model.objects.services.get(row('s_front').object!.id)!,
    connections: connections.state,
    problem: undefined,
    remedies: [],
    log: undefined,
    usage: new Map(),
    offer: ({ id, label }) => ({ id, label }),
  });
  expect(sections.find(({ id }) => id === 'connections')?.rows).toMatchObject([
    { cells: ['s_front → stock (log)', 'no shared network'], detail: expect.stringContaining('share no network') },
  ]);

  expect(connectionMap(connections.state.tried, []).arrows).toMatchObject([
    { from: 'service s_front', to: 'service s_stock', status: 'fails' },
  ]);
});
