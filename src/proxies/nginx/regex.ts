// Runs nginx's regular expressions, which are those of PCRE, with JavaScript's.

export function nginxRegex(text: string, ignoreCase = false): RegExp | undefined {
  try {
    return new RegExp(text.replace(/\(\?<(\w+)>/g, '(?<$1>').replace(/\(\?P</g, '(?<'), ignoreCase ? 'i' : '');
  } catch {
    return undefined;
  }
}

/** Matches the parts of PCRE that JavaScript accepts with another meaning. */
const pcreOnly = /\\[AzZhKQ]|\[:\w+:\]/;

/** Returns true if the simulation reads a regular expression as nginx does. */
export const isPortableRegex = (text: string): boolean => nginxRegex(text) !== undefined && !pcreOnly.test(text);
