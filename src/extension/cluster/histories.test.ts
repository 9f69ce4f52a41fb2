import * as fs from 'node:fs/promises';
import * as path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { openSimulation } from '../../../test/testing/simulation';
import type { EngineClient } from '../../client/engine-client';
import { BranchFiles } from '../../simulation/engine/listeners/branch-files';
import { FileSink } from '../../simulation/engine/listeners/file-sink';
import { undoLastChange } from '../../simulation/engine/listeners/histories';
import { readJournalFile } from '../../simulation/engine/listeners/journal-file';

let file: string;
beforeEach(async () => {
  file = path.join(folderWith({}), 'cluster.jsonl');
});

/** Opens the file's cluster and runs `act`. Returns the cluster's config names and time afterwards. */
async function visit(act: (client: EngineClient) => Promise<unknown> = async () => {}) {
  const journal = await readJournalFile(file);
  const simulation = await openSimulation({
    paused: true,
    sink: new FileSink(file),
    ...(journal && { journal }),
  });
  const { client } = simulation;
  await act(client);
  const names = (await client.configs.list()).map(({ Spec }) => Spec.Name);
  const { now } = await client.lab.clock();
  await simulation.close();
  return { names: names.sort(), now };
}
const config = (Name: string) => ({ Name, Labels: {}, Data: 'eA==' });

it('undoing the last change restores the earlier state, and keeps the full journal as a branch', async () => {
  const before = await visit(async (client) => {
    await client.configs.create(config('first'));
    await client.lab.step({ milliseconds: 5_000 });
  });
  await visit(async (client) => {
    await client.configs.create(config('last'));
    await client.lab.step({ milliseconds: 60_000 });
  });
  const whole = await readJournalFile(file);
  await undoLastChange(file);
  expect(await visit()).toEqual(before);
  const [kept] = await new BranchFiles(file).list();
  expect(await new BranchFiles(file).read(kept!.id)).toEqual(whole);
});

it("after a crash, an unanswered request is undone only if it is the journal's last change", async () => {
  await visit((client) => client.configs.create(config('first')));
  await undoLastChange(file, ['POST /services/create']);
  expect((await visit()).names).toEqual(['first']);
  await undoLastChange(file, ['POST /containers/c1/wait', 'POST /configs/create']);
  expect((await visit()).names).toEqual([]);
});

it("undo doesn't modify a journal that is damaged or has no changes", async () => {
  await visit();
  for (const more of ['', 'garbage\n']) {
    await fs.appendFile(file, more);
    const text = await fs.readFile(file, 'utf8');
    await undoLastChange(file);
    expect(await fs.readFile(file, 'utf8')).toBe(text);
  }
});
