import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs/promises';
import type { Held } from '../../engine/listeners/lock';
import { lock } from '../../engine/listeners/lock';

/** Poll intervals in wall-clock milliseconds: the owner's for handover requests, and the requester's for the reply. */
const HEED = 1_000;
const LOOK = 100;
/** The time that an owner has to reply. An owner that stays silent is closing or hung. */
const PATIENCE = 7_000;

interface Wish {
  readonly token: string;
  /** True if the user demands the journal even while its owner is in use. */
  readonly force: boolean;
}

const files = (journal: string) => ({
  lock: `${journal}.lock`,
  wanted: `${journal}.wanted`,
  used: `${journal}.used`,
});

/**
 * Locks a journal for this window, or returns undefined if its owner is in use. An unused owner hands it over on
 * request. With `force` any owner does, and a silent owner loses the lock, so that its later writes don't count.
 */
export async function take(journal: string, force: boolean, lost: () => void): Promise<Held | undefined> {
  const { lock: place, wanted, used } = files(journal);
  const free = await lock(place, 0, lost);
  if (free) return free;
  const wish: Wish = { token: randomUUID(), force };
  await fs.writeFile(wanted, JSON.stringify(wish));
  try {
    for (const end = Date.now() + PATIENCE; Date.now() < end; ) {
      const held = await lock(place, 0, lost);
      if (held) return held;
      if ((await fs.readFile(used, 'utf8').catch(() => '')) === wish.token) return undefined;
      await new Promise((done) => setTimeout(done, LOOK));
    }
    if (!force) return undefined;
    await fs.rm(place, { force: true });
    return await lock(place, PATIENCE, lost);
  } finally {
    await Promise.all([wanted, used].map((file) => fs.rm(file, { force: true })));
  }
}

export interface Owner {
  inUse(): Promise<boolean>;
  /** Flushes the journal and releases its lock for another window. */
  giveUp(): Promise<void>;
}

/** Answers other windows' requests for this window's journal. Returns a function that stops it. */
export function heed(journal: string, owner: Owner): () => void {
  const { wanted, used } = files(journal);
  let ended = false;
  let heard = '';
  const look = async (): Promise<void> => {
    const wish = readWish(await fs.readFile(wanted, 'utf8').catch(() => ''));
    if (!wish || wish.token === heard || ended) return;
    heard = wish.token;
    if (!wish.force && (await owner.inUse())) await fs.writeFile(used, wish.token);
    else if (!ended) {
      ended = true;
      await owner.giveUp();
    }
  };
  void (async () => {
    while (!ended) {
      await look().catch(() => {});
      await new Promise<void>((done) => {
        setTimeout(done, HEED).unref();
      });
    }
  })();
  return () => {
    ended = true;
  };
}

function readWish(text: string): Wish | undefined {
  try {
    const { token, force } = JSON.parse(text);
    return typeof token === 'string' ? { token, force: force === true } : undefined;
  } catch {
    return undefined;
  }
}
