// Finds words in a text.

export const wordSeparator = /[^\w-]+/;
const asWords = (text: string): string => ` ${text.split(wordSeparator).filter(Boolean).join(' ')} `;

/** True if a text has the words of `part` in a row, whatever punctuation separates them. */
export const containsWords = (text: string, part: string): boolean => asWords(text).includes(asWords(part));
