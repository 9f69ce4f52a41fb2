// Finds passwords in variables, and in the files that set variables.

import { isNaming, runnableValue, shownText } from '../../../formats/credentials';
import { isNamedCredential } from '../../../formats/credentials/names';
import type { LeftOut } from './left-out';

/** Whether a value of a file comes from a variable or a command. */
const isComputed = (value: string): boolean => /^\$\w+$|^`|\$[{(]/.test(value);

/** The value of a variable without its passwords. */
export function valueWithout(left: LeftOut, name: string, value: string): string {
  if (/^left-out-\d+$/.test(value)) return left.secret(value);
  // A word such as `Hello` leaves its variable, but programs and pages keep it.
  if (!isNamedCredential(name, value) && (isNaming(name, value) || /^[A-Z][A-Za-z]{0,6}$/.test(value)))
    left.name(value);
  return runnableValue(name, value, left.hide);
}

/** `NAME=value` without its passwords. */
export const variableWithout = (left: LeftOut, variable: string): string =>
  variable.replace(/^([^=]+)=(.*)/s, (_, name, value) => `${name}=${valueWithout(left, name, value)}`);

/** `pattern` has three groups: a name, the sign behind it, and a value that may be in quotes. */
const written = (left: LeftOut, text: string, pattern: RegExp): string =>
  text.replace(pattern, (all, name: string, sign: string, given: string) => {
    const [, quote = '', value = given] = /^(["'])(.*)\1$/s.exec(given) ?? [];
    return quote !== "'" && isComputed(value) ? all : name + sign + quote + valueWithout(left, name, value) + quote;
  });

/** A line such as `ENV A=1 B="2 3"` without its passwords. */
export const pairsWithout = (left: LeftOut, line: string): string =>
  written(left, line, /(?<!\S)([\w.-]+)(=)("(?:[^"\\]|\\.)*"|'[^']*'|(?:\\.|[^\s\\])+)/g);

/** A Dockerfile without the passwords of its variables, commands and labels. */
export const dockerfileWithout = (left: LeftOut, text: string): string =>
  text
    .replace(/^[ \t]*(?:CMD|ENTRYPOINT|HEALTHCHECK|LABEL)\s(?:.*\\\r?\n)*.*/gim, (line) => shownText(line, left.hide))
    .replace(
      /^([ \t\uFEFF]*(?:ONBUILD +)?(?:ENV|ARG)\s)((?:.*\\[ \t]*\r?\n(?:\s*#.*\r?\n)*)*.*)/gim,
      (_, start, rest) => {
        const oldForm = /^(\s*[\w.-]+)([ \t]+)([^\s\\].*)/;
        return (
          start + (/env/i.test(start) && oldForm.test(rest) ? written(left, rest, oldForm) : pairsWithout(left, rest))
        );
      },
    );

export const isSecretFile = (path: string): boolean => /^(?:\/var)?\/run\/secrets\//.test(path);

/** The text of a file in an image, a container or a volume, without secrets. */
export function fileWithout(left: LeftOut, path: string, text: string): string {
  if (isSecretFile(path)) return left.secret(text);
  if (path.includes('/.git/')) return '';
  if (path.endsWith('/.docker/config.json')) return '{}';
  const line = /(?<![\w.-])([\w.-]+)([ \t]*=[ \t]*)("[^"]*"|'[^']*'|\S(?:(?! #).)*)/g;
  if (/\/\.env\.[^/]*$|\.env$|\/\.npmrc$/.test(path)) return left.within(written(left, text, line));
  return left.within(/(?:docker|container)file[^/]*$/i.test(path) ? dockerfileWithout(left, text) : text);
}
