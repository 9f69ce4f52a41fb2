// The steps that a deployment and a rollback share before they write: wait for other runs, get consent, plan again.
import { say } from '../formats/message';
import { stops } from '../problems/judgement';
import type { CompareSecret } from '../stack/deploy/compare-secret';
import { compareSecret } from '../stack/deploy/compare-secret';
import { outlastElection, persist } from './clock';
import type { History } from './history';
import { awaitTurn, findHeldRecord, isOutdatedPlan } from './ownership';
import type { Phase, Proposal, Run } from './run';
import { readHistories } from './session';

/** Reads the stacks once no other run is sending one of them. Returns undefined if the user stops waiting. */
export async function readInTurn(run: Run, phase: Omit<Phase, 'step'>): Promise<readonly History[] | undefined> {
  const { client, clock } = run;
  const deadVersions = new Set<unknown>();

  for (;;) {
    const histories = await outlastElection(clock, () => readHistories(run, phase.stacks));
    const held = histories
      .flatMap(({ cluster, stack }) => findHeldRecord(cluster, stack, clock) ?? [])
      .find(({ Version }) => !deadVersions.has(Version?.Index));
    if (!held) return histories;

    const isCancelled = await run.progress({ ...phase, step: 'queue' }, async ({ signal, tell }) => {
      tell({ kind: 'waiting', reason: say('Another run is sending {0}. Waiting for it.', held.Spec.Name) });
      const version = await awaitTurn(client, held, clock, signal);
      if (version !== undefined) deadVersions.add(version);
      return signal.aborted;
    });
    if (isCancelled) return undefined;
  }
}

/** Returns undefined if the releases may go ahead. The gate decides first, and then the user. */
export async function findObjection({ settings, confirm }: Run, proposals: readonly Proposal[]) {
  const isHarmful = proposals.some(({ plan }) => plan?.judgements.some(stops));
  if (isHarmful && settings.consent !== 'ask-always') return 'refused';
  return settings.consent === 'given' || (await confirm({ proposals })) ? undefined : 'declined';
}

/** Runs that start together may each lose to the others. */
const maxLostRaces = 5;

/** Repeats `attempt` while the swarm shows that its plan is outdated. Returns undefined if the user wants no new plan. */
export async function withFreshPlans<Result>(run: Run, attempt: () => Promise<Result>) {
  for (let lost = 0; ;) {
    try {
      return await attempt();
    } catch (error) {
      if (!isOutdatedPlan(error) || ++lost > maxLostRaces) throw error;
      if (!(await run.confirm({ outdated: error }))) return undefined;
    }
  }
}

export const compareSecretsOn =
  ({ client, clock }: Run): CompareSecret =>
  (secret, contents) =>
    persist(clock, () => compareSecret(client, secret, contents));
