import { shownOption, shownText, shownVariable, shownWords } from '../../formats/credentials';
import { quoteIfNeeded } from '../../formats/words';

/** A command for a POSIX shell: `text` is complete, and `shown` hides credentials. */
export interface DockerCommand {
  readonly text: string;
  readonly shown: string;
}

/** A flag's name without dashes, and its value (`true` for a switch). */
export type Flag = readonly [name: string, value: string | true];

export function dockerCommand(path: string, flags: readonly Flag[], ...operands: string[]): DockerCommand {
  const line = (show: typeof shownValue, last: readonly string[]) => {
    const words = flags.flatMap(([name, value]) => (value === true ? [`--${name}`] : [`--${name}`, show(name, value)]));
    return ['docker', path, ...[...words, ...last].map(quoteIfNeeded)].join(' ');
  };
  return { text: line((_, value) => value, operands), shown: line(shownValue, shownWords(operands)) };
}

export function shownValue(flag: string, value: string): string {
  if (flag.startsWith('env')) return shownVariable(value);
  if (!/label|opt$/.test(flag)) return shownText(value);
  return value.replace(/^([^=]*)=(.*)/s, (_, name, text) => `${name}=${shownOption(name, text)}`);
}

export const chainCommands = (commands: readonly DockerCommand[]): DockerCommand => ({
  text: commands.map(({ text }) => text).join(' && '),
  shown: commands.map(({ shown }) => shown).join(' && '),
});

export const toKeyValueStrings = (map: Readonly<Record<string, string>> | null | undefined): string[] =>
  Object.entries(map ?? {}).map(([key, value]) => `${key}=${value}`);

export const keyOfPair = (pair: string): string => pair.split('=', 1)[0]!;

/**
 * Returns the `--NAME-rm` and `--NAME-add` flags that turn one list into another. An added entry replaces the one with
 * the same key.
 */
export function changedEntries(
  name: string,
  before: readonly string[],
  after: readonly string[],
  key = keyOfPair,
): Flag[] {
  const kept = new Set(after.map(key));
  return [
    ...before.filter((entry) => !kept.has(key(entry))).map((entry): Flag => [`${name}-rm`, key(entry)]),
    ...after.filter((entry) => !before.includes(entry)).map((entry): Flag => [`${name}-add`, entry]),
  ];
}
