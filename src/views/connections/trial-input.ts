// Collects the input of a trial from the model's lists. A real swarm's manager is only asked for its configs,
// its plain containers and its proxies' files.
import type { Config, LabFault, NetworkResource, Node, Service, Task } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { withTimeout } from '../../observation/requests';
import type { ClusterView } from '../../stack/checks';
import type { ManagerFacts } from '../../stack/checks/cluster/manager-facts';
import type { ClusterModel } from '../model/cluster-model';
import type { ServiceFacts } from './swarm-facts';

export interface SwarmLists {
  readonly nodes: readonly Node[];
  readonly networks: readonly NetworkResource[];
  readonly services: readonly Service[];
  readonly tasks: readonly Task[];
  readonly configs: readonly Config[];
  /** The lines of a simulated swarm's state, if its copy is exact. */
  readonly state: readonly string[];
}

export interface TrialInput {
  /** Returns the next part of the lists. Passing them to another thread at once would stall the sender. */
  readonly nextPart: () => Promise<Partial<SwarmLists> | undefined>;
  /** The names of the services that start or update. */
  readonly changing: readonly string[];
  readonly faults: readonly LabFault[];
  readonly onManager?: ManagerFacts | undefined;
}

/** The most tasks of a simulated swarm that gets an exact copy. That copy is slower, but only it has the faults. */
const maxExactTasks = { sound: 500, withFaults: 5_000 };
export const itemsPerPart = 50;
/** The timeout for the list of configs, in milliseconds. Without that list, the proxies aren't checked. */
const configsTimeout = 5_000;
/** For so many milliseconds, trials share one reading of the manager's plain containers and proxy files. */
const managerFactsLifetime = 20_000;

export class TrialInputReader {
  /** The configs by ID. Their contents never change. */
  #configs = new Map<string, Config>();
  #onManager: { readonly facts: ManagerFacts | undefined; readonly time: number } | undefined;

  constructor(
    private readonly model: ClusterModel,
    private readonly client: EngineClient,
  ) {}

  /** True if the manager didn't list the configs for the last input, although it needed them. */
  lacksConfigs = false;

  async read(facts: readonly ServiceFacts[]): Promise<TrialInput> {
    const { objects, simulated } = this.model;
    const { lab } = this.client;
    const services = facts.map(({ service }) => service);
    const nodes = objects.nodes.values();
    const networks = objects.networks.values();

    const [configs, faults, machines] = await Promise.all([
      this.#configsOf(services),
      simulated ? lab.faults() : [],
      simulated ? lab.nodes() : [],
    ]);
    const limit = faults.length > 0 ? maxExactTasks.withFaults : maxExactTasks.sound;
    const state = simulated && objects.tasks.size <= limit ? await lab.state() : [];

    // The managers list a dead node's tasks as running until they miss its heartbeats.
    const poweredOff = new Set(machines.filter(({ power }) => power === 'off').map(({ ID }) => ID));
    const tasks = facts.flatMap((own) => own.tasks).filter(({ NodeID }) => !poweredOff.has(NodeID));

    const onManager = simulated ? undefined : await this.#managerFacts({ nodes, networks, services, tasks, configs });
    const parts = partsOf({ nodes, networks, services, tasks, configs, state });
    const changing = facts.filter(({ isChanging }) => isChanging).map(({ service }) => service.Spec.Name);
    return { nextPart: async () => parts.next().value, changing, faults, onManager };
  }

  async #managerFacts(cluster: ClusterView): Promise<ManagerFacts | undefined> {
    if (this.#onManager && Date.now() - this.#onManager.time < managerFactsLifetime) return this.#onManager.facts;

    const info = await withTimeout(configsTimeout, () => this.client.system.info()).catch(() => undefined);
    const { readManagerFacts } = await import('../../trials/connections/manager/read');
    const facts = info && (await readManagerFacts(this.client, cluster, info.Swarm.NodeID));
    this.#onManager = { facts, time: Date.now() };
    return facts;
  }

  async #configsOf(services: readonly Service[]): Promise<Config[]> {
    const references = services.flatMap(({ Spec }) => Spec.TaskTemplate.ContainerSpec?.Configs ?? []);
    const used = [...new Set(references.map(({ ConfigID = '' }) => ConfigID))];

    this.lacksConfigs = false;
    if (!used.every((id) => this.#configs.has(id))) {
      const listed = await withTimeout(configsTimeout, () => this.client.configs.list()).catch(() => undefined);
      if (listed) this.#configs = new Map(listed.map((config) => [config.ID, config]));
      this.lacksConfigs = !listed;
    }

    return used.flatMap((id) => this.#configs.get(id) ?? []);
  }
}

function* partsOf(lists: SwarmLists): Generator<Partial<SwarmLists>, undefined> {
  for (const [name, list] of Object.entries(lists)) {
    for (let start = 0; start < list.length; start += itemsPerPart) {
      yield { [name]: list.slice(start, start + itemsPerPart) };
    }
  }
}
