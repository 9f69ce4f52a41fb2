// Reads the states that release 0.8.0 saved on the deploying machine, so that they can become releases in the swarm.
import * as z from 'zod/mini';
import type { ServiceSpec } from '../api';
import { attempt } from '../api/errors';
import type { ClusterView } from '../stack/checks';
import { namesByID } from '../stack/compare/compare-stack';
import type { ReleaseResult } from '../stack/releases/facts';
import { factsOfResults } from '../stack/releases/facts';
import type { ReleaseRecord } from '../stack/releases/record';
import { serviceSpec } from '../stack/releases/record';
import type { StackState } from '../stack/releases/state';
import { isSameState, readState, specsByName, withNames } from '../stack/releases/state';

export interface SavedStates {
  readonly path: string;
  readonly text: string;
  remove(): Promise<void>;
}

/** A stack before a deployment, and what that deployment has done to it. */
const savedState = z.object({
  time: z.string(),
  status: z.enum(['sending', 'sent', 'succeeded', 'failed', 'restoring', 'restored']),
  running: z.array(serviceSpec),
  networks: z.record(z.string(), z.string()),
  /** `after` is null for a removal, and absent if the write's result is unknown. */
  written: z.array(z.object({ name: z.string(), after: z.nullish(serviceSpec) })),
  created: z.array(z.object({ kind: z.enum(['networks', 'secrets', 'configs']), name: z.string() })),
  sendsLogins: z.boolean(),
});
type SavedState = z.output<typeof savedState>;

const savedFile = z.object({ version: z.literal(1), states: z.array(savedState) });

const results: Readonly<Record<SavedState['status'], ReleaseResult>> = {
  sending: 'unfinished',
  sent: 'sent',
  succeeded: 'succeeded',
  failed: 'failed',
  restoring: 'unfinished',
  restored: 'failed',
};

/** Returns a release for each deployment that wasn't taken back, and for each other state before one. */
export function recordsOfSavedStates(
  { path, text }: SavedStates,
  cluster: ClusterView,
  stack: string,
): ReleaseRecord[] {
  const { data } = savedFile.safeParse(attempt(() => JSON.parse(text)));
  if (!data) throw new Error(`${path} is damaged. Move it away to go on without the saved states of ${stack}`);

  const states = data.states.filter(({ status }) => status !== 'restored');
  const names = new Map([...namesByID(cluster), ...states.flatMap(({ networks }) => Object.entries(networks))]);
  const named = (specs: readonly ServiceSpec[]) => specs.map((spec) => withNames(spec, names));

  const records: ReleaseRecord[] = [];
  function add(
    { time, sendsLogins }: SavedState,
    services: StackState,
    result: ReleaseResult,
    made: SavedState['created'],
  ) {
    const number = records.length + 1;
    const created = [...(records.at(-1)?.created ?? []), ...made.map((object) => ({ ...object, release: number }))];
    const unknown = { defaulted: [], earlierBuilds: {} };
    const facts = factsOfResults[result];
    records.push({ stack, number, time, services: [...services], sendsLogins, created, ...unknown, ...facts });
  }

  for (const [at, state] of states.entries()) {
    const before = named(state.running);
    if (!isSameState(before, records.at(-1)?.services ?? [])) add(state, before, 'found', []);

    const next = states[at + 1];
    const later = specsByName(next ? named(next.running) : readState(cluster, stack));
    const after = specsByName(before);
    for (const { name, after: written = later.get(name) } of state.written) {
      if (written) after.set(name, withNames(written, names));
      else after.delete(name);
    }
    add(state, [...after.values()], results[state.status], state.created);
  }
  return records;
}
