// Splits typed or pasted text into commands, which then run and fail independently.
import { delimitersOf, parseShell, ShellSyntaxError } from '../../simulation/unix/shell/syntax';

/**
 * Returns which construct of an incomplete command is still open. Returns undefined if the command is complete or has a
 * syntax error.
 */
function openPart(command: string): 'document' | 'other' | undefined {
  try {
    parseShell(command);
  } catch (error) {
    if (error instanceof ShellSyntaxError && error.incomplete)
      return error.message.includes('here-document') ? 'document' : 'other';
  }
  // The parser reports a `select` without its `do` as a syntax error, so detect that case here.
  return /(?<!\\)(?:\\\\)*\\$|(?:^|\n)\s*select \w+ in [^\n;]*;?$/.test(command) ? 'other' : undefined;
}

/** Returns the source text of each statement in a script, or an empty array on a syntax error. */
function statementsOf(text: string): string[] {
  try {
    return parseShell(text).statements.map(({ sourceText = '' }) => sourceText);
  } catch {
    return [];
  }
}

export const indentOf = (text = ''): number => text.search(/\S|$/);

/**
 * Returns the command that starts at line `begin`, with all its continuation lines. `first` replaces that first line.
 */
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
    // Reparsing a long command at every line takes seconds, so skip lines that can't end it. Only a single word ends a
    // here-document, and a block doesn't end before an indented line.
    const goesOn =
      open === 'document'
        ? !/^\s*\S+$/.test(line)
        : open && at - begin > 30 && indentOf(lines[at + 1]) > indentOf(command);
    if (!goesOn) open = openPart(command);
    // The parser treats an unclosed `$((` or `$'` as complete, so also compare with the whole script's statements.
    if (statements.some((one) => one.startsWith(`${command.trimStart()}\n`))) open ??= 'other';
    if (!open || at === lines.length - 1) return command;
  }
}

export const countLines = (text: string): number => text.split('\n').length;

/** Splits text into commands, removing `$ ` prompts copied from a tutorial. The last command may be incomplete. */
export function commandsOf(text: string): string[] {
  const commands: string[] = [];
  const lines = text.split('\n');
  const statements = statementsOf(text);
  for (let at = 0; at < lines.length; at += countLines(commands.at(-1)!))
    commands.push(commandAt(lines, at, lines[at]!.replace(/^\s*\$(?:\s+|$)/, ''), statements));
  return commands;
}

/** Returns true if a command is incomplete and needs more lines. */
export const isIncompleteCommand = (command = ''): boolean => openPart(command) !== undefined;

/** Returns the delimiter that would close a command's open here-document, if it has one. */
export function missingDelimiter(command = ''): string | undefined {
  if (openPart(command) !== 'document') return undefined;
  return delimitersOf(command).find((word) => !isIncompleteCommand(`${command}\n${word}`));
}
