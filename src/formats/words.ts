/**
 * Splits a command as the docker command does, handling only whitespace, quotes, backslashes and comments. Throws its
 * error messages.
 */
export function splitWords(line: string): string[] {
  const words: string[] = [];
  let word: string | undefined;
  let quote: string | undefined;
  for (let at = 0; at < line.length; at++) {
    const char = line[at]!;
    if (quote === "'" || (quote === '"' && char !== '\\')) {
      if (char === quote) quote = undefined;
      else word += char;
    } else if (char === '\\') {
      if (++at >= line.length) throw new Error('EOF found after escape character');
      word = (word ?? '') + line[at]!;
    } else if (char === '"' || char === "'") {
      quote = char;
      word ??= '';
    } else if (/[ \t\r\n]/.test(char)) {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else if (char === '#' && word === undefined) {
      const end = line.indexOf('\n', at);
      at = end < 0 ? line.length : end;
    } else word = (word ?? '') + char;
  }
  if (quote !== undefined) throw new Error('EOF found when expecting closing quote');
  if (word !== undefined) words.push(word);
  return words;
}

export const singleQuoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** Matches a quote, and a backslash that fish would take for an escape between single quotes. */
const endsQuotes = /'|\\(?=[\\']|$)/g;

/** Quotes a word so that fish reads it as a POSIX shell does. */
export const quoteForAnyShell = (text: string): string => `'${text.replace(endsQuotes, "'\\$&'")}'`;

/** Quotes a word for a shell if necessary. Each value in a printed command goes through this function. */
export const quoteIfNeeded = (text: string) => (/^[\w./:=@%+,-]+$/.test(text) ? text : quoteForAnyShell(text));

/** Builds a comment for the user's shell. A line break would end it, and make the rest a command. */
export const commentLine = (text: string): string => `# ${text.replace(/[\r\n]+/g, ' ')}`;

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
