import type { ServiceSpec } from '../../../api';
import type { Precedent } from '../../../simulation/swarm/precedent';
import { isFailure, precedentOf } from '../../../simulation/swarm/precedent';
import { healthCheckMount, imageOf, portHolder, withoutDigest } from '../../../stack/change/specs';
import { taggedImage } from '../../../stack/deploy/image';
import type { Guess } from '../../copy/guess';
import type { TrialCluster } from '../../copy/trial-cluster';
import type { ChangeContext } from '../../plan/context';

/** Adds precedents (known outcomes) for a service's new tasks before any of them starts. */
export function addPrecedents(
  trial: TrialCluster,
  { cluster, registry, withRegistryAuth, guesses = [] }: ChangeContext,
  name: string,
  sent: ServiceSpec | undefined,
): void {
  const service = trial.swarm.store.named('service', name);
  if (!service || trial.isExact) return;

  const { TaskTemplate: Spec, EndpointSpec } = service.Spec;
  const image = taggedImage(sent ? imageOf(sent.TaskTemplate) : withoutDigest(imageOf(Spec)));
  const task = { Spec, Endpoint: { Spec: EndpointSpec }, NodeID: cluster?.manager?.nodeID };
  const answer = registry?.get(image);
  const known = service.Precedents ?? [];
  const canPull = answer?.kind === 'found' && withRegistryAuth;
  const own = guesses.filter((guess) => guess.service === name);
  const isRepaired = ({ Kind, When, IsPast }: Precedent) =>
    (canPull && Kind === 'rejected' && When.Image) || (IsPast && own.some((guess) => guess.isRepaired));
  const all: Precedent[] = known.filter((precedent) => isFailure(precedent) && !isRepaired(precedent));
  if (answer?.kind === 'missing' && imageOf(Spec) === image)
    all.push(precedentOf(task, ['Image'], { Kind: 'rejected', Err: `No such image: ${imageOf(Spec)}` }));

  for (const port of EndpointSpec?.Ports ?? []) {
    const held = portHolder(port, cluster);
    if (port.PublishMode !== 'host' || !held) continue;
    const Err = `Bind for 0.0.0.0:${held.port} failed: port is already allocated by the container ${held.container}`;
    all.push(precedentOf(task, ['Ports', 'NodeID'], { Kind: 'failed', Err }));
  }

  // If the simulation was wrong about the service's current containers, don't trust it for the new ones either.
  const standIns = known.filter((precedent) => !isFailure(precedent));
  const kinds = [
    ...standIns.map(({ Kind }) => Kind),
    ...own.map(({ kind }) => kind),
    healthCheckMount(Spec.ContainerSpec) && 'healthy',
  ];
  const Kind = (['runs', 'healthy', 'starts'] as const).find((kind) => kinds.includes(kind));
  const Waived = own.flatMap(({ waives }) => waives ?? []);
  if (Kind) all.push(precedentOf(task, ['ContainerSpec', 'LogDriver'], { Kind, Waived }));

  // Keep the known outcomes of the old spec too, because a rollback starts that spec again.
  all.push(...standIns.map((precedent) => ({ ...precedent, When: {} })));
  if (all.length + known.length > 0) trial.changePrecedents(name, () => all);
}

/** Lets the new tasks of each guessed service get past its failure. */
export function applyGuesses(trial: TrialCluster, guesses: readonly Guess[]): void {
  for (const name of new Set(guesses.map(({ service }) => service))) addPrecedents(trial, { guesses }, name, undefined);
}
