import type { HttpOutcome, Process, Program } from '../../../simulation/unix';
import type { Run } from '../../../simulation/unix/run-command';
import { finish } from '../../../simulation/unix/run-command';
import type { HostClock } from '../../../terminal/host-process';
import { waitFor } from '../../../terminal/shell/wait-for';

/** Matches commands that return before the server that they start can answer. */
const beginning = /^docker(?:-compose)? (?:.* )?(?:run|start|restart|up|create|deploy|update)(?: |$)/;
/** Matches a detached service update. Requests after one don't wait, because the script is looking for an outage. */
const detached = /^docker service update (?!.*--publish-add)(?:.* )?(?:-q?dq?|--detach(?:=true)?) /;
/**
 * Matches commands that stop a server. If the server has already answered, the script is testing an outage. Otherwise
 * it is only removing an old container.
 */
const ending = /^docker(?:-compose)? (?:container |compose |service )?(?:kill(?!.*(?:HUP|USR))|pause|rm|stop) /;
/** A command that runs within this many milliseconds of a start counts as typed right after it. */
const typing = 1_000;
/** The longest time that a reader waits for a started server, in milliseconds. */
const longest = 30_000;
const between = 200;

/**
 * Returns true if the process was already in the background before a change at `time` (in milliseconds). Such a process
 * is there to observe the change, so it doesn't wait.
 */
export const wasInBackgroundBefore = ({ backgroundSince }: Process, time = 0): boolean =>
  backgroundSince !== undefined && backgroundSince < Math.floor(time) * 1_000;

/**
 * Imitates the pace of a tutorial's reader, who waits for a newly started server to come up before sending it a
 * request.
 */
export class Pace {
  #began = Number.NEGATIVE_INFINITY;
  #hasAnswered = false;

  /** `isCopied` is true if the commands were copied from a tutorial, whose reader always waits. */
  constructor(
    private readonly clock: HostClock,
    private readonly isCopied = false,
  ) {}

  /** Wraps a program to record the time at which it starts a server. */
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

  /** Records that servers have just been started and may need time to come up. */
  begin(): void {
    this.#began = this.clock.now();
    this.#hasAnswered = false;
  }

  /** Sends a request, and retries until a newly started server listens. A script waits at most `maxTime` seconds. */
  *answer(process: Process, ask: () => Promise<HttpOutcome>, maxTime?: number): Run<HttpOutcome> {
    const now = this.clock.now();
    const timeout = maxTime && !this.isCopied ? Math.min(longest, maxTime * 1_000 - between) : longest;
    const end = now - this.#began < typing && !wasInBackgroundBefore(process, this.#began) ? now + timeout : now;
    for (let isRepeated = false; ; isRepeated = true) {
      const outcome = yield* waitFor(ask());
      // Retry if a proxy answered from an outdated list of tasks: a tutorial's reader is slow enough for it to refresh
      // that list.
      const isEarly =
        this.isCopied && process.backgroundSince === undefined && outcome.kind === 'answer' && outcome.isOutdated;
      if (isEarly && this.clock.now() < now + longest) {
        yield* waitFor(this.clock.sleep(typing));
        continue;
      }
      // Restart the waiting period, because the next request may reach a replica that is still starting.
      if (outcome.kind === 'answer' && isRepeated) this.begin();
      this.#hasAnswered ||= outcome.kind === 'answer';
      // Also retry if the target is unreachable, as a crashed task is until the load balancer learns that it is gone.
      const isDown = outcome.kind === 'refused' || (outcome.kind === 'unreachable' && isRepeated);
      if (!isDown || this.clock.now() >= end) return outcome;
      yield* waitFor(this.clock.sleep(between));
    }
  }
}
