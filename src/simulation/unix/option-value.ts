/** Returns the value of an option under any of its names, written as `--format TEMPLATE` or `--format=TEMPLATE`. */
export function optionValue(words: readonly string[], ...names: readonly string[]): string | undefined {
  for (const [index, word] of words.entries()) {
    if (names.includes(word)) return words[index + 1];
    const [name = '', value] = word.split(/=(.*)/s);
    if (value !== undefined && names.includes(name)) return value;
  }
  return undefined;
}
