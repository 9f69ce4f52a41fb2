import { millisecond, second } from '../../runtime';
import type { Wait } from '../process';
import { sleep } from '../process';
import type { Shell } from './shell';
import type { CommandNode } from './syntax';
import { entriesOf } from './variables';

/** Every `period` iterations, a loop is checked for progress during its last `watched` iterations. */
const period = 1_000;
const watched = 10;
/**
 * The number of consecutive iterations with docker commands after which a loop counts as polling, even if its variables
 * change.
 */
const mostPolls = 10_000;
/** One iteration of a polling loop takes at least this fraction of the time since the loop started. */
const share = 1 / 500;

/**
 * Matches words in a loop's syntax tree, such as `read`, that show that the loop makes progress even if its variables
 * stay the same.
 */
const getsOn = /"value":"(?:read|getopts|__choose)"|RANDOM/;

/** The `sleep` command as it appears in the JSON of a loop's syntax tree. */
const sleeping = '"name":{"type":"Word","parts":[{"type":"Literal","value":"sleep"}]';
const sleepers = new WeakMap<CommandNode, boolean>();

/** Returns true if a script's loop contains a `sleep` command. */
export function sleepsIn(loop: CommandNode, { process }: Shell): boolean {
  if (!process.needsRests) return false;
  if (!sleepers.has(loop)) sleepers.set(loop, JSON.stringify(loop).includes(sleeping));
  return sleepers.get(loop)!;
}

const stateOf = ({ variables, parameters }: Shell): string =>
  JSON.stringify([parameters, variables.names().map((name) => entriesOf(variables.get(name)!))]);

/**
 * Slows down a script's loop that only polls, so that simulated time reaches the awaited event or the script's time
 * limit in a few thousand iterations. The loop calls the returned function after each iteration, and yields any wait
 * that it returns.
 */
export function pollingThrottle(loop: CommandNode, shell: Shell): () => Wait | undefined {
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
