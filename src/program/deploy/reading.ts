// Reads the swarm for a run, once no other run is sending one of its stacks.

import { readSavedStates } from '../../client/node/deployment-files';
import { machineName, userName } from '../../client/node/home';
import { userLogins } from '../../client/node/user-logins';
import { readBuilds } from '../../deploy/builds';
import type { Session } from '../../deploy/deploy';
import { outlastElection } from '../../deploy/election';
import { readHistory } from '../../deploy/history';
import { awaitTurn, findOpenRecord, isOutdatedPlan } from '../../deploy/recording';
import type { LoginOf } from '../../deploy/release';
import { taggedImage } from '../../stack/deploy/image';
import { readClusterForTrial } from '../../trials/connections/manager/read';
import type { Run } from './run';
import { clock, tell } from './run';

export async function readSwarm({ client }: Run, stacks: readonly string[]) {
  const awaited = new Set<string | undefined>();
  for (;;) {
    const cluster = await outlastElection(clock, () => readClusterForTrial(client, stacks));
    const open = stacks
      .flatMap((stack) => findOpenRecord(cluster, stack, clock) ?? [])
      .find(({ ID }) => !awaited.has(ID));
    if (open) {
      tell(`Another run is sending ${open.Spec.Name}. Waiting for it.`);
      awaited.add(open.ID);
      await awaitTurn(client, open, clock);
      continue;
    }

    const info = await client.system.info();
    const histories = await Promise.all(
      stacks.map(async (stack) => readHistory(cluster, stack, await readSavedStates(info, stack))),
    );
    const builds = await readBuilds(
      client,
      histories.flatMap(({ state }) => state),
    );
    const session: Session = { client, clock, builds, sender: describeSender() };
    return { cluster, histories, builds, session };
  }
}

/** A pipeline's own user says little, so the person who has started it comes first. */
function describeSender(): string {
  const { GITHUB_ACTOR, GITLAB_USER_LOGIN } = process.env;
  return `${GITHUB_ACTOR || GITLAB_USER_LOGIN || userName()}@${machineName()}`;
}

/** Returns the user's login for each of these images. Throws if one can't be read. */
export async function readLogins(images: readonly string[]): Promise<LoginOf> {
  const lookUp = userLogins();
  const logins = new Map<string, string | undefined>();
  for (const image of images) logins.set(taggedImage(image), (await lookUp(image))?.auth);
  return (image) => logins.get(taggedImage(image));
}

/** Runs that start together may each lose to the others. */
const maxLostRaces = 5;

/** Repeats `attempt` while the swarm shows that its plan is outdated. It gets the secrets that have turned out to differ. */
export async function withFreshPlans(attempt: (refusedSecrets: ReadonlySet<string>) => Promise<number>) {
  const refused = new Set<string>();
  for (let lost = 0; ;) {
    try {
      return await attempt(refused);
    } catch (error) {
      if (!isOutdatedPlan(error)) throw error;

      const { changedSecret, message } = error;
      if (changedSecret !== undefined && !refused.has(changedSecret)) refused.add(changedSecret);
      else if (++lost > maxLostRaces) throw error;
      tell(`Planning again, because ${message}.`);
    }
  }
}
