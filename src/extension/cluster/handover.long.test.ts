import * as fs from 'node:fs/promises';
import * as path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import type { HeldLock } from '../../simulation/engine/listeners/lock';
import { ownsLock } from '../../simulation/engine/listeners/lock';
import { serveHandovers, takeJournal } from './handover';

let folder: string;
let journal: string;
let stop = () => {};
beforeEach(async () => {
  folder = folderWith({});
  journal = path.join(folder, 'cluster.jsonl');
});
afterEach(async () => {
  stop();
});

const never = () => {};

async function owner(inUse: boolean): Promise<HeldLock> {
  const held = (await takeJournal(journal, false, never))!;
  stop = serveHandovers(journal, { inUse: async () => inUse, giveUp: held });
  return held;
}

describe('taking over a swarm from another window', () => {
  it('a window in use keeps its swarm, and an unused window hands it over at once', async () => {
    const first = await owner(true);
    expect(await takeJournal(journal, false, never)).toBeUndefined();
    stop();
    stop = serveHandovers(journal, { inUse: async () => false, giveUp: first });
    const second = await takeJournal(journal, false, never);
    expect(second && (await ownsLock(second.fence))).toBe(true);
    await second?.();
    expect(await fs.readdir(folder)).toEqual([]);
  });

  it("a forced takeover gets the swarm from a window in use, which can't release the new lock", async () => {
    const first = await owner(true);
    const second = await takeJournal(journal, true, never);
    expect(await ownsLock(second!.fence)).toBe(true);
    await first();
    expect(await ownsLock(second!.fence)).toBe(true);
    await second!();
  });

  it('a forced takeover gets the swarm from an unresponsive window, which loses its lock', async () => {
    const first = (await takeJournal(journal, false, never))!;
    const second = await takeJournal(journal, true, never);
    expect(await ownsLock(second!.fence)).toBe(true);
    expect(await ownsLock(first.fence)).toBe(false);
    await second!();
  });
});
