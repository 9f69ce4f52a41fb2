import type { Micros } from '../../runtime';
import { millisecond } from '../../runtime';
import { sleep } from '../process';
import type { ProcessTable } from '../process-table';
import type { Run } from '../run-command';
import type { Shell } from './shell';
import type { CommandNode } from './syntax';
import { hear, pendingTraps } from './traps';
import { commandText } from './written';

type Loop = Extract<CommandNode, { type: 'While' | 'Until' | 'CStyleFor' }>;

/** Conditions that hold at each turn, in the form of `while`. */
const always = /^(?::|(?:\/(?:usr\/)?bin\/)?true|\[ (?:1|true|1 (?:-eq|==?) 1) \]|sleep [\d.]+[smh]?)$/;

/** Commands that end a loop from within, as its tree has them. */
const ends = /"value":"(?:break|exec|exit|kill|return)"/;

/** The text of a condition that is one command, also in brackets as in `while (true)`. */
function onlyCommand(list: Loop['body']): string {
  const [command, ...others] = list.flatMap(({ pipelines }) => pipelines.flatMap(({ commands }) => commands));
  if (others.length > 0) return '';
  if (command?.type === 'Subshell' || command?.type === 'Group') return onlyCommand(command.body);
  return command?.type === 'SimpleCommand' ? commandText(command) : '';
}

/** Whether a loop goes on until the user presses Ctrl-C. */
function isEndless(loop: Loop, { functions }: Shell): boolean {
  const text = loop.type === 'CStyleFor' ? (loop.condition ? '' : ':') : onlyCommand(loop.condition);
  if (loop.type === 'Until' ? text !== 'false' : !always.test(text)) return false;
  // A function may end the loop as well.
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

/** The containers, by their processes, in which a shell has begun such a loop. */
export const loopsForever = new WeakSet<ProcessTable>();

/** Time that a turn of an endless loop takes at least, so that it comes to its end. */
const leastTurn = 50 * millisecond;

/** Ends an endless loop after a while, where no user can press Ctrl-C. Undefined for all other loops. */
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
    hear(shell, 2);
    yield* pendingTraps(shell);
    return true;
  };
}
