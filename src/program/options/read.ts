import { existsSync } from 'node:fs';
import type { ParseArgsConfig } from 'node:util';
import { parseArgs } from 'node:util';
import { UsageError } from '../usage';
import type { CommandName } from './table';
import { commands, optionsOf } from './table';
import type { Command, Option } from './types';
import { didYouMean, formatChoices } from './words';

type OneValue<Entry> = Entry extends { choices: readonly (infer Choice)[] }
  ? Choice
  : Entry extends { value: string }
    ? string
    : boolean;

type Values<Options> = {
  readonly [Name in keyof Options]?: Options[Name] extends { isRepeatable: true } ? string[] : OneValue<Options[Name]>;
} & {
  readonly [Name in keyof Options as Options[Name] extends { default: string } ? Name : never]: OneValue<Options[Name]>;
};

/** The parsed options of a command. Their types follow from the table. */
export type OptionValues<Name extends CommandName> = Values<(typeof commands)[Name]['options']> & {
  readonly help?: boolean;
};

interface GivenOption {
  readonly name: string;
  readonly rawName: string;
  readonly value?: string;
  readonly inlineValue?: boolean;
}

/** Parses a command's options and arguments. Throws UsageError. */
export function readCommandLine<Name extends CommandName>(
  name: Name,
  args: readonly string[],
): { values: OptionValues<Name>; positionals: string[] } {
  const command: Command = commands[name];
  const options = optionsOf(command);
  const refusal = (mistake: string) => new UsageError(`${mistake}\nRun 'swarmscope ${name} --help' for its options`);

  // Node only splits the words here, because its strict mode explains mistakes badly.
  const { values, positionals, tokens } = parseArgs({
    args: [...args],
    options: forNode(options),
    strict: false,
    tokens: true,
  });
  for (const token of tokens) {
    const mistake = token.kind === 'option' && mistakeIn(token, args[token.index] ?? '', options);
    if (mistake) throw refusal(mistake);
  }
  if (positionals.length > 0 && !command.takes && !command.subcommands)
    throw refusal(`${name} takes only options, not '${positionals[0]}'`);

  if (!values.help) checkChoices(values, options);
  const read = Object.entries(values).map(([key, value]) => [key, readDockerForm(value, options[key])]);
  return { values: Object.fromEntries(read), positionals };
}

function readDockerForm(value: unknown, option: Option | undefined): unknown {
  if (option?.takesBoolean && typeof value === 'string') return trueWord.test(value);
  return option?.isFileList && Array.isArray(value) ? value.flatMap(splitFiles) : value;
}

/** Docker takes `-c a.yml,b.yml`. A file with a comma in its name stays one file. */
const splitFiles = (list: string): string[] => (existsSync(list) ? [list] : list.split(','));

/** Counts the words before a command's first argument, or before `--`. */
export function countOptionWords(name: CommandName, args: readonly string[]): number {
  const options = forNode(optionsOf(commands[name]));
  const { tokens } = parseArgs({ args: [...args], options, strict: false, tokens: true });
  return tokens.find(({ kind }) => kind !== 'option')?.index ?? args.length;
}

function forNode(options: Command['options']): ParseArgsConfig['options'] {
  const config = (option: Option) => ({
    type: option.value ? ('string' as const) : ('boolean' as const),
    multiple: option.isRepeatable ?? false,
    ...(option.short && { short: option.short }),
    ...(option.default && { default: option.default }),
  });
  return Object.fromEntries(Object.entries(options).map(([name, option]) => [name, config(option)]));
}

/** The words that Go reads as booleans. */
const trueWord = /^(?:1|t|T|true|TRUE|True)$/;
const falseWord = /^(?:0|f|F|false|FALSE|False)$/;

const looksLikeOption = /^-./s;

/** Says what is wrong with an option, which the user wrote as a part of `word`. */
function mistakeIn({ name, rawName, value, inlineValue }: GivenOption, word: string, options: Command['options']) {
  const option = Object.hasOwn(options, name) ? options[name] : undefined;
  if (!option) {
    const [typed = ''] = word.split('=', 1);
    return `unknown option: ${typed}${suggestOption(typed, options)}`;
  }

  if (option.takesBoolean && value !== undefined)
    return trueWord.test(value) || falseWord.test(value)
      ? undefined
      : `${rawName} must be true or false, not '${value}'`;
  if (!option.value) return value === undefined ? undefined : `${rawName} takes no value`;

  const missing = `${rawName} needs a value: ${option.choices ? formatChoices(option.choices) : option.value}`;
  if (value === undefined) return missing;
  if (!inlineValue && looksLikeOption.test(value))
    return `${missing}. If the value starts with a dash, write --${name}=${value}`;
  return undefined;
}

const leadingDashes = /^-+/;

/** Returns the end of a message about an unknown option, as `didYouMean` does. */
export function suggestOption(typed: string, options: Command['options']): string {
  return didYouMean(typed.replace(leadingDashes, ''), Object.keys(options), '--');
}

function checkChoices(values: Readonly<Record<string, unknown>>, options: Command['options']): void {
  for (const [name, { choices }] of Object.entries(options)) {
    const value = values[name];
    if (choices && typeof value === 'string' && !choices.includes(value))
      throw new UsageError(`--${name} must be ${formatChoices(choices)}, not '${value}'`);
  }
}
