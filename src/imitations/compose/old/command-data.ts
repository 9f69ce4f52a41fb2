import { commandTexts, mainText } from './texts';

export interface ComposeOption {
  /** The option's long name, or its letter if it has no long name. */
  readonly name: string;
  readonly short?: string;
  /** The placeholder for the option's value. Undefined for a boolean flag. */
  readonly value?: string;
  readonly text: string;
}

export interface ComposeCommand {
  readonly name: string;
  readonly text: string;
  /**
   * The kind of positional arguments: `service` means service names, `command` a service followed by a command line.
   */
  readonly operands: 'service' | 'command' | 'none' | 'port';
  readonly options: readonly ComposeOption[];
  /** The text that `--help` prints. */
  readonly help: string;
}

const optionLine = /^ +(?:-(\w)(?:, |(?= )))?(?:--([\w-]+))?(?:[= ]([^\s-]\S*))?(?: +(.*))?$/;

/** Extracts the options from a help text as docopt does, from the lines that start with a dash. */
function optionsOf(help: string): ComposeOption[] {
  const options: ComposeOption[] = [];
  const lines =
    help
      .split(/^Options:\n/m)[1]
      ?.split(/^Commands:\n/m)[0]
      ?.split('\n') ?? [];
  for (const line of lines) {
    const [, short, long, value, text = ''] = /^ +-/.test(line) ? (optionLine.exec(line) ?? []) : [];
    const name = long ?? short;
    if (name !== undefined) options.push({ name, ...(short && { short }), ...(value && { value }), text });
    else if (line.trim() !== '' && options.length > 0) {
      const last = options.pop()!;
      options.push({ ...last, text: `${last.text} ${line.trim()}`.trim() });
    }
  }
  return options;
}

function operandsOf(help: string): ComposeCommand['operands'] {
  if (help.includes('PRIVATE_PORT')) return 'port';
  if (/SERVICE \[?COMMAND/.test(help)) return 'command';
  return /\[SERVICE(?:=NUM)?\.\.\.\]/.test(help) ? 'service' : 'none';
}

const helpOf = new Map(
  commandTexts
    .split(/^=== /m)
    .slice(1)
    .map((text): [string, string] => [text.slice(0, text.indexOf('\n')), text.slice(text.indexOf('\n') + 1)]),
);

/** The help's list of commands, which is also printed after an unknown command. */
export const commandList = mainText.slice(mainText.indexOf('Commands:\n'));

/** The commands of `docker-compose`, used for parsing, help and completion. */
export const composeCommands: readonly ComposeCommand[] = [...commandList.matchAll(/^ {2}(\S+) +(.*)$/gm)].map(
  ([, name = '', text = '']) => {
    const help = helpOf.get(name)!;
    return { name, text, operands: operandsOf(help), options: optionsOf(help), help };
  },
);

/** The global options of `docker-compose`, which come before the command. */
export const composeOptions: readonly ComposeOption[] = optionsOf(mainText);
