import type { Micros } from '../../runtime';
import { millisecond } from '../../runtime';
import { sleep } from '../process';
import type { ProcessTable } from '../process-table';
import type { Run } from '../run-command';
import type { Shell } from './shell';
import type { CommandNode } from './syntax';
import { offerSignal, pendingTraps } from './traps';
import { commandText } from './written';

type Loop = Extract<CommandNode, { type: 'While' | 'Until' | 'CStyleFor' }>;

/** Matches `while` conditions that are always true. */
const always = /^(?::|(?:\/(?:usr\/)?bin\/)?true|\[ (?:1|true|1 (?:-eq|==?) 1) \]|sleep [\d.]+[smh]?)$/;

/** Matches commands that can end a loop, in the JSON of its syntax tree. */
const ends = /"value":"(?:break|exec|exit|kill|return)"/;

/** Returns the text of a condition that is a single command, even in parentheses as in `while (true)`. */
function onlyCommand(list: Loop['body']): string {
  const [command, ...others] = list.flatMap(({ pipelines }) => pipelines.flatMap(({ commands }) => commands));
  if (others.length > 0) return '';
  if (command?.type === 'Subshell' || command?.type === 'Group') return onlyCommand(command.body);
  return command?.type === 'SimpleCommand' ? commandText(command) : '';
}

/** Returns true if a loop runs until the user presses Ctrl-C. */
function isEndless(loop: Loop, { functions }: Shell): boolean {
  const text = loop.type === 'CStyleFor' ? (loop.condition ? '' : ':') : onlyCommand(loop.condition);
  if (loop.type === 'Until' ? text !== 'false' : !always.test(text)) return false;
  // A function that the loop calls may end it too.
  const called = new Set<string>();
  const mayEnd = (tree: string): boolean =>
    ends.test(tree) ||
    [...functions].some(([name, one]) => {
      if (called.has(name) || !tree.includes(`"value":"${name}"`)) return false;
      called.add(name);
      return mayEnd(JSON.stringify(one.body));
    });
  return !mayEnd(JSON.stringify(loop.body));
}

/** The process tables of the containers in which a shell has started an endless loop. */
export const loopsForever = new WeakSet<ProcessTable>();

/** The minimum duration of one iteration of an endless loop, so that the loop reaches its time limit. */
const leastTurn = 50 * millisecond;

/**
 * Returns a check that interrupts an endless loop after a while, if no user can press Ctrl-C. Returns undefined for all
 * other loops.
 */
export function ctrlCFor(loop: Loop, shell: Shell): (() => Run<boolean>) | undefined {
  if (!isEndless(loop, shell)) return undefined;
  const { ctrlCAfter, processes, sim } = shell.process;
  loopsForever.add(processes);
  if (ctrlCAfter === undefined) return undefined;
  const end: Micros = sim.now + ctrlCAfter;
  return function* () {
    yield sleep(sim, leastTurn);
    if (sim.now < end) return false;
    shell.err(`^C # "${loop.type.replace('CStyle', '').toLowerCase()}" goes on until Ctrl-C is pressed, as here\n`);
    offerSignal(shell, 2);
    yield* pendingTraps(shell);
    return true;
  };
}
