import type { HttpOutcome, Process, Program } from '../../../simulation/unix';
import type { Run } from '../../../simulation/unix/run-command';
import { finish } from '../../../simulation/unix/run-command';
import type { HostClock } from '../../../terminal/host-process';
import { waitFor } from '../../../terminal/shell/wait-for';

/** Commands that come back before what they begin answers. */
const beginning = /^docker(?:-compose)? (?:.* )?(?:run|start|restart|up|create|deploy|update)(?: |$)/;
/** Behind such an update a script looks for an outage. */
const detached = /^docker service update (?!.*--publish-add)(?:.* )?(?:-q?dq?|--detach(?:=true)?) /;
/** A script also looks for one behind these commands, once a server has answered. Before that, they clear away what the new server replaces. */
const ending = /^docker(?:-compose)? (?:container |compose |service )?(?:kill(?!.*(?:HUP|USR))|pause|rm|stop) /;
/** Milliseconds after a start in which the next command is typed. */
const typing = 1_000;
/** Milliseconds that a reader waits at most for what was begun. */
const longest = 30_000;
const between = 200;

/** Whether a process ran in the background before a change, at `time` milliseconds. It is there to see that change, and doesn't wait. */
export const watches = ({ backgroundSince }: Process, time = 0): boolean =>
  backgroundSince !== undefined && backgroundSince < Math.floor(time) * 1_000;

/** The pace at which readers of a tutorial go on: they load a page when the server that they have just started is up. */
export class Pace {
  #began = Number.NEGATIVE_INFINITY;
  #hasAnswered = false;

  /** `isCopied`: the commands are those of a page, whose reader waits in any case. */
  constructor(
    private readonly clock: HostClock,
    private readonly isCopied = false,
  ) {}

  /** The same program. When it has begun something, the time is remembered. */
  noting(program: Program): Program {
    return (process) => {
      const { argv } = process;
      const line = argv[0]?.startsWith('docker') ? argv.join(' ') : '';
      const isDetached = !this.isCopied && detached.test(line);
      if (!this.isCopied && this.#hasAnswered && (isDetached || ending.test(line)))
        this.#began = Number.NEGATIVE_INFINITY;
      else if (!isDetached && beginning.test(line)) return this.#begin(program, process);
      return program(process);
    };
  }

  *#begin(program: Program, process: Process): Run {
    const status = yield* finish(program, process);
    this.begin();
    return status;
  }

  /** Servers that were started may need more time from now on. */
  begin(): void {
    this.#began = this.clock.now();
    this.#hasAnswered = false;
  }

  /** Asks a server, and again until one listens there. A script waits `maxTime` seconds at most. */
  *answer(process: Process, ask: () => Promise<HttpOutcome>, maxTime?: number): Run<HttpOutcome> {
    const now = this.clock.now();
    const timeout = maxTime && !this.isCopied ? Math.min(longest, maxTime * 1_000 - between) : longest;
    const end = now - this.#began < typing && !watches(process, this.#began) ? now + timeout : now;
    for (let isRepeated = false; ; isRepeated = true) {
      const outcome = yield* waitFor(ask());
      // A page's reader is slower than a proxy's next look at the tasks.
      const isEarly =
        this.isCopied && process.backgroundSince === undefined && outcome.kind === 'answer' && outcome.isOutdated;
      if (isEarly && this.clock.now() < now + longest) {
        yield* waitFor(this.clock.sleep(typing));
        continue;
      }
      // The next request may reach a replica that is still starting.
      if (outcome.kind === 'answer' && isRepeated) this.begin();
      this.#hasAnswered ||= outcome.kind === 'answer';
      // A task that crashes is gone before its balancer hears of that.
      const isDown = outcome.kind === 'refused' || (outcome.kind === 'unreachable' && isRepeated);
      if (!isDown || this.clock.now() >= end) return outcome;
      yield* waitFor(this.clock.sleep(between));
    }
  }
}
