import { memoizeByObject } from '../../../runtime/once';
import { parseShell, ShellSyntaxError } from '../../../unix';
import { launchers } from '../../../unix/programs/processes/launchers';
import type { CommandNode, ScriptNode, SimpleCommandNode, StatementNode, WordNode } from '../../../unix/shell/syntax';

/** Returns a shell word's text, or undefined if it depends on a variable or command. */
export function literalText({ parts }: WordNode): string | undefined {
  let text = '';
  for (const part of parts) {
    if (part.type === 'DoubleQuoted') {
      const inner = literalText({ type: 'Word', parts: part.parts });
      if (inner === undefined) return undefined;
      text += inner;
    } else if (part.type === 'Literal' || part.type === 'SingleQuoted' || part.type === 'Escaped') text += part.value;
    else if (part.type === 'Glob') text += part.pattern;
    else return undefined;
  }
  return text;
}

function lastOf(command: CommandNode): readonly SimpleCommandNode[] {
  switch (command.type) {
    case 'SimpleCommand':
      return [command];
    case 'Group':
    case 'Subshell':
      return lastOfAll(command.body);
    case 'If':
      return [...command.clauses.flatMap(({ body }) => lastOfAll(body)), ...lastOfAll(command.elseBody ?? [])];
    case 'Case':
      return command.items.flatMap(({ body }) => lastOfAll(body));
    case 'FunctionDef':
      return lastOf(command.body);
    default:
      // A command in a loop is expected to exit, so it never counts as a script's last command.
      return [];
  }
}

function lastOfAll(statements: readonly StatementNode[]): readonly SimpleCommandNode[] {
  return statements.flatMap(({ pipelines, operators, background }, index) => {
    const isLast = index === statements.length - 1;
    const functions = pipelines.flatMap(({ commands }) => commands.filter(({ type }) => type === 'FunctionDef'));
    if (!isLast && !background) return functions.flatMap(lastOf);
    // In `server || exit 1`, the first command may be the last to run.
    const from = operators.at(-1) === '||' ? -2 : -1;
    return pipelines.slice(from).flatMap(({ commands }) => commands.flatMap(lastOf));
  });
}

/** A script that polls asks for these at each of its unknown commands. */
const lastWordsOf = memoizeByObject(({ statements }: ScriptNode) =>
  lastOfAll(statements).map(({ name, args }) => [...(name ? [name] : []), ...args].map(literalText)),
);

type Reader = (path: string) => string | undefined;

const deepest = 5;

/** Returns the text of the script that a command line runs: `sh -c TEXT`, `sh FILE` or an executable file. */
export function scriptRunBy(words: readonly string[], read: Reader): string | undefined {
  const option = words.findIndex((word) => /^-\w*c$/.test(word));
  if (option >= 0) return words[option + 1];
  const isShell = /^(?:.*\/)?(?:ba|da|a)?sh$/.test(words[0] ?? '');
  const file = isShell
    ? words.slice(1).find((word) => !word.startsWith('-'))
    : words.find((word) => word.includes('/'));
  if (file !== undefined) return read(file);
  // Most images keep their entrypoint script in these folders and call it by name.
  return words[0]?.endsWith('.sh') ? (read(`/usr/local/bin/${words[0]}`) ?? read(`/usr/bin/${words[0]}`)) : undefined;
}

/**
 * Returns true if a script ends with a command or starts it in the background, as it would a server. Earlier commands
 * exit, like the first in `npm run migrate && npm start`.
 */
export function scriptEndsWith(
  script: string,
  argv: readonly string[],
  read: Reader = () => undefined,
  depth = 0,
): boolean {
  try {
    return lastWordsOf(parseShell(script)).some((words) => {
      if (words.length > 0 && words.every((word) => word === undefined || argv.includes(word))) return true;
      // The command may follow a launcher such as `sudo`.
      const isLaunched = launchers.test(words[0] ?? '') && (words.includes(argv[0]) || words.at(-1) === undefined);
      if (isLaunched && (words.at(-1) ?? argv.at(-1)) === argv.at(-1)) return true;
      // A script may end by running another script.
      const next =
        depth < deepest &&
        scriptRunBy(
          words.filter((word) => word !== undefined),
          read,
        );
      return next ? scriptEndsWith(next, argv, read, depth + 1) : false;
    });
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error;
    return false;
  }
}
