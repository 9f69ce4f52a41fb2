// Finds passwords in variables, and in the files that set variables.

import { holdsPlainName, runnableValue, shownText } from '../../../../formats/credentials';
import { isNamedCredential } from '../../../../formats/credentials/names';
import type { Redactor } from './redactor';

/** Returns true if a value in a file is computed from a variable or a command. */
const isComputed = (value: string): boolean => /^\$\w+$|^`|\$[{(]/.test(value);

/** Removes the passwords from a variable's value. */
export function redactValue(left: Redactor, name: string, value: string): string {
  if (/^left-out-\d+$/.test(value)) return left.secret(value);
  // A harmless word such as `Hello` is redacted in the variable itself, but not where it appears in programs and web
  // pages.
  if (!isNamedCredential(name, value) && (holdsPlainName(name, value) || /^[A-Z][A-Za-z]{0,6}$/.test(value)))
    left.name(value);
  return runnableValue(name, value, left.hide);
}

/** Removes the passwords from `NAME=value`. */
export const redactVariable = (left: Redactor, variable: string): string =>
  variable.replace(/^([^=]+)=(.*)/s, (_, name, value) => `${name}=${redactValue(left, name, value)}`);

/**
 * Removes the passwords from assignments. `pattern` has three groups: the name, the separator, and a value that may be
 * quoted.
 */
const redactAssignments = (left: Redactor, text: string, pattern: RegExp): string =>
  text.replace(pattern, (all, name: string, sign: string, given: string) => {
    const [, quote = '', value = given] = /^(["'])(.*)\1$/s.exec(given) ?? [];
    return quote !== "'" && isComputed(value) ? all : name + sign + quote + redactValue(left, name, value) + quote;
  });

/** Removes the passwords from a line such as `ENV A=1 B="2 3"`. */
export const redactPairs = (left: Redactor, line: string): string =>
  redactAssignments(left, line, /(?<!\S)([\w.-]+)(=)("(?:[^"\\]|\\.)*"|'[^']*'|(?:\\.|[^\s\\])+)/g);

/** Removes the passwords from a Dockerfile's variables, commands and labels. */
export const redactDockerfile = (left: Redactor, text: string): string =>
  text
    .replace(/^[ \t]*(?:CMD|ENTRYPOINT|HEALTHCHECK|LABEL)\s(?:.*\\\r?\n)*.*/gim, (line) => shownText(line, left.hide))
    .replace(
      /^([ \t\uFEFF]*(?:ONBUILD +)?(?:ENV|ARG)\s)((?:.*\\[ \t]*\r?\n(?:\s*#.*\r?\n)*)*.*)/gim,
      (_, start, rest) => {
        const oldForm = /^(\s*[\w.-]+)([ \t]+)([^\s\\].*)/;
        return (
          start +
          (/env/i.test(start) && oldForm.test(rest) ? redactAssignments(left, rest, oldForm) : redactPairs(left, rest))
        );
      },
    );

export const isSecretFile = (path: string): boolean => /^(?:\/var)?\/run\/secrets\//.test(path);

/** Removes the secrets from a file in an image, a container or a volume. */
export function redactFile(left: Redactor, path: string, text: string): string {
  if (isSecretFile(path)) return left.secret(text);
  if (path.includes('/.git/')) return '';
  if (path.endsWith('/.docker/config.json')) return '{}';
  const line = /(?<![\w.-])([\w.-]+)([ \t]*=[ \t]*)("[^"]*"|'[^']*'|\S(?:(?! #).)*)/g;
  if (/\/\.env\.[^/]*$|\.env$|\/\.npmrc$/.test(path)) return left.within(redactAssignments(left, text, line));
  return left.within(/(?:docker|container)file[^/]*$/i.test(path) ? redactDockerfile(left, text) : text);
}
