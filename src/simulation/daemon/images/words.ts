import { DaemonError } from '../../../api/errors';
import { translateWildcards } from '../../../formats/wildcards';
import { removeFitting } from '../../unix/shell/expansion/pattern';

/** Parses the words of a Dockerfile, with their quotes, backslashes and variables. */

type Variables = ReadonlyMap<string, string>;

/**
 * Matches `$NAME`, `${NAME:-other}`, `${NAME:+other}`, `${NAME:?message}`, `${NAME#prefix}`, `${NAME%suffix}` and
 * `${NAME/old/new}`.
 */
const variable = /\$(?:\{(\w+)(?:(:?[-+?]|##?|%%?|\/\/?)((?:[^{}]|\{[^{}]*\})*))?\}|(\w+|[@*#?$!-]))/.source;
const inDocuments = new RegExp(`\\\\.|${variable}`, 'gs');
const inQuotes = new RegExp(`\\\\["$\\\\]|${variable}`, 'g');
const inWords = new RegExp(`\\\\.|'[^']*'|"(?:[^"\\\\]|\\\\.)*"|["']|${variable}`, 'gs');

function read(text: string, pattern: RegExp, variables: Variables): string {
  return text.replace(pattern, (all, name?: string, operator?: string, word: string = '', plain?: string) => {
    if (all.startsWith('\\')) return all.slice(1);
    if (all === '"' || all === "'") {
      const why = `unexpected end of statement while looking for matching ${all === '"' ? 'double' : 'single'}-quote`;
      throw new DaemonError('invalid', `failed to process ${JSON.stringify(text)}: ${why}`);
    }
    if (all.startsWith("'")) return all.slice(1, -1);
    if (all.startsWith('"')) return read(all.slice(1, -1), inQuotes, variables);
    const value = variables.get(name ?? plain!);
    if (!operator) return value ?? '';
    if (/[#%]/.test(operator))
      return removeFitting(value ?? '', word, operator.startsWith('#') ? 'prefix' : 'suffix', operator.length > 1);
    if (operator.startsWith('/')) {
      const [old = '', fresh = ''] = word.split(/(?<!\\)\/(.*)/s).map((part) => expandWord(part, variables));
      const fitting = translateWildcards(old);
      return (value ?? '').replace(new RegExp(fitting, operator === '//' ? 'g' : ''), () => fresh);
    }
    const isSet = value !== undefined && (value !== '' || !operator.startsWith(':'));
    if (operator.endsWith('+')) return isSet ? expandWord(word, variables) : '';
    if (isSet) return value;
    if (operator.endsWith('?')) throw new DaemonError('invalid', `${name}: ${word || 'variable is not set'}`);
    return expandWord(word, variables);
  });
}

/** Removes a word's quotes and expands its variables, except inside single quotes. */
export const expandWord = (text: string, variables: Variables): string => read(text, inWords, variables);

/** Expands the variables in a heredoc. Quotes are kept, and a backslash escapes the next character. */
export const expandHeredoc = (text: string, variables: Variables): string => read(text, inDocuments, variables);

/** Splits a line into words before expansion, so a variable's value never splits a word. */
export const splitWords = (text: string): readonly string[] =>
  text.match(/(?:\\.|'[^']*'|"(?:[^"\\]|\\.)*"|\S)+/gs) ?? [];

/** Parses `a=b c="d e"` or the older form `a b c`. Throws 400 for a word without `=` among pairs. */
export function parsePairs(text: string, variables: Variables): readonly (readonly [string, string])[] {
  const words = splitWords(text);
  const [first = ''] = words;
  if (!first.includes('='))
    return [[expandWord(first, variables), expandWord(text.slice(first.length).trim(), variables)]];
  return words.map((word) => {
    const [name = '', value] = word.split(/=(.*)/s);
    if (value === undefined)
      throw new DaemonError('invalid', `Syntax error - can't find = in "${word}". Must be of the form: name=value`);
    return [expandWord(name, variables), expandWord(value, variables)];
  });
}

export function envToMap(env: readonly string[] = []): Map<string, string> {
  const variables = new Map<string, string>();
  for (const pair of env) {
    const equals = pair.indexOf('=');
    variables.set(pair.slice(0, equals), pair.slice(equals + 1));
  }
  return variables;
}
