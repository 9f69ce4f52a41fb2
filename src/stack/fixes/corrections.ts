// Finds the characters that a correction replaces, in the settings of a spec or in the source text of a file.
import { placeName } from '../../formats/place';
import type { Correction, TextEdit } from '../../problems/fix';

/** A variable, a label, a word of a command or a line of a file. */
export interface Setting {
  /** Only variables and labels have a name. */
  readonly name?: string | undefined;
  readonly text: string;
}

/** The offsets of the edits count from the start of the setting's text. */
export interface CorrectedSetting<S> {
  readonly setting: S;
  readonly edits: readonly TextEdit[];
}

const wordStart = '(?<![\\w.-])';
const wordEnd = '(?![\\w.-])';
const portName = /port/i;

/** Returns the edits of the surest way to make a correction. `settings` has all settings of its place's kind. */
export function correctSettings<S extends Setting>(step: Correction, settings: readonly S[]): CorrectedSetting<S>[] {
  const own = settings.filter(({ name }) => name === undefined || name === placeName(step.place));
  const ways = step.kind === 'name' ? nameWays(step, own) : portWays(step, own, settings);

  return ways.find((found) => found.length > 0) ?? [];
}

/** In `postgres://db:secret@db/db`, only the word behind the @ is the host. A word behind a slash is part of a path. */
function nameWays<S extends Setting>({ from, to }: Correction, own: readonly S[]) {
  const name = `${RegExp.escape(from)}${wordEnd}(?!://|=)`;
  const word = `(?:${wordStart}(?<!/)|(?<=tasks\\.))${name}`;
  const patterns = [`(?<=@(?:tasks\\.)?)${name}`, `(?<=//(?:tasks\\.)?)${name}|${word}(?=:\\d)`, word];
  return patterns.map((pattern) => replaced(own, pattern, to));
}

function portWays<S extends Setting>({ host = '', from, to, place }: Correction, own: readonly S[], all: readonly S[]) {
  const number = `(?<![\\w.])${from}(?![\\w.])`;
  // The port of DB_HOST is in DB_PORT.
  const siblings = all.filter(({ name = '' }) => portName.test(name) && name[0] === placeName(place)[0]);
  const likeness = ({ name = '' }: S) => [...name].findIndex((letter, at) => letter !== placeName(place)[at]);
  const nearest = replaced(siblings, number, to).sort((a, b) => likeness(b.setting) - likeness(a.setting));

  return [
    replaced(own, `(?<=${wordStart}${RegExp.escape(host)}:)${from}(?!\\w)`, to),
    replaced(own, number, to),
    nearest.slice(0, 1),
    // A URL without a port has the port of its scheme.
    replaced(own, `(?<=(?://|@)${RegExp.escape(host)})(?![\\w.:-])`, `:${to}`),
  ];
}

function replaced<S extends Setting>(settings: readonly S[], pattern: string, text: string): CorrectedSetting<S>[] {
  const wanted = new RegExp(pattern, 'gi');

  return settings.flatMap((setting) => {
    const matches = [...setting.text.matchAll(wanted)];
    const edits = matches.map(({ 0: old, index }) => ({ start: index, end: index + old.length, text }));
    return edits.length > 0 ? { setting, edits } : [];
  });
}
