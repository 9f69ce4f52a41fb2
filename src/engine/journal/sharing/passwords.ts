// Finds passwords in variables, and in the files that set variables.

import { decoded } from '../../../formats/percent';
import type { LeftOut } from './left-out';

/** A variable with such a name holds a secret. */
const secretName =
  /PASS(?:WORD|WD|PHRASE)?(?:[\d_.-]|$)|_PWD$|SECRET|TOKEN|CREDENTIAL|(?:ACCESS|API|APP|ENCRYPTION|LICENSE|MASTER|PRIVATE|SIGNING)[_-]?KEY/i;

/** Whether such a variable has a switch, a length or the place of a secret. Containers don't start with a stand-in for those. */
const isSetting = (name: string, value: string): boolean =>
  /^(?:yes|no|true|false|on|off|[01]|\/run\/secrets\/\S+)$/i.test(value) ||
  /_(?:DIR|FILE|PATH)$/i.test(name) ||
  (/EXPIR|LENGTH|LIFETIME|TIMEOUT|TTL/i.test(name) && /^\d+[a-z]{0,3}$/.test(value));

/** The password in an address, and in a list such as `user=me,password=x`. */
const inAddress = /(:\/\/[^\s/:@]*:)([^\s/]+)(?=@)/g;
const inList = /((?:password|\bpass|\bpwd)=)([^\s"'&,;]+)/gi;

/** Whether a value of a file comes from a variable or a command. */
const isComputed = (value: string): boolean => /^\$\w+$|^`|\$[{(]/.test(value);

/** The value of a variable or an option without its passwords. */
export function valueWithout(left: LeftOut, name: string, value: string): string {
  if (secretName.test(name) && !isSetting(name, value)) return left.secret(value);
  if (/(?:DATABASE|DB|HOST|NAME|USER)$/i.test(name) && /^[\w.-]+$/.test(value)) left.name(value);
  return value
    .replace(inAddress, (all, start, password) => (isComputed(password) ? all : start + left.secret(decoded(password))))
    .replace(inList, (all, start, password) => (isComputed(password) ? all : start + left.secret(password)));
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

/** A Dockerfile without the passwords of its ENV and ARG. */
export const dockerfileWithout = (left: LeftOut, text: string): string =>
  text.replace(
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
