// Test helpers for suggested fixes: a swarm with a shell, and a site whose volume, digests and proxy a bad fix could
// harm.
import { expect } from 'vitest';
import { EngineClient } from '../../client/engine-client';
import { english } from '../../formats/message';
import { hostPrograms } from '../../imitations/machine-tools/shell-programs';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { engineAt } from '../../terminal/shell/engines';
import { runScript, testMachine } from '../../terminal/shell/testing/testbed';
import '../../imitations/guests/install';
import { openSimulation } from '../../../test/testing/simulation';
import { tasksByService } from '../../observation/observation';
import { fullReport, readForReport } from '../../trials/doctor/examine';
import { reportOf } from '../../trials/doctor/report';
import { asJudged } from '../../trials/doctor/testing/problems';
import { readObservation } from '../read';
import { stateOf } from '../state';
import { troubles } from './swarm';

/** Opens a swarm whose clock runs only during a script. */
export async function swarmWithShell(managers = 1, start?: number) {
  const simulation = await openSimulation({
    config: { profile: '28', managers, ...(start && { start }) },
    speed: 50,
    paused: true,
  });
  const machine = (name: string) => new EngineClient(simulation.transportFor(name));
  const client = machine('swarm-1');
  const engines = { here: client, machine, real: () => Promise.reject(new Error('none')), way: () => '' };
  const shell = testMachine({
    programs: hostPrograms,
    clock: simulation.clock,
    engine: (address) => engineAt(engines, address),
  });
  const pass = (seconds: number) => client.lab.step({ milliseconds: seconds * 1_000 });
  async function run(script: string, node?: string) {
    await client.lab.setClock({ paused: false });
    const outcome = await runScript(shell, node ? `ssh root@${node} '${script.replaceAll("'", "'\\''")}'` : script);
    await client.lab.setClock({ paused: true });
    return outcome;
  }
  return { client, pass, run };
}
export type Swarm = Awaited<ReturnType<typeof swarmWithShell>>;

/** A test step: a shell script, a number of seconds to wait, or a callback. */
export type Step = string | number | ((swarm: Swarm) => Promise<unknown>);

export interface Case {
  readonly steps: readonly Step[];
  readonly code: string;
  /** The node on which the command runs. */
  readonly on?: string;
  /** The values for the command's placeholders in capitals. */
  readonly words?: Readonly<Record<string, string>>;
  readonly managers?: number;
}

export async function take(swarm: Swarm, steps: readonly Step[]): Promise<void> {
  for (const step of steps) {
    if (typeof step === 'number') await swarm.pass(step);
    else if (typeof step === 'function') await step(swarm);
    else expect(await swarm.run(`set -e; ${step}`), step).toMatchObject({ code: 0 });
  }
}

export const onManager = { placement: { constraints: ['node.hostname==swarm-1'] } };
export const deploy = (stack: string, file: object) =>
  `docker stack deploy -d -c - ${stack} <<'END'\n${JSON.stringify(file)}\nEND`;
/** The test steps that deploy a website behind a proxy, with a file in its volume. */
export const site: readonly Step[] = [
  'docker network create -d overlay --subnet 10.9.0.0/24 edge',
  deploy('site', {
    services: {
      proxy: {
        image: 'traefik:v3.6',
        command: ['--providers.swarm', '--providers.swarm.exposedbydefault=false', '--entrypoints.web.address=:80'],
        ports: [{ target: 80, published: 8000, mode: 'host' }],
        volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro'],
        networks: ['edge'],
        deploy: onManager,
      },
      web: {
        image: 'nginx',
        volumes: ['pages:/usr/share/nginx/html'],
        networks: ['edge'],
        deploy: {
          ...onManager,
          labels: [
            'traefik.enable=true',
            'traefik.http.services.web.loadbalancer.server.port=80',
            'traefik.http.routers.web.rule=PathPrefix(`/`)',
          ],
        },
      },
    },
    networks: { edge: { external: true } },
    volumes: { pages: {} },
  }),
  20,
  'docker exec $(docker ps -qf name=site_web) sh -c "echo precious > /usr/share/nginx/html/index.html"',
];

/**
 * Returns the settings that a fix must preserve: each service's image digest, its mounts, and whether it is on the
 * proxy's network.
 */
export async function belongings({ client }: Swarm) {
  const { Id } = await client.networks.inspect('edge');
  return Object.fromEntries(
    (await client.services.list()).map(({ Spec: { Name, TaskTemplate } }) => {
      const { Image = '', Mounts } = TaskTemplate.ContainerSpec!;
      const isProxied = TaskTemplate.Networks?.some(({ Target }) => Target === Id);
      return [Name, { ...(Image.includes('@') && { Image }), Mounts, isProxied }];
    }),
  );
}

export async function commandOf({ steps, code, words = {}, managers }: Case, before: readonly Step[] = []) {
  const swarm = await swarmWithShell(managers);
  await take(swarm, [...before, ...steps, 40]);
  const { problems } = await fullReport({ swarm: await readForReport(swarm.client), host: nodeTimers });
  const { command, fix } = problems.find((problem) => problem.code === code) ?? {};
  expect(command, troubles(problems).join('\n')).toBeDefined();
  return { swarm, fix: english(fix!), command: command!.replace(/\b[A-Z]{4,}\b/g, (word) => words[word] ?? word) };
}

export async function expectSite(swarm: Swarm): Promise<void> {
  expect(await swarm.run('curl -s 192.168.99.101:8000', 'swarm-1')).toMatchObject({ out: 'precious\n' });
}

export async function expectWell(swarm: Swarm, code: string): Promise<void> {
  await swarm.pass(120);
  const seen = await readObservation(swarm.client);
  const { problems } = asJudged(reportOf(seen));
  expect(troubles(problems)).toEqual([]);
  expect(problems.map((problem) => problem.code)).not.toContain(code);
  for (const service of seen.services!)
    expect(stateOf(service, tasksByService(seen).get(service.ID) ?? [], seen).kind).toBe('well');
}
