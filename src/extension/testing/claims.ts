// Compares the text of a notification with the simulation itself.
import type { Service } from '../../api';
import type { Cluster } from '../../simulation/engine/cluster';
import type { Notice } from './fake-editor';
import { readWork } from './learner';

type Check = (cluster: Cluster, ...parts: string[]) => boolean;

const storeOf = ({ engines }: Cluster) => engines[0]?.membership?.swarm.store;

export const listServices = (cluster: Cluster): readonly Service[] => storeOf(cluster)?.list('service') ?? [];

const findService = (cluster: Cluster, name: string) => listServices(cluster).find(({ Spec }) => Spec.Name === name);

const hasSecret = (cluster: Cluster, name: string): boolean =>
  (storeOf(cluster)?.list('secret') ?? []).some(({ Spec }) => Spec.Name === name);

const isSecretUsed = (cluster: Cluster, name: string): boolean =>
  listServices(cluster).some(({ Spec }) =>
    Spec.TaskTemplate.ContainerSpec?.Secrets?.some(({ SecretName }) => SecretName === name),
  );

const availabilityIs =
  (wanted: string): Check =>
  (cluster, node = '') =>
    readWork(cluster).nodes[node] === wanted;

const hasFault = (cluster: Cluster, fault: string): boolean => readWork(cluster).faults.includes(fault);

/** The texts that say something about the swarm, each with its meaning. The first match counts. */
const claims: readonly (readonly [RegExp, Check])[] = [
  [
    /^(\S+) scaled to (\d+)/,
    (cluster, name = '', count) => readWork(cluster).services[name]?.replicas === Number(count),
  ],
  [/^Removed: (\S+)\.$/, (cluster, name = '') => !findService(cluster, name) && !hasSecret(cluster, name)],
  [/^(\S+) is drained/, availabilityIs('drain')],
  [/^(\S+) accepts tasks again/, availabilityIs('active')],
  [/^(\S+) joined the swarm/, (cluster, node = '') => node in readWork(cluster).nodes],
  [/^(\S+) is on, but hasn’t joined/, (cluster, node = '') => !(node in readWork(cluster).nodes)],
  [/^The node (\S+) is off/, (cluster, node) => hasFault(cluster, `${node} is off`)],
  [/^(\S+) is starting/, (cluster, node) => !hasFault(cluster, `${node} is off`)],
  [/^(\S+) is cut off/, (cluster, node) => hasFault(cluster, `${node} is cut off`)],
  [/^All nodes are on/, (cluster) => cluster.engines.every(({ power }) => power !== 'off')],
  [/^No manager is on/, (cluster) => hasFault(cluster, 'swarm-1 is off')],
  [
    /^The new version (\S+) replaces (\S+)\./,
    (cluster, next = '', old = '') =>
      hasSecret(cluster, next) && isSecretUsed(cluster, next) && hasSecret(cluster, old) && !isSecretUsed(cluster, old),
  ],
  [/^(\S+) has the secret (\S+) at/, (cluster, _, secret = '') => isSecretUsed(cluster, secret)],
  [/^The service (\S+) no longer exists/, (cluster, name = '') => !findService(cluster, name)],
  [
    /^(?:There are no services|This is a new swarm|The lesson starts again)/,
    (cluster) => listServices(cluster).length === 0,
  ],
  [
    /^The update of (\S+) is paused/,
    (cluster, name = '') => findService(cluster, name)?.UpdateStatus?.State === 'paused',
  ],
];

/** An image that no registry has. */
export const missingImage = 'nginx:9.99';

/** Returns true unless the simulation contradicts the notification. */
export function isTrue(cluster: Cluster, { text, buttons }: Notice): boolean {
  for (const [pattern, check] of claims) {
    const found = pattern.exec(text);
    if (found) return check(cluster, ...found.slice(1));
  }
  if (buttons.includes('Update Service…')) return findService(cluster, serviceIn(text)) !== undefined;

  // A report of a change needs its line in `claims`.
  return !buttons.includes('Undo');
}

/** Returns the first of the learner's services that a text names. */
export const serviceIn = (text: string): string => /\b(web|api|mine)\b/.exec(text)?.[1] ?? '';
