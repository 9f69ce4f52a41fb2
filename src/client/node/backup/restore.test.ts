import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Files } from '../../../unix/files';
import { MemoryOverlay } from '../../memory-overlay';
import { disk } from '../disk';
import { Backup } from './backup';
import { fileOfRun, keptBytes, keptDays, listRuns, runsFolder } from './journal';
import { restoreRun } from './restore';

let top = '';
const at = (name = '') => path.join(top, 'work', name);
const runs = () => listRuns((folder) => folder === at());

function fill(): void {
  fs.rmSync(at(), { recursive: true, force: true });
  fs.mkdirSync(at('d/d'), { recursive: true });
  for (const name of ['a', 'd/a', 'd/d/a']) fs.writeFileSync(at(name), `first ${name}`, { mode: 0o640 });
  fs.symlinkSync('d', at('l'));
}

beforeEach(() => {
  top = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'restore-')));
  vi.stubEnv('XDG_STATE_HOME', path.join(top, 'state'));
  fill();
});
afterEach(() => {
  vi.unstubAllEnvs();
  fs.rmSync(top, { recursive: true });
});

function treeOf(files: Files, mask = 0o777, place = at()): unknown {
  const { kind, mode, target } = files.stat(place, true)!;
  const within = () => files.list(place).map((name) => [name, treeOf(files, mask, `${place}/${name}`)]);
  return target ?? [mode & mask, kind === 'folder' ? within() : files.read(place)];
}

const name = fc.constantFrom('a', 'd', 'l', 'n', 'd/a', 'd/d', 'd/n', 'l/a', 'n/a', 'n/d');
const changes = {
  write: (files, one, other) => files.write(at(one), other),
  append: (files, one, other) => files.append!(at(one), other),
  chmod: (files, one) => files.change(at(one), { mode: 0o711 }),
  link: (files, one, other) => files.link(at(one), other),
  mkdir: (files, one) => files.makeFolder(at(one)),
  remove: (files, one) => files.remove(at(one)),
  rename: (files, one, other) => files.rename!(at(one), at(other)),
} satisfies Record<string, (files: Files, one: string, other: string) => unknown>;

it('undoes random changes, which an overlay in memory shows alike', async () => {
  const step = fc.tuple(fc.constantFrom(...(Object.keys(changes) as (keyof typeof changes)[])), name, name);
  const property = fc.asyncProperty(
    fc.array(step, { minLength: 4, maxLength: 16 }),
    fc.boolean(),
    async (steps, ends) => {
      const first = treeOf(disk);
      const [backup, overlay] = [new Backup(at(), 'test'), new MemoryOverlay(disk, { uid: 0, gid: 0 })];
      const [inMemory, onDisk] = [overlay, backup].map(({ files }) => {
        expect(treeOf(disk)).toEqual(first);
        const failed = steps.filter(([change, one, other]) => {
          try {
            return changes[change](files, one, other) === false;
          } catch {
            return true;
          }
        });
        return [failed, treeOf(files, 0o700)];
      });
      if (ends) backup.end();
      for (const run of runs()) expect((await restoreRun(run)).left).toEqual([]);
      backup.end();
      expect(treeOf(disk)).toEqual(first);
      expect(inMemory).toEqual(onDisk);
    },
  );
  await fc.assert(property.beforeEach(fill));
});

it('leaves files alone that have changed since, and keeps their originals', async () => {
  const backup = new Backup(at(), 'test');
  backup.files.makeFolder(at('n'));
  for (const one of ['a', 'd/a', 'n/a']) backup.files.write(at(one), 'ours');
  expect(backup.end()).toBe(2);
  for (const one of ['a', 'n/b']) fs.writeFileSync(at(one), 'mine');
  const { left, ...done } = await restoreRun(runs()[0]!);
  expect(done).toEqual({ restored: [at('d/a')], removed: [at('n/a')] });
  expect(left.map((one) => one.path)).toEqual([at('a'), at('n')]);
  expect([at('a'), at('n/b'), left[0]!.original!].map(disk.read)).toEqual(['mine', 'mine', 'first a']);
  expect(runs()[0]!.isRestored).toBe(true);
  expect(fs.statSync(runsFolder()).mode & 0o777).toBe(0o700);
});

it('keeps a version that the user saved during the run, also where the run was killed within a write', async () => {
  const backup = new Backup(at(), 'test');
  backup.files.write(at('a'), 'ours');
  fs.writeFileSync(at('a'), 'mine');
  backup.files.write(at('a'), 'half');
  const journal = fileOfRun(runs()[0]!.id, 'journal');
  fs.truncateSync(journal, fs.statSync(journal).size - 5);
  await restoreRun(runs()[0]!);
  expect(disk.read(at('a'))).toBe('mine');
  backup.end();
});

it("refuses a change whose original it can't keep, and a change of the originals", () => {
  fs.writeFileSync(path.join(top, 'state'), '');
  const { files } = new Backup(at(), 'test');
  expect(() => files.write(at('a'), '')).toThrow("Can't keep the original");
  expect(() => files.remove(top)).toThrow('keeps the originals');
  fs.truncateSync(at('d/a'), keptBytes + 1);
  expect(() => files.remove(at('d'))).toThrow('at most 2 GB');
  files.write(at('n'), 'new');
  expect(['a', 'd/d/a', 'n'].map((one) => disk.read(at(one)))).toEqual(['first a', 'first d/d/a', 'new']);
});

it.each([
  ['age', (id: string) => fs.utimesSync(fileOfRun(id, ''), 0, Date.now() / 1_000 - keptDays * 86_400 - 60)],
  ['size', (id: string) => fs.writeFileSync(fileOfRun(id, 'size'), `${keptBytes}`)],
])('drops old runs by %s', (_, spoil) => {
  const run = (text: string) => {
    const backup = new Backup(at(), text);
    backup.files.write(at('a'), text);
    backup.end();
  };
  run('old');
  spoil(runs()[0]!.id);
  run('new');
  run('newer');
  expect(
    runs()
      .map((one) => one.name)
      .sort(),
  ).toEqual(['new', 'newer']);
});
