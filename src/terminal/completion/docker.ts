import { listFilters } from '../../api';
import type { Command, Flag } from '../docker';
import { dockerCommand, findCommand } from '../docker';
import type { CompletionContext, Value } from './context';
import { filteredLists, operandKind, optionKinds, optionStarts, optionWords } from './docker-data';
import { fileCompletions } from './files';
import { objectCompletions } from './objects';

/** The parser's state at the end of a partly typed docker command line. */
export interface DockerPlace {
  readonly command: Command;
  /** The option whose value comes next. */
  readonly flag?: Flag;
  readonly operands: readonly string[];
}

function flagOf(command: Command, word: string): Flag | undefined {
  const all = [...command.flags, ...dockerCommand.flags];
  if (word.startsWith('--')) return all.find(({ name }) => name === word.slice(2));
  // In a group of short options such as `-it`, only the last one can take a value.
  return all.find(({ short }) => short === word.at(-1));
}

/** Parses the arguments after `docker` to find the subcommand, its operands and any option that awaits a value. */
export function parsePartialDockerLine(words: readonly string[], docker: Command): DockerPlace {
  let command = docker;
  const operands: string[] = [];
  for (let index = 0; index < words.length; index++) {
    const word = words[index]!;
    if (command.verbatim && operands.length > 0) operands.push(word);
    else if (word.startsWith('-') && word.length > 1) {
      const flag = word.includes('=') ? undefined : flagOf(command, word);
      if (flag?.type === undefined) continue;
      if (++index >= words.length) return { command, flag, operands };
    } else {
      const found = findCommand(command, word);
      if (found) command = found;
      else operands.push(word);
    }
  }
  return { command, operands };
}

const textOf = ({ usage }: Flag): string => usage.split('\n')[0]!.trim();

async function valuesOf(
  flag: Flag,
  { path }: Command,
  word: string,
  context: CompletionContext,
): Promise<readonly Value[]> {
  const by = (table: Readonly<Record<string, string>>) => table[`${path} ${flag.name}`] ?? table[flag.name];
  const words = by(optionWords);
  if (words) return words.split(' ').map((text) => ({ text }));
  const starts = by(optionStarts);
  if (starts) return starts.split(' ').map((text) => ({ text, open: true }));
  const list = flag.name === 'filter' ? filteredLists[path] : undefined;
  if (list) {
    // Hides internal filters such as `_up-to-date`, which only client programs use.
    const keys = listFilters[list].filter((key) => !key.startsWith('_'));
    return keys.map((key) => ({ text: `${key}=`, open: true }));
  }
  const kind = optionKinds[flag.name];
  if (kind === 'file') return fileCompletions(word, context);
  return kind ? objectCompletions(kind, context.engine()) : [];
}

function flagsFor(command: Command, word: string): Value[] {
  const all = command.flags.filter(({ hidden, deprecated }) => !hidden && !deprecated);
  const long = all.map((flag) => ({ text: `--${flag.name}`, description: textOf(flag) }));
  if (!word.startsWith('--')) {
    const short = all.flatMap((flag) => (flag.short ? [{ text: `-${flag.short}`, description: textOf(flag) }] : []));
    if (word.length > 1) return short;
  }
  return long;
}

/**
 * Returns the options of all docker subcommands that start with `word`, each with the commands that accept it. They are
 * listed as a hint, because `docker` itself has few options.
 */
export function subcommandFlags(word: string): Value[] {
  const found = new Map<string, string[]>();
  const visit = (command: Command): void => {
    for (const { name, hidden } of command.flags)
      if (!hidden && `--${name}`.startsWith(word))
        found.set(`--${name}`, [...(found.get(`--${name}`) ?? []), command.path]);
    command.commands.forEach(visit);
  };
  // Visits top-level commands first, so that short forms such as `docker run` are listed first.
  visit({
    ...dockerCommand,
    commands: [...dockerCommand.commands].sort((a, b) => a.commands.length - b.commands.length),
  });
  return [...found]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([text, paths]) => ({
      text,
      description: `docker ${paths.slice(0, 3).join(', ')}${paths.length > 3 ? ' …' : ''}`,
    }));
}

/** Returns the completions for an argument of `docker`. */
export async function dockerValues(
  words: readonly string[],
  word: string,
  context: CompletionContext,
): Promise<readonly Value[]> {
  const { command, flag, operands } = parsePartialDockerLine(words, context.tools.docker);
  if (flag) return valuesOf(flag, command, word, context);
  const [, name, value] = /^--([\w-]+)=(.*)$/s.exec(word) ?? [];
  if (name !== undefined) {
    const own = flagOf(command, `--${name}`);
    const values = own ? await valuesOf(own, command, value!, context) : [];
    return values.map((one) => ({ ...one, text: `--${name}=${one.text}` }));
  }
  if (word.startsWith('-') && !(command.verbatim && operands.length > 0)) return flagsFor(command, word);
  if (command.path.startsWith('compose '))
    return operands.length > 0 && command.verbatim ? [] : context.tools.composeServices(context);
  if (command.commands.length > 0)
    return command.commands
      .filter(({ hidden }) => !hidden)
      .map(({ name: text, short }) => ({ text, description: short }));
  const kind = operandKind(command.path, operands.length);
  if (kind === 'file') return fileCompletions(word, context);
  if (!kind) return [];
  const values = await objectCompletions(kind, context.engine());
  if (command.path === 'service scale') return values.map((one) => ({ ...one, text: `${one.text}=`, open: true }));
  return values.filter(({ text }) => !operands.includes(text));
}
