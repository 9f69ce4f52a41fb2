import { signalIfPermitted } from '../../programs/processes/kill';
import type { Run } from '../../run-command';
import { call, derive } from '../../run-command';
import { Exit } from '../control';
import type { Job } from '../jobs';
import { inFront, jobLine, reportJobs, retire } from '../jobs';
import type { Shell } from '../shell';
import { isHarmless, offerSignal, pendingTraps, queueFatalSignal, signalName, signalOf, signalTable } from '../traps';

/** Finds the job for a PID, `%NUMBER`, `%%`, `%-`, or `%` followed by the start of a command. */
function jobOf({ jobs, awaited }: Shell, word: string): Job | undefined {
  if (!word.startsWith('%')) return [...jobs, ...awaited].find(({ pid }) => pid === Number(word));
  const name = word.slice(1);
  if (/^[%+-]?$/.test(name)) return jobs.at(name === '-' ? -2 : -1);
  return jobs.find(({ number, text }) => (/^\d+$/.test(name) ? number === Number(name) : text.startsWith(name)));
}

/** Implements `wait -n [-p VARIABLE] [CHILD...]`, which waits for the next child to exit. */
function* waitForNext(wanted: readonly string[], variable: string | undefined, shell: Shell): Run {
  const jobs = shell.jobs.filter((job) => wanted.length === 0 || wanted.some((word) => jobOf(shell, word) === job));
  while (jobs.length > 0) {
    const done = jobs.find(({ code }) => code !== undefined);
    if (done) {
      retire(done, shell);
      if (variable !== undefined) shell.assign(variable, String(done.pid));
      return done.code ?? 0;
    }
    yield (resume) => {
      shell.wake = resume;
      for (const job of jobs) job.listeners.push(resume);
      return () => {
        shell.wake = undefined;
      };
    };
    if (shell.interrupted) return 130;
  }
  return 127;
}

/** Waits for children. A trapped signal ends the wait with status 128 plus the signal number. */
function* wait(words: readonly string[], shell: Shell, isInFront = false): Run {
  const variable = words.find((_, at) => /^-n?p$/.test(words[at - 1] ?? ''));
  const wanted = words.filter((word) => !word.startsWith('-') && word !== variable);
  if (words.some((word) => word.startsWith('-n'))) return yield* waitForNext(wanted, variable, shell);
  const jobs = wanted.length === 0 ? [...shell.jobs] : wanted.map((word) => jobOf(shell, word));
  let status = 0;
  for (const job of jobs) {
    if (!job) {
      const word = wanted[jobs.indexOf(job)]!;
      const why = word.startsWith('%') ? `${word}: no such job` : `pid ${word} is not a child of this shell`;
      if (shell.isBash) shell.complain(`wait: ${why}`);
      status = 127;
      continue;
    }
    while (job.code === undefined) {
      yield (resume) => {
        shell.wake = resume;
        job.listeners.push(resume);
        return () => {
          shell.wake = undefined;
        };
      };
      shell.wake = undefined;
      if (shell.interrupted) return 130;
      const signal = shell.signals[0];
      if (signal !== undefined && job.code === undefined) {
        shell.status = 128 + signal;
        yield* pendingTraps(shell);
        return 128 + signal;
      }
    }
    status = job.code;
    if (!isInFront) reportJobs(shell);
    retire(job, shell);
  }
  return wanted.length === 0 ? 0 : status;
}

/**
 * Expands the `kill` target `0` or `-PID` to the PIDs of that process group. A script leads a group, and so does a job
 * under `set -m` or `setsid`. Other targets are returned unchanged.
 */
function groupOf(word: string, shell: Shell): readonly string[] {
  if (!/^(?:0|-\d+)$/.test(word)) return [word];
  const leader = word === '0' ? shell.first.process.pid : -Number(word);
  const job = [...shell.jobs, ...shell.outerJobs].find(({ pid }) => pid === leader);
  const leads = job
    ? job.code === undefined && (shell.interactive || shell.options.has('monitor') || /^setsid\b/.test(job.text))
    : leader === shell.first.process.pid && !shell.interactive;
  if (!leads) return [word];
  const group = [leader];
  for (const { pid, parent } of shell.process.processes.list())
    if (pid !== leader && group.includes(parent)) group.push(pid);
  // Signal parents before their children, or they would run their next command. Signal the script itself last, because
  // it is the sender.
  return (job ? group : [...group.slice(1), leader]).map(String);
}

