import { commentLine, quoteForAnyShell, singleQuoted } from '../../formats/words';

export const shells = ['bash', 'zsh', 'fish', 'powershell'] as const;
export type Shell = (typeof shells)[number];

const quoted = /\\.|'[^']*'|"(?:\\.|[^"\\])*"/g;

/** Captures a comment. It also matches the quoted and escaped parts, in which a `#` starts none. */
const quotedOrComment = /\\.#*|'[^']*'|"(?:\\.|[^"\\])*"|(?<=^|[\s;&|])#(.*)/g;

/** Takes the comments out of an alias's text, because they would swallow its arguments, or the end of its function. */
function splitComments(text: string): { readonly command: string; readonly comments: readonly string[] } {
  const comments = [...text.matchAll(quotedOrComment)].flatMap(([, comment]) => comment?.trim() ?? []);
  const rest = text.replace(quotedOrComment, (part, comment) => (comment === undefined ? part : ''));
  return { command: comments.length > 0 ? rest.trim() : text, comments };
}

/** Captures a word with an argument outside quotes, as in `$1=$2`. It also matches the quoted parts, to skip them. */
const quotedOrArgument =
  /\\.|'[^']*'|"(?:\\.|[^"\\])*"|((?:[\w./:=@%+,-]*\$(?:[1-9@*]|\{[1-9@][^}]*\}))+[\w./:=@%+,-]*)/g;

const quoteArguments = (text: string): string =>
  text.replace(quotedOrArgument, (part, word?: string) => (word ? `"${word.replace('$*', '$@')}"` : part));

/**
 * Returns true if an alias's text must become a function: it uses an argument, such as `$1` or `"$@"`, and doesn't
 * define a function itself.
 */
function takesArguments(text: string): boolean {
  if (/\(\s*\)\s*[{(]|\bfunction\s/.test(text)) return false;
  return (
    quoteArguments(text)
      .match(quoted)
      ?.some((part) => /^".*(?<!\\)\$\{?[1-9@]/.test(part)) ?? false
  );
}

/** The fish and PowerShell equivalents of `"$@"`, `"${@:2}"` and `$1`. */
const argumentsIn = {
  fish: { all: '$argv', from: (number: number) => `$argv[${number}..]`, one: (number: number) => `$argv[${number}]` },
  powershell: {
    all: '@args',
    from: (number: number) => `@($args | Select-Object -Skip ${number - 1})`,
    one: (number: number) => `$($args[${number - 1}])`,
  },
};

function bodyFor(text: string, shell: Shell): string {
  if (shell === 'bash' || shell === 'zsh') return text;
  const { all, from, one } = argumentsIn[shell];
  return quoteArguments(text).replace(quoted, (part) => {
    if (!part.startsWith('"')) return part;
    if (part === '"$@"') return all;
    const first = /^"\$\{@:(\d)\}"$/.exec(part)?.[1];
    if (first) return from(Number(first));
    return part.replace(/(?<!\\)\$(?:([1-9])|\{([1-9])\})/g, (_, plain, braced) => one(Number(plain ?? braced)));
  });
}

/** Returns a one-line function definition. `body` must already be in the syntax of `shell`. */
export function functionLine(name: string, body: string, shell: Shell): string {
  const commands = body.replace(/[;\s]+$/, '');
  if (shell === 'fish') return `function ${name}; ${commands}; end`;

  // A command that runs in the background has its end already.
  const end = shell === 'powershell' || /(?<!\\)&$/.test(commands) ? '' : ';';
  return `function ${name} { ${commands}${end} }`;
}

/** Returns a function's line for a startup file. In bash and zsh, an alias of that name would hide the function. */
export function startupFunctionLine(name: string, body: string, shell: Shell): string {
  const line = functionLine(name, body, shell);
  return shell === 'bash' || shell === 'zsh' ? `unalias ${name} 2>/dev/null || true; ${line}` : line;
}

/**
 * Converts an alias's text for the Swarm terminal. If the arguments only come at the end, it stays a plain alias, so
 * that Tab still completes them.
 */
export function terminalAlias(name: string, text: string): string {
  const { command } = splitComments(text);
  const start = command.replace(/ "\$@"$/, '');
  return takesArguments(start) ? `${functionLine(`_${name}`, command, 'bash')}; _${name}` : start;
}

/** Returns the commands of an alias that `terminalAlias` has turned into a function. */
export const findFunctionBody = (alias: string): string | undefined =>
  /^function (_\S+) \{ (.*) \}; \1$/s.exec(alias)?.[2];

/** Matches one `docker` command whose words every shell can parse. */
const plainCommand = /^docker(?: (?:[\w./:=@%+,-]|'[^'\\]*'|"(?:[\w ./:=-]|\$[1-9@])*")+)+$/;

/**
 * Returns the lines that define an alias of the user's. A shell gives up a file at a function that it can't parse, so
 * any function but a plain one is parsed apart from the others.
 */
export function ownAliasLines(name: string, text: string, shell: Shell): string {
  const { command, comments } = splitComments(text);
  const line = aliasLine(name, command, shell);
  const mayBreakFile = takesArguments(command) && !plainCommand.test(command) && shell !== 'powershell';

  // Bash needs the empty line to recover from an unclosed quote.
  const definition = mayBreakFile ? `eval ${quoteForAnyShell(line)}\n` : line;
  return [...comments.map(commentLine), definition].join('\n');
}

/**
 * Returns the line for a shell's startup file that defines an alias, or a function if the alias takes arguments. `text`
 * is in bash syntax.
 */
export function aliasLine(name: string, text: string, shell: Shell): string {
  if (takesArguments(text)) return startupFunctionLine(name, bodyFor(text, shell), shell);
  // Fish and PowerShell each have their own syntax for `eval`, and `docker-machine env` needs `--shell` to print for
  // them.
  const evaluated = /^eval "?\$\((.*)\)"?$/
    .exec(text)?.[1]
    ?.replace('docker-machine env', `docker-machine env --shell ${shell}`);
  switch (shell) {
    case 'fish':
      return `alias ${name} '${(evaluated ? `${evaluated} | source` : text.replaceAll('$(', '(')).replace(/['\\]/g, '\\$&')}'`;
    case 'powershell':
      return `function ${name} { ${evaluated ? `${evaluated} | Invoke-Expression` : `${text} @args`} }`;
    default:
      return `alias ${name}=${singleQuoted(text)}`;
  }
}
