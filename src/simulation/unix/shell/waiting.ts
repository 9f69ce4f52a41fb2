import { millisecond, second } from '../../runtime';
import type { Wait } from '../process';
import { sleep } from '../process';
import type { Shell } from './shell';
import type { CommandNode } from './syntax';
import { entriesOf } from './variables';

/** A loop is looked at each time after so many turns, for `watched` turns. */
const period = 1_000;
const watched = 10;
/** Turns in a row with docker commands after which a loop waits, whatever it counts. */
const mostPolls = 10_000;
/** A turn of a loop that waits takes at least this part of the time since the loop began. */
const share = 1 / 500;

/** Words of a loop's tree with which it gets on, although its variables may stay the same. */
const getsOn = /"value":"(?:read|getopts|__choose)"|RANDOM/;

/** The command `sleep` in a loop's tree. */
const sleeping = '"name":{"type":"Word","parts":[{"type":"Literal","value":"sleep"}]';
const sleepers = new WeakMap<CommandNode, boolean>();

/** Whether a script's loop has `sleep` among its commands. */
export function sleepsIn(loop: CommandNode, { process }: Shell): boolean {
  if (!process.needsRests) return false;
  if (!sleepers.has(loop)) sleepers.set(loop, JSON.stringify(loop).includes(sleeping));
  return sleepers.get(loop)!;
}

const stateOf = ({ variables, parameters }: Shell): string =>
  JSON.stringify([parameters, variables.names().map((name) => entriesOf(variables.get(name)!))]);

/**
 * Slows a script's loop down that only waits for something, so that the swarm's time gets to it, or to the script's limit, in a few
 * thousand turns. The loop calls the function after each turn, and rests as it says.
 */
export function restsOf(loop: CommandNode, shell: Shell): () => Wait | undefined {
  const { needsRests, sim } = shell.process;
  if (!needsRests) return () => undefined;
  const began = sim.now;
  let [turns, polls, last, state, waits] = [0, 0, began, '', false];
  return () => {
    const [age, took] = [sim.now - began, sim.now - last];
    polls = took > 10 * millisecond ? polls + 1 : 0;
    if (!waits && (++turns + watched) % period === 0) state = stateOf(shell);
    if (!waits && turns % period === 0) {
      const isBusy = polls >= mostPolls && age / turns < second;
      waits = (isBusy || state === stateOf(shell)) && !getsOn.test(JSON.stringify(loop));
    }
    const rest = waits ? Math.ceil(Math.max(millisecond, age * share) - took) : 0;
    last = sim.now + Math.max(0, rest);
    return rest > 0 ? sleep(sim, rest) : undefined;
  };
}
