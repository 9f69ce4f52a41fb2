import type { Service, Task } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import { shortName, stackLabel } from '../../../stack/convert/namespace';

/** A lookup or request that worked before any fault, with its counts of tries and failures. */
export interface Probe {
  readonly kind: 'name' | 'request';
  /** The service whose containers send the probe. Absent for a client outside the cluster. */
  readonly from?: string;
  /** The name to look up, or the URL to request. */
  readonly what: string;
  asked: number;
  failed: number;
}

/** The ports that images usually listen on. They are probed in addition to the target ports of published ports. */
const usualPorts = [80, 8080];

/** Returns the lookups and requests that work now, between services and from outside. */
export async function findProbes(client: EngineClient): Promise<Probe[]> {
  const services = await client.services.list();
  const candidates: Probe[] = [];
  for (const service of services) {
    const from = service.Spec.Name;
    for (const [name, other] of neighbours(service, services)) {
      candidates.push({ kind: 'name', from, what: name, asked: 0, failed: 0 });
      const targets = other.Endpoint.Ports?.flatMap(({ TargetPort }) => TargetPort ?? []) ?? [];
      for (const port of new Set([...targets, ...usualPorts])) {
        candidates.push({ kind: 'request', from, what: `http://${name}:${port}/`, asked: 0, failed: 0 });
      }
    }
    for (const { PublishedPort, Protocol } of service.Endpoint.Ports ?? []) {
      if (PublishedPort && Protocol !== 'udp' && Protocol !== 'sctp') {
        candidates.push({ kind: 'request', what: `http://*:${PublishedPort}/`, asked: 0, failed: 0 });
      }
    }
  }
  const asker = await probeSourcesOf(client);
  const good: Probe[] = [];
  for (const probe of candidates) if (await isAnswered(client, probe, asker, 0)) good.push(probe);
  return good;
}

/** Returns the other services on a service's networks, each with its shortest name there. */
function neighbours(service: Service, services: readonly Service[]): [string, Service][] {
  const networks = new Set(service.Spec.TaskTemplate.Networks?.map(({ Target }) => Target));
  return services.flatMap((other): [string, Service][] => {
    const shared = other.Spec.TaskTemplate.Networks?.some(({ Target }) => networks.has(Target));
    if (other.ID === service.ID || !shared) return [];
    const stack = other.Spec.Labels?.[stackLabel];
    const same = stack !== undefined && stack === service.Spec.Labels?.[stackLabel];
    return [[same ? shortName(stack, other.Spec.Name) : other.Spec.Name, other]];
  });
}

/** The running tasks by service, and the machines that an outside client can reach. */
interface ProbeSources {
  readonly tasks: ReadonlyMap<string, readonly Task[]>;
  readonly machines: readonly string[];
}

async function probeSourcesOf(client: EngineClient): Promise<ProbeSources> {
  const [services, tasks, containers, machines, faults] = await Promise.all([
    client.services.list(),
    client.tasks.list({ 'desired-state': ['running'] }),
    client.lab.containers(),
    client.lab.nodes(),
    client.lab.faults(),
  ]);
  const names = new Map(services.map(({ ID, Spec }) => [ID, Spec.Name]));
  // Check the containers too, because a task that is listed as running may have died with its machine. A container's
  // name ends with its task's ID.
  const up = new Set(containers.filter(({ state }) => state === 'running').map(({ name }) => name.split('.').at(-1)));
  const off = new Set(machines.filter(({ power }) => power === 'off').map(({ ID }) => ID));
  const running = tasks.filter(({ ID, NodeID }) => up.has(ID) && !off.has(NodeID));
  const byService = new Map<string, Task[]>();
  for (const task of running) {
    const name = names.get(task.ServiceID ?? '') ?? '';
    byService.set(name, [...(byService.get(name) ?? []), task]);
  }
  const unplugged = new Set(faults.flatMap((fault) => (fault.kind === 'cut' && !fault.plane ? [fault.node] : [])));
  return {
    tasks: byService,
    // Skip unreachable machines, as an external load balancer would.
    machines: machines
      .filter(({ Hostname, power }) => power === 'on' && !unplugged.has(Hostname))
      .map((machine) => machine.Hostname),
  };
}

/** Runs each probe once. Each round uses another task and machine. */
export async function runProbes(client: EngineClient, probes: readonly Probe[], round: number): Promise<void> {
  const asker = await probeSourcesOf(client);
  for (const probe of probes) {
    const good = await isAnswered(client, probe, asker, round);
    // Skip a probe whose sending service has no running task. That service is reported for its missing replicas
    // instead.
    if (good === undefined) continue;
    probe.asked++;
    if (!good) probe.failed++;
  }
}

async function isAnswered(
  client: EngineClient,
  { kind, from, what }: Probe,
  { tasks, machines }: ProbeSources,
  round: number,
): Promise<boolean | undefined> {
  const own = from === undefined ? [] : (tasks.get(from) ?? []);
  const task = own[round % Math.max(1, own.length)]?.ID;
  if (from !== undefined && task === undefined) return undefined;
  if (kind === 'name') {
    const { rcode, answers: found } = await client.lab.lookUp({ from: task!, name: what });
    return rcode === 'NOERROR' && found.length > 0;
  }
  const url = what.replace('*', machines[round % Math.max(1, machines.length)] ?? '');
  const response = await client.lab.http({ url, ...(task !== undefined && { from: task }) });
  return response.outcome === 'answer' && (response.status ?? 500) < 500;
}
