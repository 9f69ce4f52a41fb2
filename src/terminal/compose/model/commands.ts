import type { YamlMap } from '../../../stack/yaml/values';
import { isMap } from '../../../stack/yaml/values';
import { mapped } from './normalize';

/** One piece of a word: in quotes, behind a backslash, a substitution that stays as it is, or a plain character. */
const piece = /'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)|`[^`]*`|\$\([^)]*\)|[^\s'"\\`();&|<>]/sy;

/**
 * Splits a command as `docker compose` does. Unlike `docker stack`, it knows no comments, and drops all from the first
 * operator of a shell on: `npm install && npm start` only installs.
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
  // The number of `2>` belongs to the operator.
  return word === undefined || (line[at] === '>' && /^\d/.test(word)) ? words : [...words, word];
}

/** A file whose commands and entrypoints are lists. */
export function withCommands(file: YamlMap): YamlMap {
  if (!isMap(file.services)) return file;
  const services = mapped(file.services, (service, name) =>
    mapped(service, (value, key) => {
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
