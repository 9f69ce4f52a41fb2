import { expect, it, onTestFinished } from 'vitest';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import { loadStack } from '../../../stack';
import { deployStack } from '../../../stack/deploy/deploy';
import { TrialCluster } from '../../../trials/copy/trial-cluster';
import { missingPrerequisites } from '../../../trials/fitting/prerequisites';
import { assumeFolders, assumeServices, withStandIns } from './assumed-swarm';
import { rehearse } from './rehearse';

const inputsFor = (text: string) => ({
  sources: [{ stack: 'lab', files: ['/p/lab.yml'], env: {} }],
  read: async () => new TextEncoder().encode(text),
  host: nodeTimers,
});

const stack = `services:
  prometheus: {image: 'prom/prometheus:v3.1.0', volumes: ['/srv/metrics:/prometheus']}
  gate: {image: grafana/grafana, entrypoint: [unlisted-program, serve]}
  web:
    image: traefik/whoami
    networks: [edge]
    deploy:
      labels: [traefik.enable=true, 'traefik.http.routers.web.rule=Host(\`web.test\`)', traefik.http.services.web.loadbalancer.server.port=80]
networks: {edge: {external: true}}`;

/** Deploys the stack as *Run All Stacks* does, and returns the services whose first task still runs. */
async function lastingServices(assumes: boolean): Promise<string[]> {
  const inputs = inputsFor(stack);
  const { config } = loadStack({ files: [{ name: 'lab.yml', text: stack }], folder: '/p', env: {} });
  const { services, standIns } = assumes ? await rehearse(inputs) : { services: [], standIns: new Map() };
  const swarm = await TrialCluster.open({ host: nodeTimers });
  onTestFinished(() => swarm.close());

  const { client } = swarm;
  for (const { add } of await missingPrerequisites(client, config, 'lab')) await add();
  if (assumes) await assumeFolders(client, config, () => false);
  const host = { read: inputs.read, out() {}, err() {} };
  await deployStack(client, withStandIns(config, 'lab', standIns), { stack: 'lab', createsFolders: true }, host);
  await assumeServices(client, services, (error) => expect.fail(String(error)));
  await swarm.pass(60_000);

  const lasting = swarm
    .all('service')
    .filter(({ ID }) => swarm.tasksOf(ID).every(({ Status }) => Status.State === 'running'));
  return lasting.map(({ Spec }) => Spec.Name).sort();
}

it("the simulated swarm gets a plan's folders, stand-ins and proxy, and the services crash without them", async () => {
  expect(await lastingServices(true)).toEqual(['assumed_traefik', 'lab_gate', 'lab_prometheus', 'lab_web']);
  expect(await lastingServices(false)).toEqual(['lab_web']);
});

it('a rehearsal finds the stack whose old Traefik fails only on Docker 29', async () => {
  const inputs = inputsFor(
    stack.replace(
      / {2}prometheus.*\n.*/,
      `  traefik:
    image: traefik:v3.3
    command: [--providers.swarm, --entrypoints.web.address=:80]
    ports: ['80:80']
    networks: [edge]
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
    deploy: {placement: {constraints: [node.role==manager]}}`,
    ),
  );

  expect([...(await rehearse(inputs)).faults.keys()]).toEqual([]);
  expect([...(await rehearse({ ...inputs, profile: '29' })).faults.keys()]).toEqual(['lab']);
});
