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
}

/** Stores abandoned histories as whole journals, so that the user can return to them. */
export interface Branches {
  /** Lists the branches, newest last. */
  list(): Promise<readonly Branch[]>;
  /** Stores a journal atomically and returns its ID. */
  keep(lines: Lines, about: Omit<Branch, 'id'>): Promise<string>;
  /** Returns a branch's lines. Rejects if the ID is unknown. */
  read(id: string): Promise<readonly string[]>;
  remove(id: string): Promise<void>;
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
    const all: string[] = [];
    for await (const line of lines) all.push(line);
    this.#kept.set(id, { about: { id, ...about }, lines: all });
    return id;
  }

  async read(id: string): Promise<readonly string[]> {
    const found = this.#kept.get(id);
    if (!found) throw unknownBranchError(id);
    return found.lines;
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

/** Stores branches in files named `<from>-<until>-<number>`. */
export class NamedBranches implements Branches {
  readonly #texts: NamedTexts;

  constructor(texts: NamedTexts) {
    this.#texts = texts;
  }

  async list(): Promise<readonly Branch[]> {
    const found = (await this.#texts.names()).flatMap((id) => {
      const match = form.exec(id);
      return match ? [{ id, from: Number(match[1]), until: Number(match[2]), number: Number(match[3]) }] : [];
    });
    return found.sort((a, b) => a.number - b.number).map(({ id, from, until }) => ({ id, from, until }));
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
  }
}

/** Validates a branch ID, which is untrusted input and must not name any other file. */
function checked(id: string): string {
  if (!form.test(id)) throw unknownBranchError(id);
  return id;
}

/** Saves a journal as a branch before it is abandoned, unless it never had a request. */
export async function saveAsBranch(lines: readonly string[], branches: Branches): Promise<void> {
  const { header, entries } = readJournal(lines);
  const until = entries.at(-1)?.t ?? header?.t;
  if (!header || until === undefined || (!header.requests && !entries.some(isRequest))) return;
  await branches.keep(lines, { from: header.config.start, until });
}
