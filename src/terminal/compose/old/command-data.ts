import { commandTexts, mainText } from './texts';

export interface ComposeOption {
  /** The long name, or the letter of one that has none. */
  readonly name: string;
  readonly short?: string;
  /** Name of its value; without one it is a switch. */
  readonly value?: string;
  readonly text: string;
}

export interface ComposeCommand {
  readonly name: string;
  readonly text: string;
  /** What follows the options: `service` names of services, `command` a service and words of its own. */
  readonly operands: 'service' | 'command' | 'none' | 'port';
  readonly options: readonly ComposeOption[];
  /** What `--help` prints. */
  readonly help: string;
}

const optionLine = /^ +(?:-(\w)(?:, |(?= )))?(?:--([\w-]+))?(?:[= ]([^\s-]\S*))?(?: +(.*))?$/;

/** Reads the options of a help text as docopt does: lines that begin with a dash. */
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

/** The list of commands, with which a wrong one is answered, too. */
export const commandList = mainText.slice(mainText.indexOf('Commands:\n'));

/** The commands of docker-compose, for reading, help and completion. */
export const composeCommands: readonly ComposeCommand[] = [...commandList.matchAll(/^ {2}(\S+) +(.*)$/gm)].map(
  ([, name = '', text = '']) => {
    const help = helpOf.get(name)!;
    return { name, text, operands: operandsOf(help), options: optionsOf(help), help };
  },
);

/** Options before the command. */
export const composeOptions: readonly ComposeOption[] = optionsOf(mainText);
