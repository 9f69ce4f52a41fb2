import { nginxFormsOf } from '../../formats/proxies/nginx/table';
import type { Files } from '../../simulation/unix/files';
import { normalizePath } from '../../simulation/unix/files/file-system';

/** A directive of nginx's configuration, with its block if it has one. */
export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block: readonly Directive[] | undefined;
  readonly file: string;
  readonly line: number;
}

export type Readable = Pick<Files, 'isFolder' | 'list' | 'read'>;

/** Returns a block's directives that have the given name. */
export const nginxDirectivesNamed = (block: readonly Directive[] | undefined, name: string): readonly Directive[] =>
  (block ?? []).filter((one) => one.name === name);

/** An error in the configuration that stops nginx from starting, with nginx's own message. */
export class ConfigurationError extends Error {
  constructor(why: string, { file, line }: { readonly file: string; readonly line: number }) {
    super(`${why} in ${file}${file === commandLine ? '' : `:${line}`}`);
  }
}

/** The file name reported for directives given with `-g`. */
export const commandLine = 'command line';

interface Token {
  readonly text: string;
  readonly line: number;
  /** True if the token was quoted, so `{`, `}` and `;` are plain text. */
  readonly quoted: boolean;
}

const signs: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

/**
 * The blocks that each context may contain, with their letters in directives.json: `h` for `http`, `s` for its
 * `server`, and so on.
 */
const blocks: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  m: { events: 'e', http: 'h', mail: 'M', stream: 'H' },
  h: { server: 's', upstream: 'u' },
  s: { if: 'i', location: 'l' },
  l: { if: 'j', limit_except: 'x', location: 'l' },
  H: { server: 'S', upstream: 'U' },
  M: { server: 'R' },
};

function takesAsMany(takes: string, count: number): boolean {
  if (takes.includes('*')) return true;
  if (takes.includes('+')) return count >= takes.split('+').length - 1;
  return takes.includes('f') ? count === 1 : takes.includes(String(count));
}

/** Returns nginx's error for a directive in a given context, if any. The checks run in nginx's order. */
function faultOf(name: string, args: readonly string[], opens: boolean, place: string): string | undefined {
  const rules = nginxFormsOf(name);
  if (!rules) return `unknown directive "${name}"`;
  const [, takes] = rules.find(([places]) => places === '*' || places.includes(place)) ?? [];
  if (takes === undefined) return `"${name}" directive is not allowed here`;
  if (opens && !takes.includes('{')) return `directive "${name}" is not terminated by ";"`;
  if (!opens && takes.includes('{')) return `directive "${name}" has no opening "{"`;
  if (!takesAsMany(takes, args.length)) return `invalid number of arguments in "${name}" directive`;
  if (takes.includes('f') && !/^(?:on|off)$/i.test(args[0]!))
    return `invalid value "${args[0]}" in "${name}" directive, it must be "on" or "off"`;
  return undefined;
}

interface Reading {
  /** The letter of the context that includes the file. Defaults to the main context. */
  readonly place?: string | undefined;
  /** Returns true if a directive may belong to an add-on module. */
  readonly isAdded?: (name: string) => boolean;
  readonly depth?: number;
}

