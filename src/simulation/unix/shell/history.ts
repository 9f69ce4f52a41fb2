// Implements the `history` builtin and bash's history expansion.
import { isGnu } from '../gnu';
import type { Shell } from './shell';

/** Prints the numbered command history for `history [N]`, or clears it for `history -c`. Scripts have no history. */
export function history([word]: readonly string[], shell: Shell): number {
  const isBusyBox = !shell.isBash && !isGnu(shell.process);
  if (!shell.isBash && !isBusyBox && !shell.process.outside) {
    shell.complain('history: not found');
    return 127;
  }
  const kept = shell.first.editor?.history;
  if (word === '-c') kept?.clear();
  // There is no history file, so the options that read or write one do nothing.
  if (!kept || /^-[acnrw]+$/.test(word ?? '')) return 0;
  if (word !== undefined && !/^\d+$/.test(word)) {
    shell.complain(`history: ${word}: numeric argument required`);
    return 1;
  }
  const lines = kept.entries.map((entry, index) =>
    isBusyBox ? `${String(index).padStart(4)} ${entry}\n` : `${String(index + 1).padStart(5)}  ${entry}\n`,
  );
  shell.out(lines.slice(Math.max(0, lines.length - Number(word ?? lines.length))).join(''));
  return 0;
}

const quoted = /\\.|'[^']*'|"(?:\\.|[^"\\])*"/.source;
const words = new RegExp(String.raw`#.*|(?:${quoted}|\$\([^)]*\)|[^\s;&|<>])+`, 'g');
const events = new RegExp(String.raw`${quoted}|(?<!\S)#.*|\n.*|(?<![^\s(])!([!$])(?![^\s;&|)/])`, 'gs');

const namedEvent = /^(\s*(?:sudo +)?)!(-?\d+|[\w./][\w./-]*)(?![^\s;&|])/;

/** A command after history expansion, with the line that bash prints if it changed or dropped the command. */
export interface Expanded {
  readonly text: string;
  readonly notice?: string;
}

const changed = (text: string): Expanded => ({ text, notice: `${text}\n` });
const dropped = (why: string): Expanded => ({ text: '', notice: `bash: ${why}\n` });

/**
 * Expands `!!`, `!$`, `!N`, `!-N`, `!prefix` and `^old^new`. This is stricter than bash, because pasted passwords may
 * contain `!`: `!!` and `!$` apply only as separate words in the first line, and the others only as the first word.
 */
export function withHistory(command: string, entries: readonly string[], before = entries.at(-1)): Expanded {
  const [, old, fresh = '', rest = ''] = /^\^([^^\n]+)(?:\^([^^\n]*)(?:\^(.*))?)?$/.exec(command) ?? [];
  if (old !== undefined)
    return before?.includes(old)
      ? changed(before.replace(old, () => fresh) + rest)
      : dropped(`:s${command}: substitution failed`);
  const text = command.replace(events, (all, event: string | undefined) => {
    if (event === undefined || before === undefined) return all;
    return event === '!' ? before : (before.match(words)?.findLast((word) => !word.startsWith('#')) ?? all);
  });
  const [start, lead, name] = namedEvent.exec(command) ?? [];
  if (start === undefined || name === undefined) return text === command ? { text } : changed(text);
  const entry = /^-?\d+$/.test(name)
    ? entries[Number(name) + (name.startsWith('-') ? entries.length : -1)]
    : entries.findLast((one) => one.startsWith(name));
  return entry === undefined ? dropped(`!${name}: event not found`) : changed(lead + entry + text.slice(start.length));
}
