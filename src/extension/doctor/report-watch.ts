// Decides whether a diagnosis still describes the swarm that the editor shows.
import type { Observation, SwarmProblem } from '../../diagnosis';
import { probeLabel } from '../../observation/probed';
import { hostnameOf } from '../../observation/swarm-problem';
import { isTemporary } from '../../observation/temporary';
import type { ClusterModel } from '../../views/model/cluster-model';
import { observationOf } from '../../views/model/health';
import { t } from '../../views/model/l10n';

/** The name and the state of each object, by its ID. */
type States = ReadonlyMap<string, { readonly name: string; readonly state?: string | number }>;

/** Leaves out tasks and the objects of a probe: they come and go, while the diagnosis stays the same. */
function statesOf({ nodes = [], services = [], networks = [] }: Observation) {
  return {
    nodes: new Map(
      nodes.map((node) => {
        const state = JSON.stringify([node.Spec, node.Status.State, node.ManagerStatus?.Reachability]);
        return [node.ID, { name: hostnameOf(node), state }];
      }),
    ),
    services: new Map(
      services
        .filter((service) => !isTemporary(service))
        .map(({ ID, Spec, Version }) => [ID, { name: Spec.Name, state: Version.Index }]),
    ),
    networks: new Map(
      networks
        .filter(({ Scope, Labels }) => Scope === 'swarm' && !Labels?.[probeLabel])
        .map(({ Id, Name }) => [Id, { name: Name }]),
    ),
  };
}

/** Returns the name of an object that is new, has changed or is gone. */
function changedName(before: States, now: States): string | undefined {
  for (const [id, { name, state }] of now) if (!before.has(id) || before.get(id)?.state !== state) return name;
  for (const [id, { name }] of before) if (!now.has(id)) return name;
  return undefined;
}

export class ReportWatch {
  readonly #examined: ReturnType<typeof statesOf>;
  /** The IDs of the services whose trouble is as old as the report. */
  readonly #troubled: ReadonlySet<string>;
  /** Those of them that the model has seen failing. It may learn that later than the report did. */
  readonly #seenFailing = new Set<string>();

  constructor(
    private readonly model: ClusterModel,
    swarm: Observation,
    problems: readonly SwarmProblem[],
  ) {
    this.#examined = statesOf(swarm);

    const all = [...this.#examined.services.keys()];
    const errors = problems.filter(({ level }) => level === 'failure');
    this.#troubled = new Set(errors.flatMap(({ serviceIDs = all }) => serviceIDs));
  }

  /** Returns a sentence about a difference between the report and the model, if there is one. */
  change(): string | undefined {
    const now = statesOf(observationOf(this.model.objects, 0));
    const node = changedName(this.#examined.nodes, now.nodes);
    if (node) return t('The node {0} has changed.', node);

    const service = changedName(this.#examined.services, now.services);
    if (service) return t('The service {0} has changed.', service);

    const network = changedName(this.#examined.networks, now.networks);
    return network ? t('The network {0} has changed.', network) : this.#changeOfHealth();
  }

  #changeOfHealth(): string | undefined {
    const { health } = this.model;
    for (const [id, { name }] of this.#examined.services) {
      if (health.of(id)?.level === 'failure') {
        if (!this.#troubled.has(id)) return t('The service {0} has begun to fail.', name);
        this.#seenFailing.add(id);
      } else if (this.#seenFailing.has(id) && health.stateOf(id)?.kind === 'well') {
        return t('The service {0} has recovered.', name);
      }
    }
    return undefined;
  }
}
