import type { Micros } from '../../../../simulation/runtime';
import { second } from '../../../../simulation/runtime';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { addToLog } from '../../../../simulation/unix/log-file';
import type { Process, Program } from '../../../../simulation/unix/process';
import { derive, finish } from '../../../../simulation/unix/run-command';
import type { Job } from '../../../../simulation/unix/shell/jobs';
import { startJob } from '../../../../simulation/unix/shell/jobs';
import { signalNames } from '../../../../simulation/unix/signal-names';
import { findProgram } from '../../../../simulation/unix/table';
import type { Supervised } from './settings';

export type State = 'STOPPED' | 'STARTING' | 'RUNNING' | 'BACKOFF' | 'STOPPING' | 'EXITED' | 'FATAL';

/** The parts of supervisord that a child needs. */
export interface Parent {
  readonly process: Process;
  /** Writes a log line, which must start with its level. */
  log(line: string): void;
  /** Makes supervisord check its children again. */
  wake(): void;
}

/** The number of characters that `supervisorctl tail` shows. */
const tailLength = 1_600;

/**
 * Writes to a log file that Supervisor's configuration names. Output is complete only if the file is the container's
 * stdout or stderr.
 */
export function writeLog(daemon: Process, file: string, text: string): void {
  if (/^\/(?:dev\/stdout|(?:dev|proc\/\w+)\/fd\/1)$/.test(file)) daemon.stdout(text);
  else if (/^\/(?:dev\/stderr|(?:dev|proc\/\w+)\/fd\/2)$/.test(file)) daemon.stderr(text);
  else if (file.startsWith('/dev/')) return;
  else
    try {
      addToLog(daemon.fs, normalizePath(file, daemon.cwd), text);
    } catch {
      // Ignores the failed write. The real supervisord rejects an unwritable log at startup, but an unsimulated package
      // might have made this log writable.
    }
}

/** A process that Supervisor manages, with its state machine. */
export class Child {
  state: State = 'STOPPED';
  job: Job | undefined;
  /** The time when the process last started or exited. */
  changed: Micros | undefined;
  /** The reason why the process failed to start. */
  failure = '';
  /** The time of the next scheduled state change. */
  due: Micros | undefined;
  readonly tails = { stdout: '', stderr: '' };
  #failures = 0;
  #signal = 0;

  constructor(
    readonly settings: Supervised,
    private readonly parent: Parent,
  ) {
    if (settings.autostart) this.due = this.#after(1);
  }

  get title(): string {
    const { group, name } = this.settings;
    return group === name ? name : `${group}:${name}`;
  }

  get isUp(): boolean {
    return this.state === 'STARTING' || this.state === 'RUNNING' || this.state === 'BACKOFF';
  }

  #after(seconds: number): Micros {
    return this.parent.process.sim.now + seconds * second;
  }

  #becomes(state: State, seconds?: number): void {
    this.state = state;
    this.due = seconds === undefined ? undefined : this.#after(seconds);
    this.parent.wake();
  }

  /** Handles the job's exit, or makes the state change that is due. */
  step(): void {
    const { name, startsecs } = this.settings;
    const isDue = this.due !== undefined && this.due <= this.parent.process.sim.now;
    if (this.state === 'STARTING' && isDue) {
      this.#failures = 0;
      this.#becomes('RUNNING');
      this.parent.log(
        `INFO success: ${name} entered RUNNING state, process has stayed up for > than ${startsecs} seconds (startsecs)`,
      );
    } else if (this.job?.code !== undefined) this.#ended(this.job.code);
    else if (isDue && this.job) {
      this.parent.log(`WARN killing '${name}' (${this.job.pid}) with SIGKILL`);
      this.#send(9);
    } else if (isDue) this.start();
  }

  start(): void {
    const { argv, directory, env, group, name, startsecs, user, redirectsStderr } = this.settings;
    const { process: daemon } = this.parent;
    const writer = (stream: 'stdout' | 'stderr') => (text: string) => {
      const file = this.settings[stream];
      this.tails[stream] = (this.tails[stream] + text).slice(-tailLength);
      if (file) writeLog(daemon, file, text);
    };
    const own = { SUPERVISOR_ENABLED: '1', SUPERVISOR_PROCESS_NAME: name, SUPERVISOR_GROUP_NAME: group };
    const options = {
      argv,
      cwd: normalizePath(directory ?? '', daemon.cwd),
      env: new Map([...daemon.env, ...Object.entries(own), ...env]),
      stdout: writer('stdout'),
      stderr: writer(redirectsStderr ? 'stdout' : 'stderr'),
    };
    const parent = derive(daemon, { backgroundSince: daemon.sim.now, descriptors: new Map(), ...(user && { user }) });
    // Treat a program that the simulation doesn't know as a server, as `exec` does.
    const found = findProgram(derive(parent, { ...options, takesPlace: true }), argv[0] ?? '');
    this.changed = daemon.sim.now;
    if (typeof found === 'string' || daemon.processes.full) {
      const whys = { missing: `can't find command '${argv[0]}'`, denied: `command at '${argv[0]}' is not executable` };
      const why = typeof found === 'string' ? whys[found] : `Too many processes in process table to spawn '${name}'`;
      this.parent.log(`INFO spawnerr: ${why}`);
      this.#backOff(why);
      return;
    }
    const program: Program = (job) => {
      this.parent.log(`INFO spawned: '${name}' with pid ${job.pid}`);
      return finish(found, derive(job, { takesPlace: true }));
    };
    this.#signal = 0;
    this.#becomes('STARTING', startsecs);
    this.job = startJob(program, parent, options);
    this.job.listeners.push(() => this.parent.wake());
  }

  stop(): void {
    if (!this.job) {
      this.#becomes(this.isUp ? 'STOPPED' : this.state);
      return;
    }
    if (this.state === 'STOPPING') return;
    this.#becomes('STOPPING', this.settings.stopwaitsecs);
    this.#send(this.settings.stopsignal);
  }

  #send(signal: number): void {
    this.#signal = signal;
    this.job?.running.signal(signal);
  }

  #backOff(why: string): void {
    this.failure = why;
    if (++this.#failures <= this.settings.startretries) this.#becomes('BACKOFF', this.#failures);
    else {
      this.#failures = 0;
      this.#becomes('FATAL');
      this.parent.log(`INFO gave up: ${this.settings.name} entered FATAL state, too many start retries too quickly`);
    }
  }

  #ended(code: number): void {
    const { autorestart, exitcodes, name } = this.settings;
    const signal = [this.#signal, 9, 15].find((one) => one > 0 && code === 128 + one);
    const how = signal ? `terminated by SIG${signalNames[signal - 1]}` : `exit status ${code}`;
    const isExpected = this.state === 'RUNNING' && exitcodes.includes(code);
    this.job = undefined;
    this.changed = this.parent.process.sim.now;
    if (this.state === 'STOPPING') {
      this.parent.log(`${exitcodes.includes(code) ? 'INFO' : 'WARN'} stopped: ${name} (${how})`);
      this.#becomes('STOPPED');
      return;
    }
    this.parent.log(`${isExpected ? 'INFO' : 'WARN'} exited: ${name} (${how}; ${isExpected ? '' : 'not '}expected)`);
    if (this.state === 'STARTING') this.#backOff('Exited too quickly (process log may have details)');
    else this.#becomes('EXITED', (autorestart === 'unexpected' ? !isExpected : autorestart) ? 1 : undefined);
  }
}
