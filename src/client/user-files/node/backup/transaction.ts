import fs from 'node:fs';
import nodePath from 'node:path';
import { attempt } from '../../../../api/errors';
import { keepFacts } from '../../../../simulation/unix/files';
import { withoutLinks } from '../../../../simulation/unix/files/paths';
import { disk, fsPath } from '../disk';
import type { FileState } from './journal';
import { parseBackupLine, runsFolder } from './journal';

/**
 * A line of a transaction's log, written before the step that it describes. Only the fields for that kind of step are
 * set.
 */
interface Step {
  readonly temporary?: string;
  readonly from?: string;
  readonly to?: string;
  /** The moved file's size and time, which show whether the user has changed the file since. */
  readonly stamp?: string;
  readonly created?: string;
  readonly opened?: string;
  readonly mode?: number;
  readonly isCommitted?: boolean;
}

/** Matches the file name of a restore's log, and captures the run's ID and the process ID. */
const logName = /^(.+)\.restoring-(\d+)$/;
/**
 * A restore's log counts as abandoned after this many milliseconds without a step, even if its process ID is in use.
 */
const longestStep = 10 * 60_000;
/** The restore logs that this process is writing. */
const ownLogs = new Set<string>();

function stampOf(path: string): string | undefined {
  const stat = disk.stat(path, true);
  return stat?.kind === 'file' ? `${stat.size} ${stat.modified}` : stat?.kind;
}

function undo({ from, to, created, opened, mode }: Step): void {
  if (from && to) disk.rename!(to, from);
  else if (created && disk.readLink(created)) disk.remove(created);
  else if (created) fs.rmdirSync(fsPath(created));
  else if (opened && mode !== undefined) keepFacts(disk, opened, { mode });
}

/** Returns true if a killed restore's move can be undone without harm to the user's later work. */
const isReversible = ({ from, to, stamp }: Step): boolean =>
  !from || !to || (stampOf(to) === stamp && !stampOf(from) && withoutLinks(disk, from, false) === from);

function isInUse(log: string, owner: number): boolean {
  if (owner === process.pid) return ownLogs.has(log);
  return attempt(() => process.kill(owner, 0) && Date.now() - fs.statSync(log).mtimeMs < longestStep) ?? false;
}

/**
 * Rolls back the restores that were killed, and removes their files. Returns the runs whose restore is still in
 * progress.
 */
export function recoverKilledRestores(): string[] {
  return (attempt(() => fs.readdirSync(runsFolder())) ?? []).flatMap((name) => {
    const [, run, owner] = logName.exec(name) ?? [];
    const log = nodePath.join(runsFolder(), name);
    if (!run) return [];
    if (isInUse(log, Number(owner))) return [run];
    const lines = attempt(() => fs.readFileSync(log, 'utf8').split('\n')) ?? [];
    const steps = lines.map((line) => parseBackupLine<Step>(line)).reverse();
    const isCommitted = steps.some((step) => step.isCommitted);
    for (const step of steps) {
      attempt(() => {
        // A pipe is never deleted, because the backup has no copy of it.
        if (step.temporary && /^(?:file|folder|link)$/.test(disk.stat(step.temporary, true)?.kind ?? ''))
          disk.remove(step.temporary);
        else if (!isCommitted && isReversible(step)) undo(step);
      });
    }
    attempt(() => fs.rmSync(log));
    return [];
  });
}

/** Changes to real files that can be rolled back, also after a kill. Nothing is deleted before `commit`. */
export class Transaction {
  readonly #undo: (() => void)[] = [];
  readonly #temporary: string[] = [];
  readonly #log: string;

  constructor(run: string) {
    this.#log = nodePath.join(runsFolder(), `${run}.restoring-${process.pid}`);
    ownLogs.add(this.#log);
    this.#note({});
  }

  draft(original: string, folder: string, facts: FileState): string {
    const draft = this.#temporaryIn(folder);
    this.#undo.push(() => disk.remove(draft));
    fs.copyFileSync(original, fsPath(draft), fs.constants.COPYFILE_FICLONE);
    keepFacts(disk, draft, facts);
    return draft;
  }

  setAside(path: string, folder: string): string {
    const aside = this.#temporaryIn(folder);
    this.move(path, aside);
    return aside;
  }

  move(from: string, to: string): void {
    this.#take({ from, to, stamp: stampOf(from) ?? '' }, () => disk.rename!(from, to));
  }

  create(path: string, make: () => void): void {
    this.#take({ created: path }, make);
  }

  setMode(path: string, mode: number): void {
    this.#take({ opened: path, mode: disk.stat(path)!.mode }, () => keepFacts(disk, path, { mode }));
  }

  /** Writes the original content into the existing file, so that its other hard links are restored too. */
  overwrite(path: string, original: string, facts: FileState): void {
    const { mode, modified, uid, gid } = disk.stat(path)!;
    this.setMode(path, mode | 0o600);
    const old = fs.readFileSync(fsPath(path));
    this.#undo.push(() => writeInto(path, old, { mode, modified, uid, gid }));
    writeInto(path, fs.readFileSync(original), facts);
  }

  commit(): void {
    this.#note({ isCommitted: true });
    for (const path of this.#temporary) attempt(() => disk.remove(path));
    this.#end();
  }

  /** Undoes all steps in reverse. A file that can't be moved back keeps its temporary name. */
  rollBack(): void {
    for (const step of this.#undo.toReversed()) attempt(step);
    this.#end();
  }

  #take(step: Step, act: () => void): void {
    this.#note(step);
    act();
    this.#undo.push(() => undo(step));
  }

  /** Logs a step, ignoring write errors, because a restore that frees space must work on a full disk. */
  #note(step: Step): void {
    attempt(() => fs.appendFileSync(this.#log, `\n${JSON.stringify(step)}`, { mode: 0o600 }));
  }

  #end(): void {
    attempt(() => fs.rmSync(this.#log));
    ownLogs.delete(this.#log);
  }

  #temporaryIn(folder: string): string {
    const path = `${folder.replace(/\/$/, '')}/.swarmscope-${crypto.randomUUID()}`;
    this.#note({ temporary: path });
    this.#temporary.push(path);
    return path;
  }
}

/** Overwrites a file and truncates it last, so that the old content still has its space if the disk fills up. */
function writeInto(path: string, content: Uint8Array, facts: Parameters<typeof keepFacts>[2]): void {
  fs.writeFileSync(fsPath(path), content, { flag: 'r+' });
  fs.truncateSync(fsPath(path), content.length);
  keepFacts(disk, path, facts);
}
