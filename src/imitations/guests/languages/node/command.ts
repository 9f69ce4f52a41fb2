/** A parsed `node` command line. */
export interface NodeCommand {
  /** The inline code given with `-e` or `-p`. */
  readonly code?: string;
  /** True if Node prints the value of the inline code. */
  readonly shows?: boolean;
  /** The script's path, or `-` for standard input. */
  readonly file?: string;
  readonly words: readonly string[];
  /** The modules that Node loads before the program. */
  readonly preloads: readonly string[];
  readonly envFiles: readonly string[];
}

const withValue =
  /^(?:-[Cepr]|-pe|--(?:conditions|env-file(?:-if-exists)?|eval|(?:experimental-)?loader|import|print|require|watch-path))$/;

/** Parses the arguments of `node`: `[OPTION...] [-e CODE | FILE] [ARG...]`. */
export function nodeCommand(words: readonly string[]): NodeCommand {
  const rest = [...words];
  const preloads: string[] = [];
  const envFiles: string[] = [];
  let code: string | undefined;
  let shows = false;
  while (/^-./.test(rest[0] ?? '')) {
    const [option = '', joined] = rest.shift()!.split(/=(.*)/s);
    if (option === '--') break;
    shows ||= /^-(?:pe?|-print)$/.test(option);
    if (!withValue.test(option) || (shows && rest[0] === '-e')) continue;
    const value = joined ?? rest.shift() ?? '';
    if (/^-(?:e|pe?|-eval|-print)$/.test(option)) code = value;
    else if (option.startsWith('--env-file')) envFiles.push(value);
    else if (/^-r$|import|loader|require/.test(option)) preloads.push(value);
  }
  if (code !== undefined) return { code, shows, words: rest, preloads, envFiles };
  return { ...(rest[0] !== undefined && { file: rest[0] }), words: rest.slice(1), preloads, envFiles };
}
