// Reads a block that was pasted with its page's prompts and output. The swarm may be a real one, so a doubtful line doesn't run.

import { commandAt, commandsOf, countLines, indentOf, isOpen } from '../../../terminal/session/typed-commands';
import type { Pasted, Surroundings } from '../../../terminal/shell/guesses';
import { upperLine } from './own-prompts';
import {
  abovePlayground,
  isCommand,
  ofClient,
  ofContainer,
  ofOutput,
  ofRun,
  ofShell,
  ofWindows,
  unprompted,
  unspaced,
  withUsualPrompt,
} from './page-steps';
import { sessionOf } from './typed-lines';

interface Prompted {
  /** The machine that the prompt names, or else the prompt without its folder. */
  readonly place: string;
  /** The prompt is that of a container or a database's client. */
  readonly isInner: boolean;
  readonly typed: string;
}

interface PageCommand extends Prompted {
  readonly at: number;
  /** The lines behind it, up to the next prompt. */
  readonly shown: string[];
}

/** A note lists at most so many commands. */
const mostListed = 5;

const isSilent = (line: string): boolean => /^\s*(?:#|$)/.test(line);
const isOfRoot = (line: string): boolean =>
  /^\s*# (?:sudo )?docker swarm join /.test(line) || unprompted.test(line.replace(/^\s*# /, ''));
const isUpper = (line: string): boolean =>
  abovePlayground.test(line.trim()) || `${line.trim()}\n`.search(upperLine) === 0;
const folders = /\b[A-Z]:\\[^>]*|:?[~/][^\s$#%>\]]*|(?<=\u279c).*/g;

/** Makes a function that takes a line apart behind its prompt. */
function promptsOf(lines: readonly string[], { hasVariable }: Surroundings): (line: string) => Prompted | undefined {
  const usual = withUsualPrompt(lines.map((line) => line.trimStart()));
  return (given) => {
    let line = given.trimStart().replace(/^\$(?:\s+|$)/, '$$ ');
    // `$docker` and `$sudo` may be variables.
    const name = /^\$(\w+)/.exec(line)?.[1];
    if (!name || !(hasVariable(name) || lines.some((one) => one.includes(`${name}=`))))
      line = line.replace(unspaced, '$& ');
    // An author's own prompt may have any form, also that of `echo next > docker ps`.
    const isPlain = ofRun.test(line) || line.startsWith('docker ');
    // A word behind the line lets a prompt without a command count.
    const whole = `${isPlain ? line : usual(line.replace(ofWindows, '$$ '))} x`;
    const found = ofShell.exec(whole) ?? ofContainer.exec(whole) ?? ofClient.exec(whole);
    if (!found || isSilent(line)) return undefined;
    const typed = whole.slice(found[0].length, -2);
    const prompt = line.slice(0, line.length - typed.length).trim();
    const place = /\w@([\w.-]+)/.exec(prompt)?.[1] ?? prompt.replace(folders, '').replace(/#$/, '$$');
    return { place, typed, isInner: !ofShell.test(whole) || /^[0-9a-f]{12}$/.test(place) };
  };
}

/** The command behind a prompt. Its further lines lose bash's `> ` if all of them have it. */
function wholeCommand(lines: readonly string[], at: number, first: string): string {
  const mark = new RegExp(`^\\s{0,${indentOf(lines[at])}}>(?: |$)`);
  const end = lines.findIndex((line, index) => index > at && !mark.test(line));
  const marked = lines.slice(at, end < 0 ? undefined : end).map((line) => line.replace(mark, ''));
  const command = commandAt(marked, 0, first);
  return isOpen(command) ? commandAt(lines, at, first) : command;
}

/** Whether the lines behind a block's only prompt are all commands, and not that command's output. */
function areCommands({ typed, shown }: PageCommand): boolean {
  if (/\b(?:echo|printf)\b[^>|]*$/.test(typed)) return false;
  const step = { prompt: 'machine' as const, login: '', host: '', command: [typed], shown: [] };
  const isQuiet = /^(?:cd |export |mkdir |\w+=)/.test(typed);
  return commandsOf(shown.join('\n'))
    .filter((command) => !isSilent(command))
    .every((command, at) => !/\bswarm join\s/.test(command) && isCommand(command, step, isQuiet || at > 0));
}

/** Says which commands are for another prompt, and how to get there. */
function notesOnLeft(left: readonly PageCommand[], lines: readonly string[], isReal: boolean): string[] {
  const [{ at, isInner }] = left as [PageCommand];
  const way = isInner
    ? 'Paste them without their prompts into that container or client.'
    : isReal
      ? 'Paste them into a terminal of their machine.'
      : 'To go to another machine, type: ssh NAME (docker-machine ls lists the names)';
  const listed = left
    .slice(0, mostListed)
    .map((one) => `  ${isInner && one.isInner ? one.typed.split('\n')[0] : lines[one.at]!.trim()}`);
  const more = left.length > mostListed ? [`  and ${left.length - mostListed} more`] : [];
  return [
    `Line ${at + 1} has the prompt of another ${isInner ? 'program' : 'machine'}, so these commands don't run:`,
    ...listed,
    ...more,
    way,
  ];
}

/** The commands of a text. Where its first command has a prompt, these are the prompted ones, up to the first of another machine. */
export function readPasted(text: string, surroundings: Surroundings): Pasted {
  const lines = text.split('\n');
  const promptOf = promptsOf(lines, surroundings);
  const begin = lines.findIndex((line) => !isSilent(line) && !isUpper(line) && promptOf(line)?.typed !== '');
  const first = lines[begin];
  // `~/deploy.sh # a comment` looks like a container's prompt.
  if (first === undefined || !promptOf(first) || /^\s*[/~]\S+ #/.test(first)) {
    // Root's bare prompt is a comment here, but its output mustn't run either.
    const isRoots =
      lines.slice(0, begin < 0 ? undefined : begin).some(isOfRoot) && (first === undefined || ofOutput.test(first));
    if (isRoots)
      return {
        commands: [],
        notes: ['A line that begins with # is a comment. To run its command, paste it without the #.'],
      };
    return { commands: first === undefined ? lines.filter(isSilent) : commandsOf(text), notes: [] };
  }
  const all: PageCommand[] = [];
  let above: string | undefined;
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at]!;
    const shown = all.at(-1)?.shown ?? [];
    // Output may suggest a command, as that of `hello-world` does.
    const isSuggested = indentOf(line) > indentOf(first) && /:\s*$/.test(shown.findLast((one) => !isSilent(one)) ?? '');
    const prompted = isSuggested ? undefined : promptOf(line);
    if (isUpper(line)) above = abovePlayground.exec(line.trim())?.[1];
    else if (!prompted) shown.push(line);
    else if (prompted.typed !== '') {
      const typed = wholeCommand(lines, at, prompted.typed);
      all.push({ ...prompted, ...(above && prompted.place === '$' && { place: above }), typed, at, shown: [] });
      at += countLines(typed) - 1;
    }
  }
  // The prompt behind a login is another machine's, even if it looks the same.
  const isAway = (at: number) => at > 0 && sessionOf(all[at - 1]!.typed)?.kind === 'login';
  const stop = all.findIndex(({ place, isInner }, at) => isInner || place !== all[0]!.place || isAway(at));
  const own = stop < 0 ? all : all.slice(0, stop);
  const commands = own.map(({ typed }) => typed);
  const count = own.flatMap(({ shown }) => shown).filter((line) => !isSilent(line)).length;
  if (count > 0 && all.length === 1 && !surroundings.isReal && areCommands(all[0]!))
    return { commands: [...commands, ...commandsOf(all[0]!.shown.join('\n'))], notes: [] };
  const output = count === 1 ? '1 line has no prompt: it is' : `${count} lines have no prompt: they are`;
  return {
    commands,
    notes: [
      ...(count > 0 ? [`${output} taken for the page's output, and left out.`] : []),
      ...(stop < 0 ? [] : notesOnLeft(all.slice(stop), lines, surroundings.isReal)),
    ],
  };
}
