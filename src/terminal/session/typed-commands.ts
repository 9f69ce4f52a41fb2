// Takes a typed or pasted text apart into commands, which run and fail one by one.
import { delimitersOf, parseShell, ShellSyntaxError } from '../../simulation/unix/shell/syntax';

/** The part of a command that needs more lines; undefined when it is whole or has a mistake. */
function openPart(command: string): 'document' | 'other' | undefined {
  try {
    parseShell(command);
  } catch (error) {
    if (error instanceof ShellSyntaxError && error.incomplete)
      return error.message.includes('here-document') ? 'document' : 'other';
  }
  // A `select` without its `do` is a mistake to the parser.
  return /(?<!\\)(?:\\\\)*\\$|(?:^|\n)\s*select \w+ in [^\n;]*;?$/.test(command) ? 'other' : undefined;
}

/** The texts of the statements of a script; none where it has a mistake. */
function statementsOf(text: string): string[] {
  try {
    return parseShell(text).statements.map(({ sourceText = '' }) => sourceText);
  } catch {
    return [];
  }
}

export const indentOf = (text = ''): number => text.search(/\S|$/);

/** The command that begins with `first` in place of the line `begin`, with the lines that it needs. */
export function commandAt(
  lines: readonly string[],
  begin: number,
  first: string,
  statements: readonly string[] = [],
): string {
  let command = first;
  let open: ReturnType<typeof openPart>;
  for (let at = begin; ; command += `\n${lines[++at]}`) {
    const line = lines[at]!;
    // To parse a long command at each line takes seconds. A single word ends a here-document, and no indented line follows a block.
    const goesOn =
      open === 'document'
        ? !/^\s*\S+$/.test(line)
        : open && at - begin > 30 && indentOf(lines[at + 1]) > indentOf(command);
    if (!goesOn) open = openPart(command);
    // The parser takes an open `$((` or `$'` for whole.
    if (statements.some((one) => one.startsWith(`${command.trimStart()}\n`))) open ??= 'other';
    if (!open || at === lines.length - 1) return command;
  }
}

export const countLines = (text: string): number => text.split('\n').length;

/** The commands of a text, without the prompts `$ ` of the page that it was copied from. The last one may be open. */
export function commandsOf(text: string): string[] {
  const commands: string[] = [];
  const lines = text.split('\n');
  const statements = statementsOf(text);
  for (let at = 0; at < lines.length; at += countLines(commands.at(-1)!))
    commands.push(commandAt(lines, at, lines[at]!.replace(/^\s*\$(?:\s+|$)/, ''), statements));
  return commands;
}

/** Whether a command needs more lines. */
export const isOpen = (command = ''): boolean => openPart(command) !== undefined;

/** The line that would end the open here-document of a command. */
export function missingDelimiter(command = ''): string | undefined {
  if (openPart(command) !== 'document') return undefined;
  return delimitersOf(command).find((word) => !isOpen(`${command}\n${word}`));
}
