// Lets the waits for several stacks share one reading of the swarm, whose cost grows with the number of all stacks.
import { isEqual } from 'es-toolkit/predicate';
import type { EngineClient } from '../../client/engine-client';
import type { Observation } from '../../diagnosis';
import { byID, tasksByService } from '../../observation/observation';
import type { ExaminedSwarm } from '../../rules/in-swarm';
import { readForReport } from './read-for-report';

/** The milliseconds for which a reading serves further stacks. */
const maxAge = 5_000;

export class SharedReading {
  #last: { readonly swarm: ExaminedSwarm; readonly readAt: number } | undefined;

  constructor(private readonly clock: { now(): number }) {}

  /** Call this after a write that has changed something. */
  forget(): void {
    this.#last = undefined;
  }

  /** `polled` is the latest poll of one stack. The swarm is read again unless that stack's tasks are still the same. */
  async read(client: EngineClient, polled: Observation): Promise<ExaminedSwarm> {
    const last = this.#last;
    if (last && this.clock.now() - last.readAt < maxAge && hasSameTasks(last.swarm, polled)) {
      // A deployment that changes nothing still ends a paused update, and replaces the previous spec.
      const services = last.swarm.services?.map((service) => byID(polled.services, service.ID) ?? service);
      return { ...last.swarm, services, now: polled.now };
    }

    const swarm = await readForReport(client);
    this.#last = { swarm, readAt: this.clock.now() };
    return swarm;
  }
}

function hasSameTasks(earlier: Observation, polled: Observation): boolean {
  const versionsIn = (swarm: Observation, service: string) =>
    new Map(
      tasksByService(swarm)
        .get(service)
        ?.map(({ ID, Version }) => [ID, Version.Index]),
    );

  return (polled.services ?? []).every(
    ({ ID }) => byID(earlier.services, ID) && isEqual(versionsIn(earlier, ID), versionsIn(polled, ID)),
  );
}
