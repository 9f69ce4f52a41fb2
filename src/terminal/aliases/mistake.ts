/** A docker command that is passed a whole table where it expects IDs, like the talk's `drmai` alias (TALK-23). */
export interface Mistake {
  /** The inner command that prints the table, such as `docker images -a`. */
  readonly list: string;
  /** The outer command that gets the table as its arguments, such as `docker rmi`. */
  readonly command: string;
  /** The whole command line, corrected. */
  readonly right: string;
}

const inner =
  /\b(docker (?:rmi?|stop|kill|start|inspect|(?:container|image|volume|network|service|node) (?:rm|inspect|stop|kill|start))\b[^;|&$]*)\$\((docker (?:images|ps|(?:container|image|volume|network|service|node) ls|container ps)\b[^)|]*)\)/;

/** Returns true if a list command prints only names or IDs: it has `-q`, `--quiet` or `--format`. */
const isPlain = (list: string): boolean => /\s-[a-z]*q|\s--quiet|\s--format\b/.test(list);

/** Finds a table passed in place of IDs in a command or an alias's text. Returns undefined if there is none. */
export function findMissingQuietFlag(text: string): Mistake | undefined {
  const [whole, command = '', list = ''] = inner.exec(text) ?? [];
  if (whole === undefined || isPlain(list)) return undefined;
  // Turns `-a` into `-aq`, or appends `-q` if the command has no short option.
  const better = /\s-[a-z]+(?=\s|$)/.test(list) ? list.replace(/(\s-[a-z]+)(?=\s|$)/, '$1q') : `${list.trimEnd()} -q`;
  return { list: list.trim(), command: command.trim(), right: text.replace(list, better) };
}
