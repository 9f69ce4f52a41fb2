/** A command that gets a table where it wants IDs, as the talk's `drmai` (TALK-23). */
export interface Mistake {
  /** What lists: `docker images -a`. */
  readonly list: string;
  /** What gets its words: `docker rmi`. */
  readonly command: string;
  /** The whole text as it should be. */
  readonly right: string;
}

const inner =
  /\b(docker (?:rmi?|stop|kill|start|inspect|(?:container|image|volume|network|service|node) (?:rm|inspect|stop|kill|start))\b[^;|&$]*)\$\((docker (?:images|ps|(?:container|image|volume|network|service|node) ls|container ps)\b[^)|]*)\)/;

/** Whether a list prints names or IDs alone. */
const isPlain = (list: string): boolean => /\s-[a-z]*q|\s--quiet|\s--format\b/.test(list);

/** The mistake in a command or an alias's text; undefined when there is none of this kind. */
export function mistakeIn(text: string): Mistake | undefined {
  const [whole, command = '', list = ''] = inner.exec(text) ?? [];
  if (whole === undefined || isPlain(list)) return undefined;
  // `-a` becomes `-aq`; without an option of one letter there is one more.
  const better = /\s-[a-z]+(?=\s|$)/.test(list) ? list.replace(/(\s-[a-z]+)(?=\s|$)/, '$1q') : `${list.trimEnd()} -q`;
  return { list: list.trim(), command: command.trim(), right: text.replace(list, better) };
}