function* kill(words: readonly string[], shell: Shell): Run {
  let signal = 15;
  const targets = [...words];
  if (targets[0] === '-l' && targets.length > 1) {
    // Each argument is a signal number, the exit code of a killed process, or a signal name.
    for (const word of targets.slice(1))
      shell.out(`${/^\d+$/.test(word) ? signalName(Number(word) & 127) : (signalOf(word) ?? '')}\n`);
    return 0;
  }
  if (targets[0] === '-l' || targets[0] === '-L') {
    if (shell.isBash) shell.out(signalTable());
    else shell.out(`${Array.from({ length: 31 }, (_, index) => signalName(index + 1)).join(' ')}\n`);
    return 0;
  }
  if (targets[0] === '-s' || targets[0] === '-n') {
    targets.shift();
    signal = signalOf(targets.shift() ?? '') ?? 15;
  } else if (/^-\w+$/.test(targets[0] ?? '')) {
    const word = targets.shift()!.slice(1);
    const found = signalOf(word);
    if (found === undefined) {
      shell.complain(`bad signal name '${word}'`);
      return 1;
    }
    signal = found;
  }
  if (targets[0] === '--') targets.shift();
  if (targets.length === 0 && shell.isBash) {
    shell.err('kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]\n');
    return 2;
  }
  if (targets.length === 0) {
    shell.complain(`you need to specify whom to kill`);
    return 1;
  }
  let status = 0;
  for (const word of targets.flatMap((one) => groupOf(one, shell))) {
    const job = word.startsWith('%') ? jobOf(shell, word) : undefined;
    if (shell.isBash && word.startsWith('%') && job?.code !== undefined) continue;
    if (shell.isBash && word.startsWith('%') && !job) {
      shell.complain(`kill: ${word}: no such job`);
      status = 1;
      continue;
    }
    const pid = job?.pid ?? Number(word);
    const { main } = shell;
    if (pid === main.process.pid && (signal === 0 || offerSignal(main, signal))) continue;
    if (pid === main.process.pid && pid !== 1) {
      if (isHarmless(signal)) continue;
      main.process.signals.ctrlC = undefined;
      if (shell !== main) queueFatalSignal(main, signal);
      throw new Exit(128 + signal);
    }
    // At a prompt, `%1` means all of the job's processes.
    if (job && signal !== 0 && job.code === undefined) {
      job.running.signal(signal);
      continue;
    }
    const entry = pid === undefined ? undefined : shell.process.processes.get(pid);
    // Ignore a missing member of a process group: it may have exited when an earlier member was signalled.
    if (!entry && !targets.includes(word)) continue;
    if (!entry && shell.process.outside && /^\d+$/.test(word)) {
      // On a machine, use the `kill` program, which also knows the processes of the engine and its containers.
      const stderr = (text: string) => shell.complain(text.replace(/^kill: (?=can't)|\n$/g, ''));
      status =
        (yield* call(derive(shell.process, { argv: ['kill', `-${signal}`, word], stderr, signals: {} }))) || status;
    } else if (!entry || !signalIfPermitted(shell.process, entry, signal)) {
      shell.complain(`can't kill pid ${word}: ${entry ? 'Operation not permitted' : 'No such process'}`);
      status = 1;
    }
  }
  return status;
}

/** The job control builtins. */
export const jobBuiltins: Readonly<Record<string, (words: readonly string[], shell: Shell) => Run | number>> = {
  wait,
  kill,
  jobs(words, shell) {
    const letters = words.filter((word) => word.startsWith('-')).join('');
    const jobs = shell.jobs.length > 0 ? shell.jobs : shell.outerJobs;
    for (const job of jobs) {
      if (job.code !== undefined && /[pr]/.test(letters)) continue;
      shell.out(letters.includes('p') ? `${job.pid}\n` : jobLine(job, jobs, shell));
    }
    for (const job of shell.jobs) if (job.code !== undefined) retire(job, shell);
    return 0;
  },
  disown(words, shell) {
    if (!shell.isBash) return 127;
    const given = words.filter((word) => !word.startsWith('-'));
    const gone =
      given.length > 0 ? given.map((word) => jobOf(shell, word)) : words.length > 0 ? shell.jobs : shell.jobs.slice(-1);
    shell.jobs = shell.jobs.filter((job) => !gone.includes(job));
    return 0;
  },
  *fg([word], shell) {
    const job = word === undefined ? shell.jobs.at(-1) : jobOf(shell, word);
    if (!job) {
      shell.complain(`fg: no current job`);
      return 1;
    }
    shell.out(`${job.text}\n`);
    // At a prompt, Ctrl-C reaches the job from now on.
    if (shell.interactive) yield* inFront([job], shell.process);
    return yield* wait([String(job.pid)], shell, true);
  },
  bg() {
    return 0;
  },
};
