// Tries guesses within a running trial: it creates the failed services anew, and leaves the others alone.
import type { Service, ServiceSpec } from '../../../api';
import { isTerminal } from '../../../api';
import { isJob } from '../../../observation/observation';
import type { Rollout } from '../../../observation/rollout';
import { provenSettings } from '../../../stack/change/changed-service';
import { shortName } from '../../../stack/convert/namespace';
import { missedNeighbours } from '../../complete/fitting/neighbours';
import { isFileProxy } from '../../connections/roles';
import type { Guess } from '../../copy/guess';
import { RolloutRecorder } from '../../copy/rollout';
import type { TrialCluster } from '../../copy/trial-cluster';
import { waitingTasks } from '../../copy/waiting-tasks';
import type { ChangeContext } from '../../plan/context';
import { findNewGuess } from '../../plan/guesses';
import { outcomeOf } from '../../plan/outcome';
import { findPeers } from './peers';
import { addPrecedents } from './precedents';

/** A stack whose services are all new. */
export interface NewStack {
  readonly sent: ReadonlyMap<string, ServiceSpec> | undefined;
  readonly context: ChangeContext;
}

export class Retries {
  readonly #guesses: Guess[] = [];
  /** The recordings that began when a service was created anew, by its name. */
  readonly #recorders = new Map<string, RolloutRecorder>();
  readonly #stacks: ReadonlyMap<string, NewStack>;

  constructor(
    private readonly trial: TrialCluster,
    private readonly recorder: RolloutRecorder,
    stacks: readonly NewStack[],
  ) {
    this.#stacks = new Map(stacks.flatMap((stack) => [...(stack.sent?.keys() ?? [])].map((name) => [name, stack])));
  }

  /** The rollout of each service's last attempt, with the times since that attempt began. */
  get rollouts(): Rollout[] {
    const recorders = [...new Set([this.recorder, ...this.#recorders.values()])];
    return recorders
      .flatMap((own) => own.rollouts.filter(({ service }) => own === (this.#recorders.get(service) ?? this.recorder)))
      .sort((a, b) => (a.service < b.service ? -1 : 1));
  }

  addGuessesTo(context: ChangeContext): ChangeContext {
    return { ...context, guesses: [...(context.guesses ?? []), ...this.#guesses] };
  }

  /** Retries those of the named services whose failures rest on a guess. Returns false if there are none. */
  async retry(names: ReadonlySet<string>): Promise<boolean> {
    const guesses = this.#stacks.size > 0 ? await this.#findGuesses(names) : [];
    if (guesses.length === 0) return false;
    this.#guesses.push(...guesses);

    const isGuessed = ({ Spec }: Service) => guesses.some(({ service }) => service === Spec.Name);
    const services = this.trial.all('service').filter(({ Spec }) => this.#stacks.has(Spec.Name));
    const guessed = services.filter(isGuessed);
    // A proxy keeps the addresses that it found at its start.
    const isAffected = (service: Service) =>
      (isFileProxy(service) || this.#hasFailed(service)) && findPeers(this.trial, service, guessed).length > 0;

    await this.#recreate(services.filter((service) => isGuessed(service) || isAffected(service)));
    return true;
  }

  async #findGuesses(names: ReadonlySet<string>): Promise<Guess[]> {
    const { trial } = this;
    const isNamed = (name: string) => names.has(name);
    const pending = await waitingTasks(trial, isNamed);
    if (pending.length === 0) return [];
    const { failures } = await outcomeOf(trial, isNamed, this.rollouts, pending, new Set());

    return failures.flatMap(({ service: name, end }) => {
      const { context = {}, sent } = this.#stacks.get(name) ?? {};
      const { loaded, stack = '' } = context;
      const wanted = sent?.get(name);
      // A host that an unknown stack may provide has to be there from the start.
      if (!end || !wanted || !loaded || missedNeighbours(pending, loaded.config, stack).length > 0) return [];

      const image = loaded.config.services[shortName(stack, name)]?.image ?? '';
      return (
        findNewGuess(trial, { name, image, wanted }, end, this.addGuessesTo(context), provenSettings(undefined)) ?? []
      );
    });
  }

  #hasFailed(service: Service): boolean {
    const states = this.trial.tasksOf(service.ID).map(({ Status }) => Status.State);
    return states.some((state) => isTerminal(state) && !(state === 'complete' && isJob(service)));
  }

  async #recreate(services: readonly Service[]): Promise<void> {
    const { trial } = this;
    const ids = new Set(services.map(({ ID }) => ID));
    const specs = [];
    for (const id of ids) {
      specs.push((await trial.client.services.inspect(id)).Spec);
      await trial.client.services.remove(id);
    }

    // The old tasks must free their ports and locks, and needn't use their grace period for that.
    await trial.pass(removalTime, () => {
      for (const id of ids) for (const container of trial.containersOf(id)) container.running?.end(killed);
      return [...ids].every((id) => trial.tasksOf(id).length === 0);
    });

    const recorder = new RolloutRecorder(trial);
    for (const spec of specs) {
      const { context = {}, sent } = this.#stacks.get(spec.Name) ?? {};
      await trial.client.services.create(spec);
      addPrecedents(trial, this.addGuessesTo(context), spec.Name, sent?.get(spec.Name));
      this.#recorders.set(spec.Name, recorder);
    }
  }
}

/** The longest wait for a removed service's tasks to go, in simulated milliseconds. */
const removalTime = 5_000;
/** The exit code after SIGKILL. */
const killed = 137;
