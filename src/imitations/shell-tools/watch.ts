import { second } from '../../simulation/runtime';
import type { Process, Program, Wait } from '../../simulation/unix';
import { sleep } from '../../simulation/unix';
import { hostnameOf } from '../../simulation/unix/machine';
import { either } from '../../simulation/unix/process';
import { dateText } from '../../simulation/unix/programs/system/date';
import type { Run } from '../../simulation/unix/run-command';
import { call, derive } from '../../simulation/unix/run-command';
import type { Screen } from '../../terminal/shell/machine';

interface Wanted {
  readonly seconds: number;
  readonly title: boolean;
  readonly endsAtChange: boolean;
  readonly command: readonly string[];
}

function read(words: readonly string[]): Wanted | undefined {
  const rest = [...words];
  let seconds = 2;
  let title = true;
  let endsAtChange = false;
  while (rest[0]?.startsWith('-')) {
    const word = rest.shift()!;
    const interval = /^(?:-n|--interval=?)(.*)$/.exec(word)?.[1];
    if (interval !== undefined) seconds = Number(interval || rest.shift());
    else if (word === '-t' || word === '--no-title') title = false;
    else if (word === '-g' || word === '--chgexit') endsAtChange = true;
    // `-d` and `-c` are accepted and ignored: changes are never highlighted, and colours are always kept.
    else if (!/^-(d|c|-differences|-color)$/.test(word)) return undefined;
  }
  return rest.length === 0 || !(seconds >= 0)
    ? undefined
    : { seconds: Math.max(0.1, seconds), title, endsAtChange, command: rest };
}

function* output(process: Process, command: readonly string[]): Run<string> {
  let text = '';
  const take = (more: string): void => {
    text += more;
  };
  yield* call(
    derive(process, {
      argv: ['sh', '-c', command.join(' ')],
      stdout: take,
      stderr: take,
      isTerminal: () => false,
      isPolling: true,
      signals: {},
    }),
  );
  return text;
}

/**
 * Implements `watch`, which reruns a command and shows its output full screen until Ctrl-C. Without a screen, it prints
 * the output only when it changes.
 */
export function watch(screen: Screen | undefined): Program {
  return function* (process) {
    const wanted = read(process.argv.slice(1));
    if (!wanted) {
      process.stderr('Usage: watch [-n SECONDS] [-t] COMMAND\n');
      return 1;
    }
    const onScreen = process.isTerminal?.(1) && screen;
    if (onScreen) process.stdout('\x1b[?1049h');
    let before: string | undefined;
    let isOver = false;
    let wake: (() => void) | undefined;
    // Ctrl-C between two runs is the normal way to end `watch`, so it exits with 0.
    process.signals.handler = (number) => {
      if (number !== 2 || !wake) return false;
      isOver = true;
      wake();
      return true;
    };
    const pressed: Wait = (resume) => {
      wake = resume;
      return () => {
        wake = undefined;
      };
    };
    try {
      while (!isOver) {
        const text = yield* output(process, wanted.command);
        const { columns = 80, rows = Number.POSITIVE_INFINITY } = (onScreen && screen?.size) || {};
        const left = `Every ${wanted.seconds.toFixed(1)}s: ${wanted.command.join(' ')}`;
        const right = `${hostnameOf(process)}: ${dateText(process.sim.now, '')}`;
        const title = `${left.slice(0, columns - right.length - 1).padEnd(columns - right.length)}${right}`;
        const lines = [...(wanted.title ? [title, ''] : []), ...text.trimEnd().split('\n')];
        if (onScreen) {
          const shown = lines.slice(0, rows).map((line) => `${line.slice(0, columns)}\x1b[K`);
          process.stdout(`\x1b[H${shown.join('\n')}\x1b[J`);
        } else if (text !== before) process.stdout(`${lines.join('\n')}\n`);
        if (wanted.endsAtChange && text !== (before ?? text)) break;
        before = text;
        yield either(sleep(process.sim, wanted.seconds * second), pressed);
        wake = undefined;
      }
      return 0;
    } finally {
      delete process.signals.handler;
      if (onScreen) process.stdout('\x1b[?1049l');
    }
  };
}
