import type { LabBranchNote } from '../../../api';
import { isRecord } from '../../../formats/collections';
import type { Micros } from '../../runtime';
import { isRequest } from './format';
import type { Lines } from './lines';
import { readJournal } from './read';

/** A history of the cluster that the user left by continuing from an earlier moment or another journal. */
export interface Branch {
  readonly id: string;
  /** The virtual time at which the branch diverged from the history that replaced it. */
  readonly from: Micros;
  /** The virtual time at which the branch was abandoned. */
  readonly until: Micros;
  readonly note?: LabBranchNote | undefined;
}

/** Stores abandoned histories as whole journals, so that the user can return to them. */
export interface Branches {
  /** Lists the branches, newest last. */
  list(): Promise<readonly Branch[]>;
  /** Stores a journal atomically and returns its ID. */
  keep(lines: Lines, about: Omit<Branch, 'id'>): Promise<string>;
  /** Returns a branch's lines. Rejects if the ID is unknown. */
  read(id: string): Promise<readonly string[]>;
  /** Replaces a branch's note. */
  setNote(id: string, note: LabBranchNote): Promise<void>;
  /** Makes a branch's timeline and earlier journals those of the current history. Returns false if it has none. */
  restorePast(id: string): Promise<boolean>;
  remove(id: string): Promise<void>;
}

const noteLimits = { characters: 500, services: 10 };

/** Checks a note from a request or a file. Returns undefined if it is invalid. */
export function readBranchNote(value: unknown): LabBranchNote | undefined {
  const { reason, step, services, successor, formerSuccessor } = isRecord(value) ? value : {};
  const isText = (text: unknown): text is string => typeof text === 'string' && text.length <= noteLimits.characters;
  if (reason !== 'undone' && reason !== 'replaced') return undefined;
  if (!Array.isArray(services) || services.length > noteLimits.services || !services.every(isText)) return undefined;
  if (!isText(step) || !isText(successor)) return undefined;

  return { reason, step, services, successor, ...(isText(formerSuccessor) && { formerSuccessor }) };
}

export function unknownBranchError(id: string): Error {
  return new Error(`history ${id} not found`);
}

export class MemoryBranches implements Branches {
  readonly #kept = new Map<string, { readonly about: Branch; readonly lines: readonly string[] }>();
  #last = 0;

  async list(): Promise<readonly Branch[]> {
    return [...this.#kept.values()].map(({ about }) => about);
  }

  async keep(lines: Lines, about: Omit<Branch, 'id'>): Promise<string> {
    const id = String(++this.#last);
    const all = await Array.fromAsync(lines);
    this.#kept.set(id, { about: { id, ...about }, lines: all });
    return id;
  }

  async read(id: string): Promise<readonly string[]> {
    const found = this.#kept.get(id);
    if (!found) throw unknownBranchError(id);
    return found.lines;
  }

  async setNote(id: string, note: LabBranchNote): Promise<void> {
    const found = this.#kept.get(id);
    if (found) this.#kept.set(id, { ...found, about: { ...found.about, note } });
  }

  async restorePast(): Promise<boolean> {
    return false;
  }

  async remove(id: string): Promise<void> {
    this.#kept.delete(id);
  }
}

/** A store of named text files. */
export interface NamedTexts {
  names(): Promise<readonly string[]>;
  /** Returns a file's text, or undefined if the file doesn't exist. */
  read(name: string): Promise<string | undefined>;
  /** Writes a file atomically. */
  write(name: string, lines: Lines): Promise<void>;
  remove(name: string): Promise<void>;
}

const form = /^(\d+)-(\d+)-(\d+)$/;
const noteName = (id: string): string => `${id}.note`;

/** Stores branches in files named `<from>-<until>-<number>`, and their notes beside them. */
export class NamedBranches implements Branches {
  readonly #texts: NamedTexts;
  /** The notes that were read, since the timeline lists the branches at each refresh. */
  readonly #notes = new Map<string, LabBranchNote | undefined>();

  constructor(texts: NamedTexts) {
    this.#texts = texts;
  }

  async list(): Promise<readonly Branch[]> {
    const found = (await this.#texts.names()).flatMap((id) => {
      const match = form.exec(id);
      return match ? [{ id, from: Number(match[1]), until: Number(match[2]), number: Number(match[3]) }] : [];
    });
    found.sort((a, b) => a.number - b.number);
    return Promise.all(found.map(async ({ id, from, until }) => ({ id, from, until, note: await this.#noteOf(id) })));
  }

  async #noteOf(id: string): Promise<LabBranchNote | undefined> {
    if (!this.#notes.has(id)) {
      const read = this.#texts.read(noteName(id)).then((text) => readBranchNote(JSON.parse(text ?? 'null')));
      const note = await read.catch(() => undefined); // A branch is usable without its note.
      if (!this.#notes.has(id)) this.#notes.set(id, note);
    }
    return this.#notes.get(id);
  }

  async setNote(id: string, note: LabBranchNote): Promise<void> {
    await this.#texts.write(noteName(checked(id)), [JSON.stringify(note)]);
    this.#notes.set(id, note);
  }

  async restorePast(_id: string): Promise<boolean> {
    return false;
  }

  async keep(lines: Lines, { from, until }: Omit<Branch, 'id'>): Promise<string> {
    const last = (await this.list()).at(-1);
    const id = `${from}-${until}-${last ? Number(form.exec(last.id)![3]) + 1 : 1}`;
    await this.#texts.write(id, lines);
    return id;
  }

  async read(id: string): Promise<readonly string[]> {
    const text = await this.#texts.read(checked(id));
    if (text === undefined) throw unknownBranchError(id);
    return text.split('\n').filter((line) => line !== '');
  }

  async remove(id: string): Promise<void> {
    await this.#texts.remove(checked(id));
    if ((await this.#texts.names()).includes(noteName(id))) await this.#texts.remove(noteName(id));
    this.#notes.delete(id);
  }
}

/** Validates a branch ID, which is untrusted input and must not name any other file. */
function checked(id: string): string {
  if (!form.test(id)) throw unknownBranchError(id);
  return id;
}

/** Saves a journal as a branch before it is abandoned, unless it has neither a request nor a service. */
export async function saveAsBranch(lines: readonly string[], branches: Branches): Promise<void> {
  const { header, entries } = readJournal(lines);
  const until = entries.at(-1)?.t ?? header?.t;
  if (!header || until === undefined) return;

  // A copy of a real swarm has services without any request.
  const hasServices = lines.some((line) => line.startsWith('{"kind":"service"'));
  if (!header.requests && !entries.some(isRequest) && !hasServices) return;
  await branches.keep(lines, { from: header.config.start, until });
}
