// Matches Perl's regular expressions.
import type { Match } from '../../../../simulation/unix/library/expression';
import { Expression, nativeRegExp, nestedQuantifiers } from '../../../../simulation/unix/library/expression';

/** Matches an escape, a character class, or a character whose meaning depends on the flags. */
const sign = /\\.|\[\^?\]?(?:\[:\w+:\]|\\.|[^\]\\])*\]|[$^.]/gs;

/** Yields the matches of a Perl regular expression in a string. Throws if the expression isn't simulated. */
export function* perlMatches(given: string, flags: string, text: string): Generator<Match, void> {
  const inline = /^\(\?([ims]+)\)/.exec(given);
  if (inline) return yield* perlMatches(given.slice(inline[0].length), flags + inline[1], text);
  const source = given.replace(sign, (one) => ({ '\\h': '[ \\t]', '\\R': '(?:\\r\\n|[\\n-\\r])' })[one] ?? one);
  const byLines = flags.includes('m');
  // Perl's `$` also matches before a final newline. The simulation's own regex engine can imitate that only for
  // single-line input.
  const isSubtle = !byLines && /(?<!\\)\$/.test(source) && /\n./s.test(text);
  if (!isSubtle && !/\(\?<?[=!]|\\[1-9KZ]/.test(source)) {
    const own = source.replace(sign, (one) => (one === '$' ? '(?m:$)' : one));
    // Skips a match of `^` at the very end of the text, where no new line starts.
    for (const match of Expression.of(`(?${flags.replace(/[^ims]/g, '')}:${own})`, { first: true }).all(text))
      if (match.start === 0 || match.start < text.length || !/^\^[^|]*$/.test(source)) yield match;
    return;
  }
  if (nestedQuantifiers.test(source) || /\|[^()]*\)[*+{]/.test(source))
    throw new Error('an expression that may never end');
  const signs: Readonly<Record<string, string>> = {
    $: byLines ? '(?![^\\n])' : '(?=\\n?$)',
    '^': byLines ? '(?:^|(?<=\\n)(?!$))' : '^',
    '.': flags.includes('s') ? '[\\s\\S]' : '[^\\n]',
    '\\A': '^',
    '\\z': '$',
    '\\Z': '(?=\\n?$)',
    '\\K': '(?<kept>)',
  };
  const own = source.replace(sign, (one) => {
    if (!signs[one] && /^\\(?![bBdDnrsStwWx])[A-Za-z]/.test(one)) throw new Error(one);
    return signs[one] ?? one;
  });
  for (const match of text.matchAll(nativeRegExp(own, flags.includes('i') ? 'dgi' : 'dg'))) {
    const kept = match.indices!.groups?.kept;
    const [start, end] = [kept?.[0] ?? match.index, match.index + match[0].length];
    const groups = match.filter((_, at) => at > 0 && (!kept || match.indices![at] !== kept));
    yield { start, end, groups: [text.slice(start, end), ...groups] };
  }
}
