import { isTerminal } from '../../../api';
import { lastingTime } from '../../../diagnosis/state';
import { formatDuration } from '../../../formats/duration';
import type { Message } from '../../../formats/message';
import type { ClusterView } from '../../../stack/checks';
import { scopedName } from '../../../stack/convert/namespace';
import type { StackFiles } from '../../../stack/deploy/read';
import type { NamedStack } from '../../../stack/project/together';
import type { Place } from '../../../stack/yaml/reader';
import type { Guess } from '../../copy/guess';
import { copySettleTimeout, settle } from '../../copy/settled';
import { sickServices } from '../../copy/sick-services';
import type { TrialCluster } from '../../copy/trial-cluster';
import { waitingTasks } from '../../copy/waiting-tasks';
import type { Copy } from '../../copy/with-copy';
import { withCopy } from '../../copy/with-copy';
import type { TrialSettings } from '../../plan/inputs';
import { applyGuesses } from '../../run/change/precedents';
import { findAssumed } from '../../run/stacks/plan-stacks';
import { expectationFailure } from './judge';
import { awaitLasting } from './lasting';
import { perform } from './perform';
import type { Expectation, ScenarioCluster, ScenarioTest, Step } from './scenario';
import { findNeedsOfAll, loadStacks } from './stacks';

export interface TestResult {
  readonly name: string;
  /** Virtual milliseconds that the test took. */
  readonly took: number;
  /** The first failure. Undefined if the test passed. */
  readonly failure?: TestFailure;
  /** The questions about the services that run only by a guess. */
  readonly notChecked?: readonly Message[];
}

interface TestFailure {
  /** The position of the failed step or expectation. */
  readonly place: Place;
  readonly message: string;
  /** Virtual milliseconds from the beginning of the test. */
  readonly at: number;
}

export interface RunOptions extends Pick<TrialSettings, 'host' | 'disk' | 'images' | 'signal'> {
  readonly files: StackFiles;
  /** A swarm to copy in place of the cluster that the scenario describes. */
  readonly swarm?: ClusterView | undefined;
}

/** The milliseconds in which services must settle when a step has no `within`. */
const defaultStepTimeout = 10 * 60_000;
/** The polling interval in milliseconds for DNS answers and HTTP responses, which change without an event. */
const pollInterval = 250;
/**
 * The longest time, in milliseconds, for which a test's last step watches its tasks stay up. It is long because no
 * later step is delayed.
 */
const lastingAtEnd = 30_000;

/** Runs one test on a new cluster, deterministically. A failing test doesn't throw. */
export async function runTest(cluster: ScenarioCluster, test: ScenarioTest, options: RunOptions): Promise<TestResult> {
  const { nodes, managers, profile, seed } = cluster;
  const { host, images, signal, disk } = options;
  const isFitted = !options.swarm && cluster.isAssumed && managers === 1;
  const described = options.swarm ?? (typeof nodes === 'number' ? {} : { nodes });
  const settings = { host, images, signal, profile, seed, cluster: isFitted ? undefined : described };

  const stacks = await loadStacks(test, options.files);
  const machines = typeof nodes === 'number' ? { nodes, managers } : {};
  const source = { ...settings, machines, stacks: isFitted ? findNeedsOfAll(stacks, disk) : undefined };

  return withCopy(source, async (copy) => {
    const result = await runSteps(copy, test, options);
    if (!result.failure) return result;

    // As in a plan, a service must not fail for what the copy has invented.
    const own = new Set(stacks.flatMap(namesOfServices));
    for (const stack of stacks) {
      const { neighbours, guesses } = await findAssumed({ ...settings, disk }, stack);
      copy.assume({ neighbours: neighbours.filter((neighbour) => !own.has(neighbour.host)), guesses });
    }
    return result;
  });
}

const namesOfServices = ({ stack, loaded }: NamedStack): string[] =>
  Object.keys(loaded.config.services).flatMap((name) => [name, scopedName(stack, name)]);

async function runSteps({ trial, guesses }: Copy, test: ScenarioTest, options: RunOptions): Promise<TestResult> {
  const began = trial.now;
  const isCalm = !options.swarm || (await settle(trial, copySettleTimeout, options.signal)) !== undefined;
  const run = new TestRun(trial, test.always, options, isCalm ? new Set() : await foreignTrouble(trial, test), guesses);

  let failure: TestFailure | undefined;
  for (const step of test.steps) failure ??= await run.step(step, step === test.steps.at(-1));
  failure ??= run.neverTrue;

  const notChecked = guesses.flatMap(({ doubt }) => (doubt ? [doubt.message] : []));
  return {
    name: test.name,
    took: trial.now - began,
    ...(failure && { failure: { ...failure, at: failure.at - began } }),
    ...(notChecked.length > 0 && { notChecked }),
  };
}

/** Returns the copied swarm's sick services that the test doesn't deploy. */
async function foreignTrouble(trial: TrialCluster, { steps }: ScenarioTest): Promise<ReadonlySet<string>> {
  const stacks = steps.flatMap(({ action }) => (action.do === 'deploy' ? [scopedName(action.stack, '')] : []));
  const isForeign = (service: string) => !stacks.some((start) => service.startsWith(start));
  return new Set([...(await sickServices(trial)).keys()].filter(isForeign));
}

/** An expectation that must keep holding once it has been true. */
interface Guard {
  readonly expectation: Expectation;
  isArmed: boolean;
  /** The message of the expectation's last check. */
  last?: string;
}

