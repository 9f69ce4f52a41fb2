/** A command line of Node. */
export interface NodeCommand {
  /** The program itself, after `-e` or `-p`. */
  readonly code?: string;
  /** Node prints the value of the code. */
  readonly shows?: boolean;
  /** A file, or `-` for the input. */
  readonly file?: string;
  readonly words: readonly string[];
  /** Modules that Node loads before the program. */
  readonly preloads: readonly string[];
  readonly envFiles: readonly string[];
}

const withValue =
  /^(?:-[Cepr]|-pe|--(?:conditions|env-file(?:-if-exists)?|eval|(?:experimental-)?loader|import|print|require|watch-path))$/;

/** Reads the words behind `node`: `[OPTION...] [-e CODE | FILE] [WORD...]`. */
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
