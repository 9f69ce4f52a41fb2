// Compares the tasks in a DNS answer with those that run.
import { shortList } from '../../../observation/swarm-problem';
import { t } from '../../model/l10n';
import { byName } from '../../model/rows/rows';
import type { Asker, Cause, Explanation, Target } from '../protocol';
import type { Directory } from './directory';

type Lack = NonNullable<Explanation['lack']>;

/** Finds the running tasks of the service behind a name whose addresses the answer lacks. */
export function findLack(
  name: string,
  targets: readonly Target[],
  asker: Asker,
  directory: Directory,
): Lack | undefined {
  const service = directory.serviceNamed(name.replace(/^tasks\./i, ''), asker);
  const addresses = targets.map(({ address }) => address);
  const owner = [...directory.owners(addresses, asker.networks).values()].find((one) => one.service === service);
  if (!owner) return undefined;

  // The managers' list may be older than the answer, so a task counts only while its container runs.
  const containers = new Set(directory.askers.map((container) => container.name.slice(-25)));
  const running = directory.runningOn(owner).filter(({ task }) => containers.has(task.ID));
  const known = new Set(targets.flatMap((target) => target.behind ?? target).map(({ address }) => address));
  const names = running.filter(({ address }) => !known.has(address)).map(({ task }) => directory.taskName(task));
  if (names.length === 0) return undefined;

  return {
    service: owner.service.Spec.Name,
    known: running.length - names.length,
    all: running.length,
    names: shortList(names.sort(byName)),
  };
}

/** `isExplained` is true if another cause says why. */
export function describeLack({ service, known, all, names }: Lack, { node }: Asker, isExplained: boolean): Cause {
  return {
    text: t(
      'The node {0} knows {1} of {2} tasks of {3}. It has no DNS record of {4}.',
      node,
      known,
      all,
      service,
      names,
    ),
    // A node that is cut off lacks other tasks than the rest do, and a table names both.
    topic: `missing record ${names}`,
    advice: isExplained
      ? undefined
      : t('Wait for any update to finish. If the problem remains, check port 7946 between the nodes.'),
  };
}
