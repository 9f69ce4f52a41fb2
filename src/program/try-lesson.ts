import { EngineClient } from '../client/engine-client';
import { openSimulation } from '../client/simulation';
import { machineTools } from '../imitations/machine-tools';
import { hostPrograms } from '../imitations/machine-tools/shell-programs';
import { withScriptGuesses } from '../imitations/tutorials/script-guesses';
import { nodeTimers } from '../simulation/engine/listeners/host-timers';
import { millisecond } from '../simulation/runtime';
import { noInput } from '../simulation/unix';
import { FileSystem } from '../simulation/unix/files/file-system';
import { engineAt } from '../terminal/shell/engines';
import type { ShellMachine } from '../terminal/shell/machine';
import { startShell } from '../terminal/shell/shell';
import type { Lesson, LessonStep } from '../trials/exercises/lesson/lesson';
import { firstUnmetExpectation } from '../trials/exercises/lesson/lesson-progress';
import { settlingTime } from '../trials/exercises/lesson/set-up';
import type { ScenarioResult } from '../trials/exercises/scenario/report';
import { makePlanCommand } from '../views/course/plan-command';
import { FastForward } from './sh/fast-forward';

/** The time allowed for reading a lesson's step. This and the next durations are in virtual milliseconds. */
const readingTime = 20_000;
const timeout = 5 * 60_000;
const pollInterval = 500;

/** A lesson's swarm after its setup, on a clock that jumps while everybody waits. */
export interface LessonBench {
  readonly client: EngineClient;
  readonly machine: ShellMachine;
}

/**
 * Tests a lesson on its own cluster and files. Each step's goal must be unmet before its commands run, and met soon
 * after. Stops at the first failing step.
 */
export function tryLesson(lesson: Lesson, images?: string): Promise<ScenarioResult['tests']> {
  return withLessonBench(lesson, images, async (bench) => {
    const { clock } = bench.machine;
    const results: ScenarioResult['tests'][number][] = [];
    for (const step of lesson.steps) {
      await clock.sleep(readingTime);
      const began = clock.now();
      const message = await tryStep(step, bench);
      const took = clock.now() - began;
      const place = { line: step.line, column: 1 };
      results.push({ name: step.title, ...place, took, ...(message && { failure: { ...place, message, at: took } }) });
      if (message !== undefined) break;
    }
    return results;
  });
}

export async function withLessonBench<Result>(
  { cluster, setup, steps }: Lesson,
  images: string | undefined,
  work: (bench: LessonBench) => Promise<Result>,
): Promise<Result> {
  const config = { ...cluster, ...(images === undefined ? {} : { images }) };
  const simulation = await openSimulation({ config, host: nodeTimers, paused: true });
  // A counter of event-loop turns replaces real time, so that runs are reproducible.
  let turns = 0;
  const time = new FastForward(simulation, (steps.length * 3 + 2) * timeout * millisecond, () => turns);
  const running = time.run();
  const { clock } = simulation;
  const machine = (name: string) => new EngineClient(simulation.transportFor(name));
  const client = machine('swarm-1');
  const way = (): string => 'Lessons can use only their own swarm.';
  const real = () => Promise.reject(new Error(way()));
  const files = new FileSystem();
  files.makeFolder('/root');
  files.makeFolder('/tmp');
  const shell = withScriptGuesses(
    {
      files,
      clock: { ...clock, timeout, hold: (work) => time.hold(work) },
      startTime: 50,
      timers: { ...nodeTimers, now: () => (turns += 10) },
      programs: { ...hostPrograms, swarmscope: makePlanCommand(nodeTimers) },
      tools: machineTools,
      hostname: 'swarm-1',
      user: 'root',
      engine: (address, tls) => engineAt({ here: client, machine, real, way }, address, tls),
    },
    { say: () => {} },
  );
  try {
    if (setup !== undefined) {
      await runCommands(setup, shell);
      await clock.sleep(settlingTime);
    }
    return await work({ client, machine: shell });
  } finally {
    time.stop();
    await running;
    await simulation.close();
  }
}

/** Runs commands in a new shell, and stops them after the timeout. */
export async function runCommands(
  commands: string,
  machine: ShellMachine,
): Promise<{ hasEnded: boolean; said: string }> {
  const { clock } = machine;
  let said = '';
  const collect = (text: string): void => {
    said += text;
  };
  const ended = new AbortController();
  const hasEnded = await new Promise<boolean>((resolve) => {
    const shell = startShell(machine, {
      // The reader's shell is interactive, so it expands aliases.
      argv: ['bash', '-c', `shopt -s expand_aliases; ${commands}`],
      env: { HOME: '/root', USER: 'root' },
      cwd: '/root',
      stdin: noInput,
      stdout: collect,
      stderr: collect,
      ended: () => {
        ended.abort();
        resolve(true);
      },
    });
    void clock.sleep(timeout, ended.signal).then(() => {
      if (ended.signal.aborted) return;
      resolve(false);
      shell.end(143);
    });
  });
  return { hasEnded, said };
}

/** Runs a lesson's step, and returns why it failed, or undefined if it passed. */
export async function tryStep(
  { expectations, commands }: LessonStep,
  { client, machine }: LessonBench,
): Promise<string | undefined> {
  if ((await firstUnmetExpectation(client, expectations)) === undefined)
    return 'the step is already done before its commands run';

  const { clock } = machine;
  const end = clock.now() + timeout;
  const { hasEnded, said } = await runCommands(commands, machine);
  for (;;) {
    const missing = await firstUnmetExpectation(client, expectations);
    if (missing === undefined) return undefined;
    if (clock.now() >= end) {
      const last = said.trim().split('\n').at(-1);
      return `${missing}. ${hasEnded ? 'The commands ended' : "The commands didn't end"}${last ? ` with: ${last}` : ''}`;
    }
    await clock.sleep(pollInterval);
  }
}
