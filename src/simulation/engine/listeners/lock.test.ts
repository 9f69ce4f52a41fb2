import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs/promises';
import path from 'node:path';
import esbuild from 'esbuild';
import { beforeEach, describe, expect, it } from 'vitest';
import { folderWith } from '../../../../test/testing/folder';
import { FileSink } from './file-sink';
import { readJournalFile } from './journal-file';
import { lock, ownsLock } from './lock';
import { makeFolder } from './make-folder';

let folder: string;
let file: string;
beforeEach(async () => {
  folder = folderWith({});
  file = path.join(folder, 'lock');
});

/** The `unshare` flags for a new PID namespace that shares the folder, like another container. */
const elsewhere = ['--user', '--map-root-user', '--pid', '--fork', '--mount-proc', '--kill-child'];
const hasNamespaces = spawnSync('unshare', [...elsewhere, 'true']).status === 0;

/** Starts a process that takes the lock and keeps it. Resolves once the lock is held. */
async function holder(command: string, args: readonly string[] = []) {
  const program = path.join(folder, 'holder.cjs');
  await esbuild.build({
    entryPoints: [path.join(__dirname, 'lock.ts')],
    outfile: program,
    bundle: true,
    platform: 'node',
  });
  const script = `require(${JSON.stringify(program)}).lock(${JSON.stringify(file)}).then((held) => {
    console.log(held ? 'held' : 'refused');
    setInterval(() => {}, 1000);
  })`;
  const child = spawn(command, [...args, '-e', script], { stdio: ['ignore', 'pipe', 'inherit'] });
  const [said] = await once(child.stdout, 'data');
  expect(String(said)).toBe('held\n');
  return child;
}

const past = async (milliseconds: number) => {
  const before = new Date(Date.now() - milliseconds);
  await fs.utimes(file, before, before);
};

describe('the lock file', () => {
  it('a lock has one holder at a time, can be released, and identifies its owner', async () => {
    const held = (await lock(file, 0))!;
    expect(await lock(file, 0)).toBeUndefined();
    expect(await ownsLock(held.fence)).toBe(true);
    await held();
    await expect(fs.readFile(file)).rejects.toThrow();
    const next = (await lock(file, 0))!;
    expect(await ownsLock(held.fence)).toBe(false);
    await held();
    expect(await ownsLock(next.fence), 'who gives it back twice takes nothing from the next holder').toBe(true);
    await next();
    expect(await fs.readdir(folder)).toEqual([]);
  });

  it('the lock of a killed process is free at once', async () => {
    const child = await holder(process.execPath);
    expect(await lock(file, 0)).toBeUndefined();
    child.kill('SIGKILL');
    await once(child, 'exit');
    expect(await lock(file, 0)).toBeDefined();
  });

  it.skipIf(!hasNamespaces)(
    'a lock held in another container expires only when it goes untouched (needs the right to make namespaces)',
    async () => {
      const child = await holder('unshare', [...elsewhere, process.execPath]);
      // In its namespace the holder has a low PID, which here means another process or none.
      const { pid } = JSON.parse(await fs.readFile(file, 'utf8'));
      expect(pid).toBeLessThan(10);
      expect(await lock(file, 1)).toBeUndefined();
      child.kill('SIGKILL');
      await once(child, 'exit');
      expect(await lock(file, 0), 'it may still live').toBeUndefined();
      await past(11_000);
      expect(await lock(file, 0)).toBeDefined();
    },
  );

  it('when many callers find a stale lock at once, exactly one owns it afterwards', async () => {
    await fs.writeFile(file, JSON.stringify({ pid: 1, token: 'theirs', place: 'another machine' }));
    await past(60_000);
    const all = await Promise.all(Array.from({ length: 20 }, () => lock(file, 0)));
    const winners = all.filter((one) => one !== undefined);
    const owners = await Promise.all(winners.map(({ fence }) => ownsLock(fence)));
    expect(owners.filter(Boolean)).toHaveLength(1);
  });

  it('a lock file from an earlier release is respected until it has gone untouched for too long', async () => {
    await fs.writeFile(file, JSON.stringify({ pid: process.ppid, token: 'theirs' }));
    expect(await lock(file, 0)).toBeUndefined();
    await past(16_000);
    expect(await lock(file, 0)).toBeDefined();
  });

  it('a lock file that names this process, which no longer holds it, is treated as stale', async () => {
    const held = (await lock(file, 0))!;
    const text = await fs.readFile(file, 'utf8');
    await held();
    await fs.writeFile(file, text);
    expect(await lock(file, 0)).toBeDefined();
  });

  it("a writer that lost the lock refuses further lines, and leaves the new owner's journal intact", async () => {
    const journal = path.join(folder, 'journal');
    const first = (await lock(file, 0))!;
    const slow = new FileSink(journal, { fence: first.fence });
    await slow.replace(['head']);
    await slow.append('one');
    // The first owner stalls for so long that another machine takes over.
    await fs.writeFile(file, JSON.stringify({ pid: 1, token: 'theirs', place: 'another machine' }));
    const quick = new FileSink(journal);
    await quick.replace((await readJournalFile(journal))!);
    await quick.append('two');
    await expect(slow.append('late')).rejects.toThrow('another program has taken this journal over');
    await expect(slow.resume()).rejects.toThrow('taken');
    await expect(slow.replace(['other'])).rejects.toThrow('taken');
    expect(await readJournalFile(journal)).toEqual(['head', 'one', 'two']);
    await Promise.all([slow.close(), quick.close(), first()]);
  });
});

it('makeFolder creates parent folders, and throws where a folder cannot be created', async () => {
  const deep = path.join(folder, 'a/b');
  makeFolder(deep);
  makeFolder(deep);
  expect((await fs.stat(deep)).isDirectory()).toBe(true);
  await fs.writeFile(file, '');
  expect(() => makeFolder(path.join(file, 'a'))).toThrow(/ENOTDIR|ENOENT/);
  // Node's recursive mkdir never returns for this path.
  if (process.platform === 'linux') expect(() => makeFolder('/proc/swarmscope/a')).toThrow('ENOENT');
});
