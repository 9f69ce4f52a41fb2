// Knows what a stack has to look like after our writes, and so notices when another client changes it.
import type { Service, ServiceSpec } from '../api';
import { isRolledBack } from '../observation/observation';
import type { StackState } from '../stack/releases/state';
import { isSameService, markState, specsByName, withNames } from '../stack/releases/state';
import { isSameValue } from '../trials/run/prepared/edits';
import type { SentStep } from './writes/apply';

export class ExpectedState {
  readonly #specs: Map<string, ServiceSpec>;
  readonly #names: Map<string, string>;

  /** `names` has the names of the swarm's networks and configs, by ID. */
  constructor(before: StackState, names: ReadonlyMap<string, string>) {
    this.#specs = specsByName(before);
    this.#names = new Map(names);
  }

  get mark(): string {
    return markState([...this.#specs.values()]);
  }

  add(steps: readonly SentStep[]): void {
    for (const step of steps) {
      if (step.kind !== 'services') this.#names.set(step.id, step.name);
      else if (step.action === 'remove') this.#specs.delete(step.name);
      else this.#specs.set(step.name, this.#chooseSpec(step));
    }
  }

  /** An engine may drop a setting that it doesn't know. So its own form counts, unless another client wrote after us. */
  #chooseSpec({ request, before, after, previous }: SentStep): ServiceSpec {
    const sent = this.#named(request.body);
    if (!after) return sent;

    const stored = this.#named(after);
    const wasUnchanged = before && isSameService(this.#named(before.spec), sent);
    const isLastWrite = !wasUnchanged && isSameValue(previous, before?.spec);
    return isLastWrite || isSameService(stored, sent) ? stored : sent;
  }

  #named(spec: unknown): ServiceSpec {
    return withNames(spec as ServiceSpec, this.#names);
  }

  /** Returns the names of the services that have another spec. */
  listChanged(services: readonly Service[]): string[] {
    return services
      .filter(({ Spec }) => !isSameService(this.#named(Spec), this.#specs.get(Spec.Name)))
      .map(({ Spec }) => Spec.Name);
  }

  /** Like `listChanged`, but leaves out the services that Docker has rolled back, because those are failures. */
  listOverwritten(services: readonly Service[]): string[] {
    return this.listChanged(services.filter((service) => !isRolledBack(service)));
  }

  listMissing(all: readonly Service[]): string[] {
    const present = new Set(all.map(({ Spec }) => Spec.Name));
    return [...this.#specs.keys()].filter((name) => !present.has(name));
  }
}
