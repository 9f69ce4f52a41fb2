import { singleQuoted } from '../../formats/words';

export const shells = ['bash', 'zsh', 'fish', 'powershell'] as const;
export type Shell = (typeof shells)[number];

const quoted = /\\.|'[^']*'|"(?:\\.|[^"\\])*"/g;

/**
 * Returns true if an alias's text must become a function: it uses an argument in double quotes, such as `"$1"`, and
 * doesn't define a function itself.
 */
function takesArguments(text: string): boolean {
  if (/\(\s*\)\s*[{(]|\bfunction\s/.test(text)) return false;
  return text.match(quoted)?.some((part) => /^".*(?<!\\)\$\{?[1-9@]/.test(part)) ?? false;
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
  return text.replace(quoted, (part) => {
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
  return shell === 'powershell' ? `function ${name} { ${commands} }` : `function ${name} { ${commands}; }`;
}

/**
 * Converts an alias's text for the Swarm terminal. If the arguments only come at the end, it stays a plain alias, so
 * that Tab still completes them.
 */
export function terminalAlias(name: string, text: string): string {
  const start = text.replace(/ "\$@"$/, '');
  return takesArguments(start) ? `${functionLine(`_${name}`, text, 'bash')}; _${name}` : start;
}

/**
 * Returns the line for a shell's startup file that defines an alias, or a function if the alias takes arguments. `text`
 * is in bash syntax.
 */
export function aliasLine(name: string, text: string, shell: Shell): string {
  if (takesArguments(text)) return functionLine(name, bodyFor(text, shell), shell);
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
