import type { EngineClient } from '../../../client/engine-client';
import { parseTimestamp } from '../../../simulation/runtime';
import { followVersions } from '../../../trials/run/prepared/follow-versions';
import { t } from '../../../views/model/l10n';
import type { Experiment, ExperimentTarget } from './experiment';
import { chooseTarget, takeSnapshot } from './experiment';

export interface Outcome {
  readonly text: string;
  readonly state: 'waits' | 'seen' | 'missed';
  /** The time at which the expectation was met or missed, in virtual milliseconds after the fault. */
  readonly at?: number;
  readonly within: number;
}

/** A running experiment: its injected faults, and the results of its expectations so far. */
export class ExperimentRun {
  readonly #client: EngineClient;
  readonly #experiment: Experiment;
  readonly #target: ExperimentTarget;
  readonly #outcomes: Outcome[];
  readonly #began: number;
  readonly #faults: string[] = [];
  #updated = false;

  private constructor(client: EngineClient, experiment: Experiment, target: ExperimentTarget, began: number) {
    this.#client = client;
    this.#experiment = experiment;
    this.#target = target;
    this.#began = began;
    this.#outcomes = experiment.expects.map(({ text, within }) => ({ text, within, state: 'waits' }));
  }

  /** Injects the experiment's faults. Throws if the experiment can't run on this cluster. */
  static async start(client: EngineClient, experiment: Experiment): Promise<ExperimentRun> {
    const snapshot = await takeSnapshot(client);
    const missing = experiment.missing?.(snapshot);
    if (missing !== undefined) throw new Error(missing);
    const target = chooseTarget(snapshot, experiment.about);
    if (!target)
      throw new Error(t('This experiment needs a service with tasks on a worker. Create one with three replicas.'));
    const run = new ExperimentRun(client, experiment, target, await timeOf(client));
    try {
      await run.#break();
    } catch (error) {
      await run.heal();
      throw error;
    }
    return run;
  }

  get outcomes(): readonly Outcome[] {
    return this.#outcomes;
  }

  get decided(): boolean {
    return this.#outcomes.every(({ state }) => state !== 'waits');
  }

  get about(): { readonly node: string; readonly service: string } {
    return { node: this.#target.node, service: this.#target.service.Spec.Name };
  }

  /** Checks the undecided expectations against the cluster's current state. */
  async check(): Promise<void> {
    const now = await takeSnapshot(this.#client).catch(() => undefined);
    const at = (await timeOf(this.#client)) - this.#began;
    for (const [index, { within, lasting, holds }] of this.#experiment.expects.entries()) {
      const before = this.#outcomes[index]!;
      if (before.state !== 'waits') continue;
      // Without a snapshot, as during a leader election, the expectation stays undecided until its deadline.
      const held = now ? await holds(now, this.#target, this.#client) : lasting === true;
      const over = at >= within;
      if (lasting ? !held : !held && over) this.#outcomes[index] = { ...before, state: 'missed', at };
      else if (held && (!lasting || over)) this.#outcomes[index] = { ...before, state: 'seen', at };
    }
  }

  /** Removes the injected faults and rolls back the update. */
  async heal(): Promise<void> {
    // Ignore errors: a crash fault can't be removed, because the swarm has replaced the task.
    for (const id of this.#faults.splice(0)) await this.#client.lab.removeFault(id).catch(() => {});
    if (!this.#updated) return;
    this.#updated = false;
    const { services } = followVersions(this.#client);
    const { ID, Version, Spec, UpdateStatus } = await services.inspect(this.#target.service.ID);
    if (UpdateStatus?.State.startsWith('rollback')) return;
    await services.update(ID, Version.Index, Spec, { rollback: 'previous' });
  }

  async #break(): Promise<void> {
    const { faults, image } = this.#experiment.breaks(this.#target);
    for (const fault of faults) this.#faults.push((await this.#client.lab.addFault(fault)).id);
    if (image === undefined) return;
    const { services } = followVersions(this.#client);
    const { ID, Version, Spec } = await services.inspect(this.#target.service.ID);
    const { TaskTemplate } = Spec;
    const ContainerSpec = { ...TaskTemplate.ContainerSpec, Image: image };
    await services.update(ID, Version.Index, {
      ...Spec,
      TaskTemplate: { ...TaskTemplate, ContainerSpec },
    });
    this.#updated = true;
  }
}

const timeOf = async (client: EngineClient): Promise<number> => parseTimestamp((await client.lab.clock()).now) / 1_000;
