import { generatedNamePattern } from '../../pages/author-words';
import type { Kind } from './kinds';
import { commandsByKind } from './kinds';

/** Matches a short ID, a full swarm ID or a full container ID. */
export const anyID = /^(?=.*\d)(?:[0-9a-z]{12}|[0-9a-z]{25}|[0-9a-f]{64})$/;

/** Returns an `[id, name]` row for each ID that the tutorial shows as the output of a command with `--name`. */
const createdIn = (page: string): string[][] =>
  [
    ...page.replace(/\\\n/g, ' ').matchAll(/\s--name[ =]+([\w.-]+).*\n\s{0,200}([0-9a-z]{25}|[0-9a-f]{64})[ \t]*$/gm),
  ].map(([, name, id]) => [id!, name!]);

/** Indexes the names and IDs in a tutorial's text, including its output. */
export function readPageWords(page: string) {
  const words = new Set(page.split(/[^\w-]+/));
  /**
   * Returns true if the engine generated this name. A stack's services (`stack_service`) have names of the same shape.
   */
  const isMadeUp = (word: string): boolean => generatedNamePattern.test(word) && !words.has(word.split('_')[0]!);
  /** Returns true if the tutorial gives an object this name. */
  const isGiven = (word: string): boolean => new RegExp(`name[ =:]+["']?${word}\\b`).test(page);
  /** True if the tutorial runs a command that prints container IDs. */
  const hasList = /docker (?:container )?(?:ls|ps|run (?!.*--name).*(?<= )-[iqt]*d)/.test(page);
  /**
   * Returns true if the tutorial only uses the word in commands that take an existing object of this kind. A real name
   * would also appear where its object is created or used.
   */
  const isOnlyAsked = (word: string, kind: Kind): boolean =>
    page
      .split('\n')
      .filter((line) => line.split(/[^\w-]+/).includes(word))
      .every((line) => commandsByKind[kind].test(line.replace(/^.*?(?=docker )/, '')));
  const rows = page
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .filter(([id]) => anyID.test(id!))
    .concat(createdIn(page));
  /**
   * Returns the columns after an ID in the tutorial's output, or an empty array if the ID stands alone. Three
   * characters of the ID are enough.
   */
  const rowOf = (word: string): readonly string[] | undefined => {
    const found = rows.filter(([id]) => word.length > 2 && (id!.startsWith(word) || word.startsWith(id!)));
    return (found.find((row) => row.length > 1) ?? found[0])?.slice(1).filter((one) => !/^(?:\*|\\_)$/.test(one));
  };
  return { text: page, words, hasList, isMadeUp, isGiven, isOnlyAsked, rowOf };
}

export type PageWords = ReturnType<typeof readPageWords>;
