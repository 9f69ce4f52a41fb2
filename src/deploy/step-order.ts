// Orders the writes of a release, so that nothing goes before its successor runs.
import { reservesRoom, takesOver } from '../stack/releases/order';
import { specsByName } from '../stack/releases/state';
import type { Step } from '../trials/run/prepared/prepare';
import type { Release } from './release';

export interface OrderedSteps {
  readonly steps: readonly Step[];
  /** The first removal that may wait until the written services run. */
  readonly firstLateRemoval: Step | undefined;
}

/** `jobs` has the services whose writes may have to wait for the end of their work. */
export function orderSteps(
  { history, state, details }: Release,
  steps: readonly Step[],
  jobs: ReadonlySet<string>,
): OrderedSteps {
  const running = specsByName(history.state);
  const wanted = specsByName(state);
  const isService = ({ kind }: Step) => kind === 'services';

  // A rollback restores the servers first, because visitors are waiting for those.
  const last = new Set(
    steps.filter((step) => isService(step) && details.restores !== undefined && jobs.has(step.name)),
  );
  const removals = new Set(steps.filter((step) => isService(step) && step.action === 'remove' && !last.has(step)));

  function isTakenOver(removal: Step, by: Step): boolean {
    const next = isService(by) ? wanted.get(by.name) : undefined;
    const leaving = running.get(removal.name);
    return next !== undefined && leaving !== undefined && takesOver(next, running.get(by.name), leaving);
  }

  const ordered: Step[] = [];
  for (const step of steps.filter((one) => !removals.has(one) && !last.has(one))) {
    const early = [...removals].filter((removal) => isTakenOver(removal, step));
    for (const removal of early) removals.delete(removal);
    ordered.push(...early, step);
  }

  // A successor may need the room that a service has reserved.
  const holdsRoom = ({ name }: Step) => reservesRoom(running.get(name));
  const late = [...removals].filter((removal) => !holdsRoom(removal));
  return { steps: [...ordered, ...[...removals].filter(holdsRoom), ...late, ...last], firstLateRemoval: late[0] };
}
