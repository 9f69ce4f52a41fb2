const wildcardOrText = /\*+|\?|[^*?]+/g;

/** Returns the source of a `RegExp` for a pattern in which `?` stands for one `character`, and `*` for any number. */
export function translateWildcards(pattern: string, character = '.'): string {
  return pattern.replace(wildcardOrText, (part) => {
    if (part === '?') return character;
    return part.startsWith('*') ? `${character}*` : RegExp.escape(part);
  });
}
