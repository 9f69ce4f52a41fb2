import { singleQuoted } from '../../formats/words';

export const shells = ['bash', 'zsh', 'fish', 'powershell'] as const;
export type Shell = (typeof shells)[number];

const quoted = /\\.|'[^']*'|"(?:\\.|[^"\\])*"/g;

/** Whether a text is the body of a function: it has an argument in double quotes, such as `"$1"`, and defines no function itself. */
function takesArguments(text: string): boolean {
  if (/\(\s*\)\s*[{(]|\bfunction\s/.test(text)) return false;
  return text.match(quoted)?.some((part) => /^".*(?<!\\)\$\{?[1-9@]/.test(part)) ?? false;
}

/** How other shells write `"$@"`, `"${@:2}"` and `$1`. */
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

/** A line that defines a function; its body is in that shell's language. */
export function functionLine(name: string, body: string, shell: Shell): string {
  const commands = body.replace(/[;\s]+$/, '');
  if (shell === 'fish') return `function ${name}; ${commands}; end`;
  return shell === 'powershell' ? `function ${name} { ${commands} }` : `function ${name} { ${commands}; }`;
}

/** The text as an alias of the Swarm terminal. Where the arguments only follow at the end, Tab still completes them. */
export function terminalAlias(name: string, text: string): string {
  const start = text.replace(/ "\$@"$/, '');
  return takesArguments(start) ? `${functionLine(`_${name}`, text, 'bash')}; _${name}` : start;
}

/** A line of a shell's start file that defines an alias, or a function if it takes arguments; its text is written for bash. */
export function aliasLine(name: string, text: string, shell: Shell): string {
  if (takesArguments(text)) return functionLine(name, bodyFor(text, shell), shell);
  // Two shells have words of their own for running what a command prints, and docker-machine speaks to each in its own.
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
