import { expect, it } from 'vitest';
import type { Task } from '../../api';
import { diagnose, readObservation } from '../../diagnosis';
import { deploy, swarmWithShell, take } from '../../diagnosis/testing/fixes';
import type { TestSwarm } from '../../diagnosis/testing/swarm';
import { testSwarm, troubles } from '../../diagnosis/testing/swarm';
import { colourPalette } from '../../formats/palette';
import { errorLine } from '../../rules/tasks/failures';
import { nodeTimers as host } from '../../simulation/engine/listeners/host-timers';
import { doctorText } from '../report/testing/drawn';
import { fullReport, readForReport } from './examine';
import { asJudged } from './testing/problems';

const reportOn = async ({ client }: Pick<TestSwarm, 'client'>) =>
  asJudged(await fullReport({ swarm: await readForReport(client), host }));
const foundIn = async (swarm: Pick<TestSwarm, 'client'>) => troubles((await reportOn(swarm)).problems);

it('reports all routes of a proxy that the engine refuses as one problem, in colour if asked', async () => {
  const swarm = await swarmWithShell();
  const site = (name: string) => ({
    image: 'nginx:1.27',
    deploy: {
      labels: [
        `traefik.http.routers.${name}.rule=Host(\`${name}.test\`)`,
        `traefik.http.services.${name}.loadbalancer.server.port=80`,
      ],
    },
  });
  const gate = {
    image: 'traefik:v3.6',
    command: ['--entrypoints.web.address=:80', '--providers.swarm'],
    ports: ['80:80'],
    deploy: { placement: { constraints: ['node.role==manager'] } },
  };
  await take(swarm, [deploy('s', { services: { gate, a: site('a'), b: site('b'), c: site('c') } }), 60]);

  const report = await reportOn(swarm);
  expect(troubles(report.problems)).toEqual([
    expect.stringMatching(
      /^harm broken-connection s_gate: 3 connections fail.*Affects: Route . → s_.; Route . → s_.; Route/,
    ),
  ]);
  expect(doctorText(report, colourPalette)).toContain(colourPalette.bad('error'));
  expect(doctorText(report)).not.toContain('\x1b');
});

it.each([
  ['a_edge', [expect.stringContaining('leads to wiki_api of another stack instead of shop_api')]],
  ['z_edge', []],
])('reports another stack that answers for a name on the network %s, if it comes first', async (name, expected) => {
  const swarm = await swarmWithShell();
  const networks = { edge: { external: true, name } };
  const web = {
    image: 'alpine',
    command: 'sleep 1d',
    environment: { API_URL: 'http://api' },
    networks: ['edge', 'default'],
  };
  await take(swarm, [
    `docker network create -d overlay ${name}`,
    deploy('shop', { services: { web, api: { image: 'nginx' } }, networks }),
    deploy('wiki', { services: { api: { image: 'nginx', networks: ['edge'] } }, networks }),
    60,
  ]);
  expect(await foundIn(swarm)).toEqual(expected);
});

it.each([
  ['running', 600, /^harm old-task web.*\$ docker service update web$/],
  ['shutdown', 600, /^harm old-task web.*\$ docker stop \w+$/],
  ['running', 30, /^$/],
] as const)(
  'judges an old task that still runs, with the desired state %s after %i s',
  async (DesiredState, seconds, text) => {
    const swarm = await testSwarm();
    await swarm.create('web');
    await swarm.pass(60);
    await swarm.update('web', { container: { Env: ['VERSION=2'] } });
    await swarm.pass(seconds);

    const seen = await readObservation(swarm.client);
    const revive = (task: Task): Task =>
      task.DesiredState === 'running' ? task : { ...task, DesiredState, Status: { ...task.Status, State: 'running' } };
    expect(troubles(diagnose({ ...seen, tasks: seen.tasks?.map(revive) }).problems).join()).toMatch(text);
  },
);

it('names the memory limit behind a paused update', async () => {
  const swarm = await testSwarm();
  await swarm.create('app', { script: 'sleep 1d' });
  await swarm.pass(60);
  await swarm.update('app', { script: 'exit 137', task: { Resources: { Limits: { MemoryBytes: 10 * 1024 ** 2 } } } });
  await swarm.pass(60);
  expect(await foundIn(swarm)).toEqual([expect.stringMatching(/^failure update-paused.*memory limit of 10/)]);
});

it.each([
  ['swarm-1', /Output of the health check: no database/],
  ['swarm-2', /^(?!.*Output of)failure unhealthy/],
])("shows a health check's output only on a node that it reaches: %s", async (on, text) => {
  const swarm = await testSwarm();
  const Healthcheck = { Test: ['CMD-SHELL', 'echo no $WHAT; exit 1'], Interval: 2e9, Retries: 2 };
  await swarm.create('app', { on, container: { Healthcheck, Env: ['WHAT=database'] } });
  await swarm.pass(60);
  expect(await foundIn(swarm)).toEqual([expect.stringMatching(text)]);
});

it.each([
  [['error: start failed', '    at main (a.js:1:1) {', "  severity: 'FATAL',", '}'], 'error: start failed'],
  [['  File "a.py", line 1', '    log.fatal(text)', 'KeyError: 1'], 'KeyError: 1'],
  [['{', '  "message": "start failed"', '}'], '"message": "start failed"'],
])("quotes a log's error, and not a detail of it", (log, line) => {
  expect(errorLine(log)).toBe(line);
});
