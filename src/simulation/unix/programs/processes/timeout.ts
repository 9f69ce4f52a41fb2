import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { readOptions, usage } from '../../options';
import { withPipedFiles } from '../../piped-files';
import type { Program } from '../../process';
import { Running } from '../../process';
import { derive } from '../../run-command';
import { signalOf } from '../../signal-names';
import { findProgram } from '../../table';
import { parseSleepDuration } from '../duration';

/**
 * `timeout [-s SIGNAL] [-k SECONDS] SECONDS COMMAND...` runs a command with a time limit. On a timeout, BusyBox's exits
 * with 128 plus the signal's number.
 */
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
  const limit = parseSleepDuration(limitText);
  const kill = options.value('k') === undefined ? undefined : parseSleepDuration(options.value('k')!);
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
  // GNU timeout also signals the command's background jobs.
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
  // True once the time limit has passed. A limit of 0 means no limit.
  let late = false;
  const send = (signal: number): void => {
    // Hold back the wake-up, so that the script resumes only after all processes have received the signal.
    const resume = wake;
    wake = undefined;
    // Don't send these signals to the whole group: programs would treat INT as Ctrl-C, KILL and STOP can't be caught,
    // and CONT wakes them.
    if (hasGroup && ![2, 9, 18, 19, 20].includes(signal)) running.typed(signal, 'sent');
    else running.signal(signal);
    // A script's background jobs ignore INT and QUIT.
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
  // The command shares this process's PID, so signals for that PID are passed on to it.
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
  // GNU timeout exits with 124 on a timeout, unless it had to send KILL.
  return late && isGnu(process) && code !== 137 && !options.has('p') ? 124 : code;
};
