import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { readOptions, usage } from '../../options';
import { withPipedFiles } from '../../piped-files';
import type { Program } from '../../process';
import { Running } from '../../process';
import { derive } from '../../run-command';
import { signalOf } from '../../signal-names';
import { findProgram } from '../../table';
import { duration } from '../duration';

/** `timeout [-s SIGNAL] [-k SECONDS] SECONDS COMMAND...`: in BusyBox 128 and the signal's number when time ran out. */
export const timeout: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), {
    flags: 'pvf',
    values: 'skt',
    long: { signal: 's', 'kill-after': 'k', 'preserve-status': 'p', verbose: 'v', foreground: 'f' },
    inOrder: true,
  });
  const words = [...options.operands];
  const limitText = options.value('t') ?? words.shift();
  if (options.wrong !== undefined || limitText === undefined || words.length === 0)
    return usage(
      process,
      'timeout [-s SIG] [-k KILL_SECS] SECS PROG ARGS\n\nRun PROG. Send SIG to it if it is not gone in SECS seconds.\nDefault SIG: TERM.If it still exists in KILL_SECS seconds, send KILL.',
      options.wrong,
    );
  const limit = duration(limitText);
  const kill = options.value('k') === undefined ? undefined : duration(options.value('k')!);
  if (limit === undefined || (options.value('k') !== undefined && kill === undefined)) {
    const wrong = limit === undefined ? limitText : options.value('k');
    if (isGnu(process)) return usage(process, '', `invalid time interval ‘${wrong}’`);
    process.stderr(`timeout: invalid number '${wrong}'\n`);
    return 1;
  }
  const number = signalOf(options.value('s') ?? 'TERM');
  if (number === undefined) {
    if (isGnu(process)) return usage(process, '', `‘${options.value('s')}’: invalid signal`);
    process.stderr(`timeout: bad signal name '${options.value('s')}'\n`);
    return 1;
  }
  const name = words[0]!;
  // GNU's sends its signal to the jobs of its command, too.
  const hasGroup = isGnu(process) && !options.has('f');
  let group: Running[] = [];
  const joinGroup = (job: Running): void => {
    if (job.process.hostname === process.hostname) group = [...group.filter(({ alive }) => alive), job];
  };
  const child = derive(process, {
    ...(hasGroup && { joinGroup }),
    argv: words,
    signals: {},
    takesPlace: false,
    ...(limit > 0 && { ctrlCAfter: undefined }),
  });
  const found = findProgram(child, name.includes('/') ? normalizePath(name, process.cwd) : name);
  if (typeof found === 'string') {
    const why = found === 'denied' ? 'Permission denied' : 'No such file or directory';
    process.stderr(
      `timeout: ${isGnu(process) ? `failed to run command ‘${name}’` : `can't execute '${name}'`}: ${why}\n`,
    );
    return found === 'denied' ? 126 : 127;
  }
  let code: number | undefined;
  let wake: (() => void) | undefined;
  const running = new Running(withPipedFiles(found), child, (exit) => {
    code = exit;
    wake?.();
  });
  const { sim } = process;
  // A limit of 0 is none.
  let late = false;
  const send = (signal: number): void => {
    // The script goes on only when all have the signal.
    const resume = wake;
    wake = undefined;
    // Programs take INT for their group as Ctrl-C. They can't catch KILL and STOP, and CONT wakes them.
    if (hasGroup && ![2, 9, 18, 19, 20].includes(signal)) running.typed(signal, 'sent');
    else running.signal(signal);
    // Jobs of a script ignore INT and QUIT.
    if (signal !== 2 && signal !== 3) for (const job of group) if (job.alive) job.signal(signal);
    resume?.();
  };
  const stop = (): void => {
    late = true;
    if (options.has('v'))
      process.stderr(
        `timeout: sending signal ${(options.value('s') ?? 'TERM').replace(/^SIG/, '')} to command ‘${name}’\n`,
      );
    send(number);
  };
  const timers = limit > 0 ? [sim.after(limit, stop)] : [];
  if (kill !== undefined && limit > 0) timers.push(sim.after(limit + kill, () => send(9)));
  // The command has the number of this process, so it gets the signals for that.
  const { handler } = process.signals;
  process.signals.handler = (signal, press) => (!press && running.hears(signal)) || !!handler?.(signal, press);
  try {
    while (code === undefined) {
      yield (resume) => {
        wake = resume;
        return () => {
          wake = undefined;
        };
      };
    }
  } finally {
    for (const timer of timers) timer.cancel();
    process.signals.handler = handler;
    running.end(137);
  }
  // GNU's says that time ran out, unless it had to kill.
  return late && isGnu(process) && code !== 137 && !options.has('p') ? 124 : code;
};
