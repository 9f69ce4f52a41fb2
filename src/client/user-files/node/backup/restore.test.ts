import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { folderWith } from '../../../../../test/testing/folder';
import type { Files } from '../../../../simulation/unix/files';
import { MemoryOverlay } from '../../memory-overlay';
import { disk } from '../disk';
import { Backup } from './backup';
import { fileOfRun, listRuns, maxBackupBytes, retentionDays, runsFolder } from './journal';
import { restoreRun } from './restore';
import { recoverKilledRestores } from './transaction';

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
  top = folderWith({});
  vi.stubEnv('XDG_STATE_HOME', path.join(top, 'state'));
  fill();
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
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

it('a restore undoes random file changes, which have the same effect in the memory overlay as on disk', async () => {
  const step = fc.tuple(fc.constantFrom(...(Object.keys(changes) as (keyof typeof changes)[])), name, name);
  const property = fc.property(fc.array(step, { minLength: 4, maxLength: 16 }), fc.boolean(), async (steps, ends) => {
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
  });
  await fc.assert(property, { plugins: [fc.beforeEach(fill)] });
});

it('a restore skips files that have changed since the run, and keeps their originals', async () => {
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

async function undone(change: (files: Files) => void) {
  const backup = new Backup(at(), 'test');
  change(backup.files);
  backup.end();
  return restoreRun(runs()[0]!);
}

it('a restore changes nothing when any step fails, and can be repeated', async () => {
  fs.linkSync(at('d/d/a'), at('../linked'));
  const first = treeOf(disk);
  const backup = new Backup(at(), 'test');
  backup.files.write(at('d/d/a'), 'through');
  backup.files.write(at('a'), 'ours');
  backup.files.rename!(at('d'), at('n'));
  backup.files.remove(at('n/a'));
  backup.files.remove(at('l'));
  backup.end();
  const changed = treeOf(disk);
  let steps = 0;
  for (const name of ['copyFileSync', 'renameSync', 'ftruncateSync', 'symlinkSync'] as const) {
    const real = fs[name] as (...args: unknown[]) => void;
    vi.spyOn(fs, name).mockImplementation((...args: unknown[]) => {
      if (--steps === 0) throw new Error("ENOSPC: no space left on device, copyfile 'x' -> 'y'");
      real(...args);
    });
  }
  let failures = 0;
  while (runs().length > 0) {
    expect(treeOf(disk)).toEqual(changed);
    steps = ++failures;
    const { left } = await restoreRun(runs()[0]!);
    expect(left.map(({ error }) => error)).toEqual(runs().map(() => 'no space left on device'));
  }
  expect(failures).toBeGreaterThan(10);
  expect([treeOf(disk), disk.read(at('../linked'))]).toEqual([first, 'first d/d/a']);
});

/** Records a run with each kind of file change, and returns the file trees before and after the run. */
function mixedRun() {
  const first = treeOf(disk);
  const backup = new Backup(at(), 'test');
  backup.files.write(at('a'), 'ours');
  backup.files.rename!(at('d'), at('n'));
  backup.files.remove(at('n/a'));
  backup.files.remove(at('l'));
  backup.files.write(at('l'), 'a file');
  backup.end();
  return { first, changed: treeOf(disk) };
}

it('a restore changes nothing when it is cancelled at any step', async () => {
  const { first, changed } = mixedRun();
  let turns = 0;
  for (; runs().length > 0; turns++) {
    expect(treeOf(disk)).toEqual(changed);
    const controller = new AbortController();
    const ended = restoreRun(runs()[0]!, controller.signal).catch(String);
    for (let turn = 0; turn < turns; turn++) await new Promise(setImmediate);
    controller.abort();
    await ended;
  }
  expect([turns > 20, treeOf(disk), fs.readdirSync(runsFolder())]).toEqual([true, first, []]);
});

/**
 * Runs a restore that may make only `count` changes on the disk. Later changes fail, as if the process had been killed.
 */
async function killedAfter(count: number): Promise<boolean> {
  let rest = count;
  const names = ['appendFileSync', 'copyFileSync', 'renameSync', 'symlinkSync', 'rmSync', 'rmdirSync', 'unlinkSync'];
  for (const name of names as 'rmSync'[]) {
    const real = fs[name];
    vi.spyOn(fs, name).mockImplementation((...args) => {
      if (rest-- <= 0) throw new Error('killed');
      real(...args);
    });
  }
  await restoreRun(runs()[0]!).catch(String);
  vi.restoreAllMocks();
  return rest < 0;
}

it('a restore that was killed at any step can be repeated, and leaves no stray files', async () => {
  let count = 0;
  for (let wasKilled = true; wasKilled; count++) {
    fill();
    const { first } = mixedRun();
    wasKilled = await killedAfter(count);
    for (const run of runs()) expect((await restoreRun(run)).left).toEqual([]);
    expect(treeOf(disk), `after ${count} steps`).toEqual(first);
  }
  expect(count).toBeGreaterThan(30);
});

it('recovery from a killed restore keeps a file that the user has saved since', async () => {
  for (let count = 0, wasKilled = true; wasKilled; count++) {
    fill();
    fs.rmSync(runsFolder(), { recursive: true, force: true });
    mixedRun();
    wasKilled = await killedAfter(count);
    fs.writeFileSync(at('a'), 'my own');
    recoverKilledRestores();
    expect([disk.read(at('a')), disk.list(at()).filter((entry) => entry.length > 1)]).toEqual(['my own', []]);
  }
});

it('a second restore of a run is refused while the first is in progress', async () => {
  const { first } = mixedRun();
  const running = restoreRun(runs()[0]!);
  await expect(restoreRun(runs()[0]!)).rejects.toThrow('in progress');
  await running;
  expect(treeOf(disk)).toEqual(first);
});

it("a restore changes a file's other hard links only if the script run had changed them", async () => {
  const [outer, other] = [at('../outer'), at('../other')];
  fs.linkSync(at('d/a'), outer);
  fs.linkSync(at('d/d/a'), other);
  const first = treeOf(disk);
  await undone((files) => {
    files.rename!(at('d/a'), at('a'));
    files.write(at('d/d/a'), 'through');
  });
  expect([treeOf(disk), disk.read(outer), disk.read(other)]).toEqual([first, 'first d/a', 'first d/d/a']);
  expect(fs.statSync(at('d/a')).ino).toBe(fs.statSync(outer).ino);
});

it.skipIf(process.platform === 'win32').each([
  ['d/pipe', 'n'],
  ['d/pipe', 'a'],
  ['d', 'n'],
])('a restore moves a named pipe back after mv %s %s', async (from, to) => {
  execFileSync('mkfifo', [at('d/pipe')]);
  const first = treeOf(disk);
  expect((await undone((files) => files.rename!(at(from), at(to)))).left).toEqual([]);
  expect([treeOf(disk), fs.statSync(at('d/pipe')).isFIFO()]).toEqual([first, true]);
});

it('a restore keeps a version that the user saved during the run, even if the run was killed mid-write', async () => {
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

it("a file change is refused if its original can't be backed up, or if it would alter a backup", () => {
  fs.writeFileSync(path.join(top, 'state'), '');
  const { files } = new Backup(at(), 'test');
  expect(() => files.write(at('a'), '')).toThrow("Can't keep the original");
  expect(() => files.remove(top)).toThrow('keeps the originals');
  fs.truncateSync(at('d/a'), maxBackupBytes + 1);
  expect(() => files.remove(at('d'))).toThrow('at most 2 GB');
  files.write(at('n'), 'new');
  expect(['a', 'd/d/a', 'n'].map((one) => disk.read(at(one)))).toEqual(['first a', 'first d/d/a', 'new']);
});

it.each([
  ['age', (id: string) => fs.utimesSync(fileOfRun(id, ''), 0, Date.now() / 1_000 - retentionDays * 86_400 - 60)],
  ['size', (id: string) => fs.writeFileSync(fileOfRun(id, 'size'), `${maxBackupBytes}`)],
])('the backups of old script runs are deleted when they exceed the %s limit', (_, spoil) => {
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
