// Lets a wait go on beside the services whose faults the user knows.
import type { Service } from '../../api';
import type { Observation, SwarmProblem } from '../../diagnosis';
import type { Verdict } from '../../diagnosis/wait';
import type { EarlierState } from '../../diagnosis/wait-scope';
import { failedBefore, findEarlierFaults, findFaultsSeenBefore } from '../../diagnosis/wait-scope';
import { say } from '../../formats/message';
import { toLasting } from '../../rules/updates/wait-timeout';

/** Asks the judge whether a problem would pass, so that the wait may leave out its service. */
export type Excuse = (problem: SwarmProblem) => Promise<boolean>;

export class KnownFaults {
  #earlier: ReadonlyMap<string, EarlierState> | undefined;
  readonly #excused = new Map<string, SwarmProblem>();

  constructor(
    private readonly excuses?: Excuse,
    private readonly before?: Observation,
  ) {}

  /** The faults of the services that the wait leaves out. */
  get problems(): SwarmProblem[] {
    return [...this.#excused.values()];
  }

  readonly isAwaited = ({ ID }: Service): boolean => !this.#excused.has(ID);

  /** Takes in a poll's verdict. Returns true if the wait now leaves out a further service. */
  async update({ services, failures }: Verdict, swarm: Observation): Promise<boolean> {
    // The swarm soon deletes the tasks from before the deployment.
    this.#earlier ??= this.before ? findFaultsSeenBefore(this.before, swarm) : findEarlierFaults(swarm);

    const before = this.#excused.size;
    for (const { service, state, pause } of services) {
      const sickness = state.kind === 'sick' ? (pause ?? state.problems[0]) : undefined;
      const fault = failures.find((failure) => failure.service === service)?.problem ?? sickness;
      if (fault && (await this.excuses?.(this.explain(toLasting(fault))))) this.#excused.set(service.ID, fault);
    }
    return this.#excused.size > before;
  }

  /** Adds to a problem that its service is unchanged, and was failing before. */
  readonly explain = (problem: SwarmProblem): SwarmProblem => {
    const { code, endsWait, subject, evidence } = problem;
    const earlier = this.#earlier?.get(subject.id);
    if (!earlier) return problem;

    const history =
      earlier === 'failing'
        ? failedBefore(subject.name)
        : say(
            '{0} is unchanged, and may have been failing before this deployment. Its older tasks are gone.',
            subject.name,
          );
    const advice = endsWait ? [say('To deploy beside this fault, add --accept {0}:{1}.', code, subject.name)] : [];
    return { ...problem, wasFailing: earlier === 'failing', evidence: [...evidence, history, ...advice] };
  };
}
