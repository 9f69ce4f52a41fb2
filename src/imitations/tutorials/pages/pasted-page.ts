// Extracts the commands from a block pasted with a tutorial's prompts and output. The swarm may be real, so a doubtful
// line doesn't run.

import {
  commandAt,
  commandsOf,
  countLines,
  indentOf,
  isIncompleteCommand,
} from '../../../terminal/session/typed-commands';
import type { Pasted, Surroundings } from '../../../terminal/shell/guesses';
import { upperLine } from './own-prompts';
import {
  abovePlayground,
  bareDockerCommand,
  containerPromptPattern,
  databasePrompt,
  dockerOutputLine,
  followUpCommand,
  isCommand,
  shellPromptPattern,
  unspacedPrompt,
  windowsPrompt,
  withUsualPrompt,
} from './page-steps';
import { sessionOf } from './typed-lines';

interface Prompted {
  /** The hostname in the prompt, or else the prompt without its folder. */
  readonly place: string;
  /** True if the prompt belongs to a container or a database client. */
  readonly isInner: boolean;
  readonly typed: string;
}

interface PageCommand extends Prompted {
  readonly at: number;
  /** The lines after the command, up to the next prompt. */
  readonly shown: string[];
}

/** The maximum number of skipped commands that a note lists. */
const mostListed = 5;

const isSilent = (line: string): boolean => /^\s*(?:#|$)/.test(line);
const isOfRoot = (line: string): boolean =>
  /^\s*# (?:sudo )?docker swarm join /.test(line) || bareDockerCommand.test(line.replace(/^\s*# /, ''));
const isUpper = (line: string): boolean =>
  abovePlayground.test(line.trim()) || `${line.trim()}\n`.search(upperLine) === 0;
const folders = /\b[A-Z]:\\[^>]*|:?[~/][^\s$#%>\]]*|(?<=\u279c).*/g;

/** Returns a function that splits a line into its prompt and the typed command. */
function promptsOf(lines: readonly string[], { hasVariable }: Surroundings): (line: string) => Prompted | undefined {
  const usual = withUsualPrompt(lines.map((line) => line.trimStart()));
  return (given) => {
    let line = given.trimStart().replace(/^\$(?:\s+|$)/, '$$ ');
    // Don't read `$docker` or `$sudo` as a prompt and a command if the shell has such a variable.
    const name = /^\$(\w+)/.exec(line)?.[1];
    if (!name || !(hasVariable(name) || lines.some((one) => one.includes(`${name}=`))))
      line = line.replace(unspacedPrompt, '$& ');
    // Don't look for a custom prompt in a plain command, because `echo next > docker ps` would look like one.
    const isPlain = followUpCommand.test(line) || line.startsWith('docker ');
    // Append a dummy word so that a prompt without a command matches too.
    const whole = `${isPlain ? line : usual(line.replace(windowsPrompt, '$$ '))} x`;
    const found = shellPromptPattern.exec(whole) ?? containerPromptPattern.exec(whole) ?? databasePrompt.exec(whole);
    if (!found || isSilent(line)) return undefined;
    const typed = whole.slice(found[0].length, -2);
    const prompt = line.slice(0, line.length - typed.length).trim();
    const place = /\w@([\w.-]+)/.exec(prompt)?.[1] ?? prompt.replace(folders, '').replace(/#$/, '$$');
    return { place, typed, isInner: !shellPromptPattern.test(whole) || /^[0-9a-f]{12}$/.test(place) };
  };
}

/** Returns the whole command after a prompt. Strips bash's `> ` from its continuation lines if all of them have it. */
function wholeCommand(lines: readonly string[], at: number, first: string): string {
  const mark = new RegExp(`^\\s{0,${indentOf(lines[at])}}>(?: |$)`);
  const end = lines.findIndex((line, index) => index > at && !mark.test(line));
  const marked = lines.slice(at, end < 0 ? undefined : end).map((line) => line.replace(mark, ''));
  const command = commandAt(marked, 0, first);
  return isIncompleteCommand(command) ? commandAt(lines, at, first) : command;
}

/** Returns true if the lines after a block's only prompt are all commands, and not that command's output. */
function areCommands({ typed, shown }: PageCommand): boolean {
  if (/\b(?:echo|printf)\b[^>|]*$/.test(typed)) return false;
  const step = { prompt: 'machine' as const, login: '', host: '', command: [typed], shown: [] };
  const isQuiet = /^(?:cd |export |mkdir |\w+=)/.test(typed);
  return commandsOf(shown.join('\n'))
    .filter((command) => !isSilent(command))
    .every((command, at) => !/\bswarm join\s/.test(command) && isCommand(command, step, isQuiet || at > 0));
}

/** Returns notes that list the commands skipped because they belong to another prompt, and say how to run them. */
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

/**
 * Returns the commands in pasted text. If the first has a prompt, only commands with a prompt count, up to the first
 * one for another machine.
 */
export function readPasted(text: string, surroundings: Surroundings): Pasted {
  const lines = text.split('\n');
  const promptOf = promptsOf(lines, surroundings);
  const begin = lines.findIndex((line) => !isSilent(line) && !isUpper(line) && promptOf(line)?.typed !== '');
  const first = lines[begin];
  // Exclude `~/deploy.sh # a comment`, which looks like a container's prompt.
  if (first === undefined || !promptOf(first) || /^\s*[/~]\S+ #/.test(first)) {
    // Run nothing if the text was copied with root's bare `#` prompt: its commands look like comments, and their output
    // mustn't run.
    const isRoots =
      lines.slice(0, begin < 0 ? undefined : begin).some(isOfRoot) &&
      (first === undefined || dockerOutputLine.test(first));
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
    // Skip a command that the output only suggests, as `hello-world` does.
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
  // The prompt after a login belongs to another machine, even if it looks the same.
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
