import { closestSpelling } from '../../formats/spelling';

/** Formats words as a choice: `a, b or c`. */
export function formatChoices(words: readonly string[]): string {
  return `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`;
}

/** Returns the end of a message about a mistyped or shortened word: `. Did you mean 'plan'?`, or nothing. */
export function didYouMean(word: string, candidates: readonly string[], prefix = ''): string {
  const longer = candidates.find((candidate) => word.length > 2 && candidate.startsWith(word));
  const meant = longer ?? closestSpelling(word, candidates);
  return meant === undefined ? '' : `. Did you mean '${prefix}${meant}'?`;
}

/** Breaks a paragraph into lines of at most `width` characters. A longer word stays whole. */
export function wrapWords(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < width) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}
