import { expect, it, onTestFinished, vi } from 'vitest';
import { english } from '../../formats/message';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import type { Services } from '../../trials/connections/testing/stacks';
import { nginx, openSwarm, postgres, whoami } from '../../trials/connections/testing/stacks';
import { fullReport } from '../../trials/doctor/examine';
import { readForReport } from '../../trials/doctor/read-for-report';
import { ClusterModel } from '../../views/model/cluster-model';
import { sicknessText } from '../../views/model/sickness';
import type { App } from '../app';
import { drawDiagnosis } from './page';
import { splitAtPlaces } from './places';
import { ReportWatch } from './report-watch';

vi.mock('vscode', () => import('../testing/fake-editor'));

async function open(services: Services) {
  const { trial, deploy } = await openSwarm();
  const { client } = trial;
  await deploy(services);
  const model = new ClusterModel(client);
  onTestFinished(() => model.stop());
  await model.start();

  const diagnose = async () => {
    const swarm = await readForReport(client, {});
    const report = await fullReport({ swarm, state: await client.lab.state(), host: nodeTimers });
    const watch = new ReportWatch(model, swarm, report.problems);
    return { report, watch, ...drawDiagnosis({ model } as App, report, swarm) };
  };
  const pass = async (milliseconds = 120_000) => {
    await trial.pass(milliseconds);
    await model.refresh();
  };
  return { client, model, deploy, diagnose, pass };
}

it('advice for a stack is a button, and names no command or option of swarmscope', async () => {
  const { client, model, diagnose } = await open({ web: { image: 'ngnix:1.27' }, db: postgres() });
  const { report, html, links } = await diagnose();
  expect(report.problems.map(({ command }) => command)).toEqual([
    'swarmscope plan --stack s FILE',
    'docker node promote NODE OTHER',
    'swarmscope export s',
  ]);
  expect(report.unchecked.map(english).join()).toContain('--probe');

  expect(html).not.toMatch(/swarmscope|--probe|--what-if/);
  expect(JSON.stringify([...links.values()].map(({ argument }) => argument))).not.toContain('swarmscope');
  expect(html).toContain('<pre class="command">docker node promote NODE OTHER</pre>');
  const firstButtons = [...html.matchAll(/(?<!<\/button>)<button id="(.+?)"/g)].map(([, id = '']) => links.get(id));
  expect(firstButtons.map((link) => link?.argument)).toMatchObject([
    { remedy: 'openStackFile', stack: 's' },
    { remedy: 'promoteNode' },
    { remedy: 'openStackFile', stack: 's' },
  ]);

  const { ID } = await client.services.inspect('s_web');
  await expect.poll(() => model.health.of(ID)?.suggestedImage).toBe('nginx:1.27');
  expect(await sicknessText(model, client, ID)).not.toContain('swarmscope');
});

it('a line of a mounted file is a link, but a line of a file in the image and a URL are text', async () => {
  const { client, diagnose } = await open({ edge: nginx('location / { proxy_pass http://api:81; }'), api: whoami() });
  const { html, links } = await diagnose();
  const [, id = ''] = /<a id="(.+?)"/.exec(html) ?? [];
  expect(links.get(id)).toMatchObject({
    command: 'swarmscope.openPlace',
    argument: { connection: { service: 's_edge', declaredIn: { path: '/etc/nginx/conf.d/default.conf', line: 1 } } },
  });

  const services = new Map([['s_edge', await client.services.inspect('s_edge')]]);
  expect(splitAtPlaces('http://api:81 in /app/main.js:3', services, 's_edge').join('')).toBe(
    'http://api:81 in /app/main.js:3',
  );
});

it('a report is outdated by a change of a service or a node, but not by time or by a known crash loop', async () => {
  const services = { web: whoami(), loop: { image: 'alpine', command: 'false' } };
  const { client, deploy, diagnose, pass } = await open(services);
  const first = await diagnose();
  await pass();
  expect(first.watch.change()).toBeUndefined();

  await deploy({ api: whoami() }, 'other');
  await pass();
  expect(first.watch.change()).toBe('The service other_api has changed.');

  const second = await diagnose();
  expect(second.watch.change()).toBeUndefined();
  await client.lab.power('swarm-3', 'off');
  await pass();
  expect(second.watch.change()).toBe('The node swarm-3 has changed.');
});

it('a report is outdated when a service begins to fail without any change', async () => {
  const deploy = { restart_policy: { condition: 'none' } };
  const { diagnose, pass } = await open({ late: { image: 'alpine', command: 'sh -c "sleep 150; exit 1"', deploy } });
  const { watch } = await diagnose();
  expect(watch.change()).toBeUndefined();

  await pass();
  await expect.poll(() => watch.change()).toBe('The service s_late has begun to fail.');
});
