// Tries proposed steps on copies, until a connection works and nothing else has got worse.
import { placeName } from '../../formats/place';
import type { ConnectionStep, Fix } from '../../problems/fix';
import { otherPort } from '../../rules/ports/other-port';
import { otherProtocol } from '../../rules/ports/other-protocol';
import { bareName } from '../../stack/checks/discovery/names';
import type { TriedConnection } from '../connections/connection';
import { connectionKey } from '../connections/connection';
import { needsRepair, proposeSteps } from './propose';
import { repairTitle } from './steps';
import type { SwarmSpecs } from './swarm-specs';

/** The result of one trial. */
export interface TriedState {
  readonly swarm: SwarmSpecs;
  readonly connections: readonly TriedConnection[];
  /** The services that wouldn't run, and the stacks that Docker would refuse. */
  readonly failing: readonly string[];
}

/** Makes a step and runs a trial. Returns undefined if the step can't be made. */
export type TryStep<State> = (state: State, step: ConnectionStep) => Promise<State | undefined>;

interface SearchResult<State> {
  readonly fix: Fix<ConnectionStep>;
  /** The trial after the fix's last step. */
  readonly state: State;
}

/** One fault can hide the next, as misplaced labels hide a missing network. */
const maxSteps = 4;
/** The most edits that one search tries on a copy. */
const maxTrials = 8;

/** A route's ID quotes its proxy's settings, which a repair may change. */
const addressKey = (connection: TriedConnection): string => connectionKey({ ...connection, routeID: undefined });
const faultKey = (one: TriedConnection): string =>
  JSON.stringify([addressKey(one), one.code, placeName(one.declaredIn), one.cause]);

export async function searchRepair<State extends TriedState>(
  start: State,
  wanted: TriedConnection,
  tryStep: TryStep<State>,
): Promise<SearchResult<State> | undefined> {
  const broken = start.connections.find((one) => addressKey(one) === addressKey(wanted) && needsRepair(one));
  let trials = 0;

  const search = async (
    state: State,
    target: TriedConnection,
    made: readonly ConnectionStep[],
  ): Promise<SearchResult<State> | undefined> => {
    for (const step of proposeSteps(state.swarm, target, state.connections)) {
      if (trials >= maxTrials) return undefined;

      const next = await tryStep(state, step);
      if (!next) continue;

      trials++;
      const steps = [...made, step];
      const successors = next.connections.filter((one) => isSuccessor(one, target, step));
      const left = successors.find((one) => !isRepaired(one, steps));
      if (successors.length > 0 && !left && !hasHarmed(start, next)) {
        const isPartial = successors.some((one) => one.isPartial);
        return { fix: { title: repairTitle(steps), steps, isPartial }, state: next };
      }

      // A service whose new network has no other member yet fails as before.
      const hasProgressed = left && (faultKey(left) !== faultKey(target) || step.kind === 'network');
      const found = hasProgressed && steps.length < maxSteps && (await search(next, left, steps));
      if (found) return found;
    }
    return undefined;
  };

  return broken && search(start, broken, []);
}

/** Returns true if a connection stands for `target` after a step: at its old address, or at the corrected one. */
function isSuccessor(one: TriedConnection, target: TriedConnection, step: ConnectionStep): boolean {
  if (one.kind !== target.kind || one.service !== target.service) return false;
  if (step.kind === 'move-labels' || addressKey(one) === addressKey(target)) return true;
  if (one.kind === 'route') return step.kind === 'rename-router' && one.router === step.to;

  // A proxy that crashed for a name hasn't said its port.
  if (step.kind === 'name')
    return bareName(one.host) === step.to.toLowerCase() && one.port === (target.port ?? one.port);
  if (step.kind !== 'port') return false;

  if (one.kind === 'port') return one.port === target.port && one.targetPort === Number(step.to);
  return one.host === target.host && one.port === Number(step.to);
}

function isRepaired(
  { result, code, leadsTo, hasOpenPort }: TriedConnection,
  steps: readonly ConnectionStep[],
): boolean {
  if (result !== 'works' || !leadsTo?.length || code === otherPort.code || code === otherProtocol.code) return false;

  // A new port needs a source that confirms it.
  return !hasOpenPort || !steps.some(({ kind }) => kind === 'port');
}

function hasHarmed(before: TriedState, after: TriedState): boolean {
  const earlier = Map.groupBy(before.connections, addressKey);
  const later = Map.groupBy(after.connections, addressKey);

  const isNewFailure = (one: TriedConnection) =>
    one.result === 'fails' && !earlier.get(addressKey(one))?.some(({ result }) => result === 'fails');
  const stillWorks = (one: TriedConnection) =>
    later.get(addressKey(one))?.some(({ result, leadsTo }) => result === 'works' && `${leadsTo}` === `${one.leadsTo}`);

  return (
    after.failing.some((name) => !before.failing.includes(name)) ||
    after.connections.some(isNewFailure) ||
    before.connections.some((one) => one.result === 'works' && !needsRepair(one) && !stillWorks(one))
  );
}