function* tokens(text: string): Generator<Token> {
  let line = 1;
  const pattern =
    /(\s+)|(#[^\n]*)|"((?:[^"\\]|\\[\s\S])*)"|'((?:[^'\\]|\\[\s\S])*)'|([{};])|((?:[^\s;{\\]|\\[\s\S]|(?<=\$)\{)+)/g;
  for (const [all, , comment, double, single, sign, word] of text.matchAll(pattern)) {
    const quoted = double ?? single;
    if (quoted !== undefined)
      yield { text: quoted.replace(/\\(["'\\nrt])/g, (_, sign: string) => signs[sign] ?? sign), line, quoted: true };
    else if (comment === undefined && (sign ?? word) !== undefined)
      yield { text: (sign ?? word)!, line, quoted: false };
    if (all.includes('\n')) line += all.split('\n').length - 1;
  }
}

/** Parses a configuration file and the files it includes. Throws ConfigurationError. */
export function readConfiguration(
  files: Readable,
  file: string,
  { place: first = 'm', isAdded = () => false, depth = 0 }: Reading = {},
): readonly Directive[] {
  const text = files.read(file);
  if (text === undefined) throw new Error(`open() "${file}" failed (2: No such file or directory)`);
  // nginx takes a byte-order mark for a part of the first word, even in front of a comment.
  if (text.startsWith('\ufeff'))
    throw new ConfigurationError('unknown directive (the file starts with a byte-order mark; save it without one)', {
      file,
      line: 1,
    });
  const all = [...tokens(text)];
  let at = 0;
  // Blocks such as `map` and `types` have no context letter, because their lines aren't directives.
  const block = (inside: boolean, letter: string | undefined): Directive[] => {
    const directives: Directive[] = [];
    let words: Token[] = [];
    for (; ; at++) {
      const token = all[at];
      const place = { file, line: token?.line ?? text.split('\n').length };
      if (!token) {
        if (words.length > 0 && file === commandLine)
          throw new ConfigurationError('unexpected end of parameter, expecting ";"', place);
        if (words.length > 0 || inside)
          throw new ConfigurationError(
            `unexpected end of file, expecting ${words.length > 0 ? '";" or "}"' : '"}"'}`,
            place,
          );
        return directives;
      }
      const isSign = !token.quoted && /^[{};]$/.test(token.text);
      if (!isSign) {
        words.push(token);
        continue;
      }
      if (token.text === '}') {
        if (words.length > 0 || !inside) throw new ConfigurationError('unexpected "}"', place);
        return directives;
      }
      const [name, ...args] = words;
      if (!name) throw new ConfigurationError(`unexpected "${token.text}"`, place);
      words = [];
      const directive = { name: name.text, args: args.map((one) => one.text), file, line: token.line };
      const opens = token.text === '{';
      const isOwn = letter !== undefined && (nginxFormsOf(name.text) !== undefined || !isAdded(name.text));
      const fault = isOwn ? faultOf(name.text, directive.args, opens, letter) : undefined;
      if (fault !== undefined) throw new ConfigurationError(fault, place);
      if (opens) {
        at++;
        directives.push({ ...directive, block: block(true, letter && blocks[letter]?.[name.text]) });
      } else if (name.text === 'include' && depth < 10) {
        const paths = included(files, directive.args[0] ?? '');
        // Keeps the `include` directive if its file is missing.
        if (paths.length === 0 && !directive.args[0]?.includes('*'))
          directives.push({ ...directive, block: undefined });
        for (const path of paths)
          directives.push(...readConfiguration(files, path, { place: letter ?? '', isAdded, depth: depth + 1 }));
      } else directives.push({ ...directive, block: undefined });
    }
  };
  return block(false, first || undefined);
}

/** Returns the files that an `include` names. A pattern with `*` may match none. */
function included(files: Readable, pattern: string): readonly string[] {
  const path = normalizePath(pattern, '/etc/nginx');
  // A missing include file is skipped: the real image is assumed to have it, with no relevant directives.
  if (!path.includes('*')) return files.read(path) === undefined ? [] : [path];
  const folder = path.slice(0, path.lastIndexOf('/'));
  const pieces = path.slice(folder.length + 1).split('*');
  const test = new RegExp(`^${pieces.map(RegExp.escape).join('.*')}$`);
  if (!files.isFolder(folder)) return [];
  return files
    .list(folder)
    .filter((name) => test.test(name))
    .map((name) => `${folder}/${name}`);
}

/** Returns the value of a `NAME=VALUE` argument, or an empty string. */
export const namedArgument = (args: readonly string[], name: string): string =>
  args.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1) ?? '';
