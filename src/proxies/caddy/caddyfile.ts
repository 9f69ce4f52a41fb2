import type { Place } from '../../formats/place';
import { isCaddyDirective } from '../../formats/proxies/caddy';
/** One line of a Caddyfile, with the lines of its block. */
export interface Directive {
  readonly words: readonly string[];
  readonly block: readonly Directive[];
  /** True if the line has a block in braces, even an empty one. */
  readonly isOpen: boolean;
  /** The Caddyfile that has the directive. Only a site's outermost directives say this. */
  readonly origin?: Caddyfile;
}

/** A Caddyfile's text, and the file or the service's label that it comes from. */
export interface Caddyfile {
  readonly text: string;
  readonly declaredIn?: Place | undefined;
  readonly owner?: string | undefined;
}

/** A site's address. An empty host matches all names. */
interface Address {
  readonly host: string;
  readonly port: number;
  /** True if the site has its own certificate and port 80 redirects to it. */
  readonly isSecure: boolean;
  /** True if Caddy 2 uses TLS here by default. The simulation imitates that only for a name on port 443. */
  readonly mayBeSecure: boolean;
}

export interface CaddySite {
  readonly addresses: readonly Address[];
  readonly directives: readonly Directive[];
}

function blockOf(lines: string[]): Directive[] {
  const found: Directive[] = [];
  for (let line = lines.shift(); line !== undefined; line = lines.shift()) {
    const all = line.match(/"(?:\\.|[^"\\])*"|`[^`]*`|\S+/g) ?? [];
    const comment = all.findIndex((word) => word.startsWith('#'));
    const words = (comment < 0 ? all : all.slice(0, comment)).map((word) =>
      word.replace(/^(["`])(.*)\1$/s, '$2').replace(/\\"/g, '"'),
    );
    if (words[0] === '}') return found;
    const isOpen = words.at(-1) === '{';
    if (words.length > 0)
      found.push({ words: isOpen ? words.slice(0, -1) : words, block: isOpen ? blockOf(lines) : [], isOpen });
  }
  return found;
}

/** Splits an address like `https://example.com:8443` into scheme, host and port. Each may be missing. */
export function parseSiteAddress(text: string) {
  const [, scheme, host = '', port] = /^(?:(https?):\/\/)?([^:/]*)(?::(\d+))?/.exec(text) ?? [];
  return { scheme, host, port };
}

function addressOf(text: string): Address {
  const { scheme, host, port } = parseSiteAddress(text);
  const isPlain = scheme === 'http' || host === '' || (port !== undefined && port !== '443');
  const mayBeSecure = scheme ? scheme === 'https' : port === '443' || (host !== '' && port !== '80');
  return { host: host.toLowerCase(), port: Number(port ?? (isPlain ? 80 : 443)), isSecure: !isPlain, mayBeSecure };
}

/** Fills the arguments of an `import` into a snippet's `{args[0]}` placeholders, or the older `{args.0}`. */
const withArguments = (lines: readonly Directive[], given: readonly string[]): Directive[] =>
  lines.map(({ words, block, isOpen }) => ({
    words: words.map((word) => word.replace(/\{args[.[](\d+)\]?\}/g, (all, at) => given[Number(at)] ?? all)),
    block: withArguments(block, given),
    isOpen,
  }));

/** Parses a Caddyfile into directives, after expanding variables such as `{$DOMAIN:localhost}`. */
function linesOf(text: string, env: ReadonlyMap<string, string>): Directive[] {
  const filled = text.replace(
    /\{(?:\$([^}:]+)(?::([^}]*))?|env\.([^}]+))\}/g,
    (_, name?: string, usual = '', other = '') => env.get(name ?? other) ?? usual,
  );
  return blockOf(filled.split(/\r?\n/));
}

/** Returns the global options of Caddyfiles, and the imports beside their sites, which aren't read. */
export const globalOptionsOf = (origins: readonly Caddyfile[], env: ReadonlyMap<string, string>): Directive[] =>
  origins
    .flatMap(({ text }) => linesOf(text, env))
    .flatMap((line) => {
      if (line.words[0] === 'import') return line;
      return line.words.length === 0 ? line.block : [];
    });

/** Parses Caddyfiles into sites. A site may import a snippet from any of the files. */
export function readCaddyfiles(origins: readonly Caddyfile[], env: ReadonlyMap<string, string>): readonly CaddySite[] {
  const files = origins.map(({ text }) => linesOf(text, env));
  const snippets = new Map(files.flat().map(({ words, block }) => [/^\((.*)\)$/.exec(words[0] ?? '')?.[1], block]));
  const whole = (directives: readonly Directive[], depth = 0): Directive[] =>
    directives.flatMap(({ words, block, isOpen }) =>
      words[0] === 'import' && depth < 10 && snippets.has(words[1])
        ? whole(withArguments(snippets.get(words[1]) ?? [], words.slice(2)), depth + 1)
        : [{ words, block: whole(block, depth), isOpen }],
    );
  // Skips the unnamed block of global options. A file may also be a single site without braces.
  const sites = origins.flatMap((origin, at) => {
    const named = (files[at] ?? []).filter(({ words }) => words.length > 0 && !words[0]!.startsWith('('));
    const [first, ...rest] = named;
    const own = first && !first.isOpen ? [{ words: first.words, block: rest }] : named;
    return own.map(({ words, block }) => ({ words, block: whole(block).map((line) => ({ ...line, origin })) }));
  });
  // Several files may add directives to the same site.
  const joined = new Map<string, readonly Directive[]>();
  for (const { words, block } of sites) joined.set(words.join(','), [...(joined.get(words.join(',')) ?? []), ...block]);
  return [...joined].map(([names, block]) => ({
    addresses: names.split(',').filter(Boolean).map(addressOf),
    directives: block,
  }));
}

export const caddyVersionIn = (env: ReadonlyMap<string, string>): string | undefined =>
  env.get('CADDY_VERSION')?.replace(/^v/, '');

const namesIn = (directives: readonly Directive[]): string[] =>
  directives.flatMap(({ words: [name = ''], block }) => [
    name,
    ...(/^(?:handle|route)/.test(name) ? namesIn(block) : []),
  ]);

/** Returns Caddy's error message if a Caddyfile has an unknown directive. */
export function unknownDirective(file: string, text: string, env: ReadonlyMap<string, string>): string | undefined {
  const lines = text.split('\n');
  // Multi-line strings and imported files aren't parsed, so a Caddyfile that has them isn't checked.
  const isOpen = (line: string) => /<<|["`]/.test(line.replace(/"(?:\\.|[^"\\])*"|`[^`]*`|#.*/g, ''));
  if (lines.some((line) => isOpen(line) || /[,\\]\s*$/.test(line))) return undefined;
  const top = blockOf([...lines]);
  if (top.some(({ words }, at) => words[0] === 'import' || (at > 0 && words.length === 0))) return undefined;
  const names = readCaddyfiles([{ text }], env).flatMap(({ directives }) => namesIn(directives));
  const name = names.find((one) => /^[a-z_-]+$/.test(one) && !isCaddyDirective(one, '', caddyVersionIn(env)));
  const number = 1 + lines.findIndex((line) => line.trim().split(/\s/)[0] === name);
  return name && `Error: adapting config using caddyfile: ${file}:${number}: unrecognized directive: ${name}\n`;
}
