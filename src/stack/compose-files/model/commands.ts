import type { YamlMap } from '../../yaml/values';
import { isMap } from '../../yaml/values';
import { mapYamlValues } from '../merge';

/**
 * Matches one piece of an argument: a quoted string, an escaped character, a substitution (kept as is) or a plain
 * character.
 */
const piece = /'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)|`[^`]*`|\$\([^)]*\)|[^\s'"\\`();&|<>]/sy;

/**
 * Splits a command into arguments as `docker compose` does. Unlike `docker stack`, it doesn't recognize comments, and
 * it drops everything from the first shell operator on: `npm install && npm start` only installs.
 */
export function commandWords(line: string): string[] {
  const words: string[] = [];
  let word: string | undefined;
  let at = 0;
  while (at < line.length && !';&|<>'.includes(line[at]!)) {
    piece.lastIndex = at;
    const found = piece.exec(line);
    if (found) word = (word ?? '') + (found[1] ?? found[2]?.replace(/\\(.)/gs, '$1') ?? found[3] ?? found[0]);
    else if (!/\s/.test(line[at]!)) throw new Error('invalid command line string');
    else if (word !== undefined) words.push(word);
    if (!found) word = undefined;
    at += found?.[0].length ?? 1;
  }
  // The digit in `2>` is part of the operator, not an argument.
  return word === undefined || (line[at] === '>' && /^\d/.test(word)) ? words : [...words, word];
}

/** Splits every `command` and `entrypoint` string in a Compose file into a list of arguments. */
export function withCommands(file: YamlMap): YamlMap {
  if (!isMap(file.services)) return file;
  const services = mapYamlValues(file.services, (service, name) =>
    mapYamlValues(service, (value, key) => {
      if (typeof value !== 'string' || (key !== 'command' && key !== 'entrypoint')) return value;
      try {
        return commandWords(value);
      } catch (error) {
        const why = `error decoding 'services[${name}].${key}': ${(error as Error).message}`;
        throw new Error(`decoding failed due to the following error(s):\n\n${why}`);
      }
    }),
  );
  return { ...file, services };
}
