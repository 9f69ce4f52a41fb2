// What a run knows about the machine that it works from, unless the command or the editor knows better.
import { readSavedStates } from '../client/node/deployment-files';
import { readCommit } from '../client/node/git/commit';
import { machineName, userName } from '../client/node/home';
import { userLogins } from '../client/node/user-logins';
import { taggedImage } from '../stack/deploy/image';
import { readCluster } from '../stack/snapshot/read-swarm';
import { systemClock } from './clock';
import type { History } from './history';
import { unpackHistory } from './history';
import type { LoginOf } from './release';
import type { Ports, Session } from './run';
import { isSiteUp } from './sites';

/** The command or the editor. Each plans and waits in its own thread, and with its own progress. */
export type Surface = Ports & Pick<Session, 'client' | 'planRollback' | 'wait'> & Partial<Session>;

/** A pipeline's own user says little, so the person who has started it comes first. */
function describeSender(): string {
  const { GITHUB_ACTOR, GITLAB_USER_LOGIN } = globalThis.process?.env ?? {};
  return `${GITHUB_ACTOR || GITLAB_USER_LOGIN || userName()}@${machineName()}`;
}

export const openSession = (surface: Surface): Session & Ports => ({
  clock: systemClock,
  sender: describeSender(),
  readCommit: (folder, running) => readCommit(folder, folder, running),
  readLogins,
  isSiteUp,
  ...surface,
});

/** Returns the user's login for each of these images. Throws if one can't be read. */
export async function readLogins(images: readonly string[]): Promise<LoginOf> {
  const lookUp = userLogins();
  const logins = new Map<string, string | undefined>();
  for (const image of images) logins.set(taggedImage(image), (await lookUp(image))?.auth);
  return (image) => logins.get(taggedImage(image));
}

/** Reads the swarm once, for all of these stacks. Throws if a record or the saved states can't be read. */
export async function readHistories(
  reader: Pick<Session, 'client' | 'readSwarm' | 'readSaved' | 'unpack'>,
  stacks: readonly string[],
): Promise<History[]> {
  const { client, readSwarm = readCluster, readSaved = readSavedStates, unpack = unpackHistory } = reader;
  const [cluster, info] = await Promise.all([readSwarm(client, stacks), client.system.info()]);

  const histories: History[] = [];
  for (const stack of stacks) {
    const saved = await readSaved(info, stack);
    const { history, movesSaved } = await unpack(cluster, stack, saved);
    histories.push({ ...history, cluster, saved: movesSaved ? saved : undefined });
  }
  return histories;
}
