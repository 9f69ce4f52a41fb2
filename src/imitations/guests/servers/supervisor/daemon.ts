import type { Process, Program, Wait } from '../../../../simulation/unix/process';
import { either, sleep } from '../../../../simulation/unix/process';
import type { ProcessTable } from '../../../../simulation/unix/process-table';
import { formattedTime } from '../../../../simulation/unix/programs/system/date';
import { startJob } from '../../../../simulation/unix/shell/jobs';
import { signalNames } from '../../../../simulation/unix/signal-names';
import type { Parent } from './child';
import { Child, writeLog } from './child';
import type { Settings } from './settings';
import { isTrue, mainFileOf, readSettings } from './settings';

const asRoot =
  'CRIT Supervisor is running as root.  Privileges were not dropped because no user is specified in the config file.  If you intend to run as root, you can set user=root in the config file to avoid this message.';

/** The running supervisord of each container, keyed by the container's process table. */
export const daemons = new WeakMap<ProcessTable, Daemon>();

export class Daemon implements Parent {
  children: Child[];
  #isEnding = false;
  #isAwake = false;
  #resume: (() => void) | undefined;

  constructor(
    readonly process: Process,
    readonly file: string,
    readonly settings: Settings,
    private readonly isInFront: boolean,
  ) {
    this.children = settings.programs.map((one) => new Child(one, this));
  }

  log(line: string): void {
    const { logfile = 'supervisord.log', loglevel = '', silent } = this.settings.sections.get('supervisord')!;
    if (
      (/^(?:warn|err|crit)/i.test(loglevel) && line.startsWith('INFO')) ||
      (/^(?:err|crit)/i.test(loglevel) && line.startsWith('WARN'))
    )
      return;
    const text = `${formattedTime(this.process.sim.now, '%F %T,%3N')} ${line}\n`;
    if (this.isInFront && !isTrue(silent)) this.process.stdout(text);
    writeLog(this.process, logfile, text);
  }

  wake(): void {
    this.#isAwake = true;
    this.#resume?.();
  }

  /** Makes supervisord stop its children and exit. */
  end(): void {
    this.#isEnding = true;
    const names = this.children.filter(({ job }) => job).map(({ settings }) => settings.name);
    if (names.length > 0) this.log(`INFO waiting for ${names.join(', ')} to die`);
    this.wake();
  }

  #greet(): void {
    const { sections, remarks } = this.settings;
    const { user } = sections.get('supervisord')!;
    const isRoot = /^(?:root|0|)$/.test(this.process.user);
    if (isRoot && !user) this.log(asRoot);
    for (const line of remarks) this.log(line);
    if (isRoot && user === 'root') this.log('INFO Set uid to user 0 succeeded');
    for (const server of ['inet_http_server', 'unix_http_server'].filter((title) => sections.has(title))) {
      if (sections.has('rpcinterface:supervisor')) this.log("INFO RPC interface 'supervisor' initialized");
      if (!sections.get(server)!.username)
        this.log(`CRIT Server '${server}' running without any HTTP authentication checking`);
    }
    this.log(`INFO supervisord started with pid ${this.process.pid}`);
  }

  *run(): Generator<Wait, number, void> {
    const { sim, processes, signals } = this.process;
    signals.handler = (number) => {
      if (![2, 3, 15].includes(number) || this.#isEnding) return true;
      this.log(`WARN received SIG${signalNames[number - 1]} indicating exit request`);
      this.end();
      return true;
    };
    daemons.set(processes, this);
    this.#greet();
    const woken: Wait = (resume) => {
      // Resume in a separate event, as the exiting child may still be in the middle of its work.
      this.#resume = () => {
        this.#resume = undefined;
        sim.after(0, resume);
      };
      if (this.#isAwake) this.#resume();
      return () => {
        this.#resume = undefined;
      };
    };
    try {
      for (;;) {
        this.#isAwake = false;
        for (const child of this.children) {
          if (this.#isEnding && !child.job) child.due = undefined;
          child.step();
        }
        const last = this.children.findLast(({ job }) => job);
        if (this.#isEnding && !last) return 0;
        if (this.#isEnding) last!.stop();
        const due = Math.min(...this.children.map((child) => child.due ?? Infinity));
        yield due === Infinity ? woken : either(woken, sleep(sim, Math.max(0, due - sim.now)));
      }
    } finally {
      daemons.delete(processes);
    }
  }
}

/** Imitates `supervisord`. Without `-n` or `nodaemon` it runs in the background. */
export const supervisord: Program = (process) => {
  const file = mainFileOf(process);
  const settings = readSettings(file, process);
  const isInFront =
    process.argv.some((word) => /^(?:-nc?|--nodaemon)$/.test(word)) ||
    isTrue(settings.sections.get('supervisord')!.nodaemon);
  const run: Program = (own) => new Daemon(own, file, settings, isInFront).run();
  if (isInFront) return run(process);
  startJob(run, process, { argv: process.argv });
  return 0;
};
