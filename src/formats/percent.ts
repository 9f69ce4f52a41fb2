/** Reads the `%XX` of a part of an address. An invalid part stays as it is. */
export function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