class TestRun {
  readonly #guards: readonly Guard[];
  #broken: TestFailure | undefined;

  constructor(
    private readonly trial: TrialCluster,
    always: readonly Expectation[],
    private readonly options: RunOptions,
    /** The services that steps don't wait for. */
    private readonly ignored: ReadonlySet<string>,
    private readonly guesses: readonly Guess[],
  ) {
    this.#guards = always.map((expectation) => ({ expectation, isArmed: false }));
  }

  async step(step: Step, isLast: boolean): Promise<TestFailure | undefined> {
    const failure = await this.#do(step, isLast).catch((error: Error) => this.#failure(step.place, error.message));
    return this.#broken ?? failure;
  }

  /** The failure for the first `always` expectation that never held. */
  get neverTrue(): TestFailure | undefined {
    const guard = this.#guards.find(({ isArmed }) => !isArmed);
    return guard && this.#failure(guard.expectation.place, `this was never true: ${guard.last ?? 'no time passed'}`);
  }

  async #do({ action, place, within, during }: Step, isLast: boolean): Promise<TestFailure | undefined> {
    switch (action.do) {
      case 'wait':
        await this.#pass(action.milliseconds);
        return undefined;
      case 'expect':
        return this.#expect(action.expectations, within ?? 0, during ?? 0, isLast);
      default:
        await perform(this.trial, action, this.options.files);
        applyGuesses(this.trial, this.guesses);
        if ('detach' in action && !action.detach) return this.#rest(place, within ?? defaultStepTimeout);
        if (action.do !== 'availability' || action.availability !== 'drain') return undefined;
        if (await this.#pass(within ?? defaultStepTimeout, () => areEmpty(this.trial, action.nodes))) return undefined;
        return this.#failure(
          place,
          `tasks still run on ${action.nodes.join(', ')} after ${durationText(within ?? defaultStepTimeout)}`,
        );
    }
  }

  /** Waits until all services have settled. */
  async #rest(place: Place, limit: number): Promise<TestFailure | undefined> {
    const { trial } = this;
    const isOver = () => this.#broken !== undefined || (this.options.signal?.aborted ?? false);
    const stop = {
      get aborted() {
        return isOver();
      },
    };
    const counts = (service: string) => !this.ignored.has(service);
    if (
      (await settle(trial, limit, stop, counts, (time, enough) => this.#pass(time, enough))) !== undefined ||
      isOver()
    )
      return undefined;
    const [first, ...more] = await waitingTasks(this.trial, counts);
    const sick = first ? undefined : [...(await sickServices(trial))].find(([service]) => counts(service));
    const why = first
      ? `: ${first.service}.${first.slot} is ${first.state}, ${first.message}`
      : sick
        ? `: ${sick.join(': ')}`
        : '';
    const rest = more.length > 0 ? ` (and ${more.length} more)` : '';
    return this.#failure(place, `not at rest after ${durationText(limit)}${why}${rest}`);
  }

  async #expect(
    expectations: readonly Expectation[],
    within: number,
    during: number,
    isLast: boolean,
  ): Promise<TestFailure | undefined> {
    let wrong: { readonly place: Place; readonly message: string } | undefined;
    const allHold = async () => {
      wrong = undefined;
      for (const expectation of expectations) {
        const message = await expectationFailure(this.trial, expectation);
        if (message === undefined) continue;
        wrong = { place: expectation.place, message };
        return false;
      }
      return true;
    };
    const end = this.trial.now + within;
    const late = within > 0 ? `after ${durationText(within)}, ` : '';
    for (;;) {
      if (!(await allHold()) && !(within > 0 && (await this.#pass(Math.max(0, end - this.trial.now), allHold))))
        return this.#failure(wrong!.place, `${late}${wrong!.message}`);
      const age = isLast ? Math.max(lastingTime, Math.min(within, lastingAtEnd)) : lastingTime;
      const ended =
        within > 0 && (await awaitLasting(this.trial, expectations, age, (time, enough) => this.#pass(time, enough)));
      if (!ended) break;
      if (this.trial.now >= end)
        return this.#failure(ended.place, `${late}the tasks of ${ended.service} still don't last`);
    }
    const isBroken = during > 0 && (await this.#pass(during, async () => !(await allHold())));
    return isBroken && wrong ? this.#failure(wrong.place, wrong.message) : undefined;
  }

  /** Advances the clock while checking the `always` expectations. Stops early when one fails. */
  #pass(milliseconds: number, enough: () => Promise<boolean> | boolean = () => false): Promise<boolean> {
    return this.trial.pass(
      milliseconds,
      async () => this.options.signal?.aborted || (await this.#isBroken()) || (await enough()),
      pollInterval,
    );
  }

  async #isBroken(): Promise<boolean> {
    for (const guard of this.#guards) {
      const message = await expectationFailure(this.trial, guard.expectation);
      guard.last = message;
      if (message === undefined) guard.isArmed = true;
      else if (guard.isArmed) {
        this.#broken ??= this.#failure(guard.expectation.place, message);
        return true;
      }
    }
    return false;
  }

  #failure(place: Place, message: string): TestFailure {
    return { place, message, at: this.trial.now };
  }
}

async function areEmpty({ client }: TrialCluster, nodes: readonly string[]): Promise<boolean> {
  const tasks = await client.tasks.list({ node: [...nodes] });
  return tasks.every(({ Status }) => isTerminal(Status.State));
}

const durationText = (milliseconds: number) => formatDuration(Math.round(milliseconds) * 1e6);
