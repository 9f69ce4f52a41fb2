// Parses Apache's configuration files, and finds the errors that make the official image exit.

import type { Process } from '../../../../simulation/unix';
import { toolName } from '../../../../simulation/unix';
import { looksStandIn } from '../../../../simulation/unix/built-program';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { optionValue } from '../../../../simulation/unix/option-value';
import { glob } from '../../../../simulation/unix/shell/expansion/glob';
import { unknownFilesMarker } from '../../languages/apps/libraries';
import patterns from './directives.json';

/** An Apache directive or section. The name is in lower case, and a section's name starts with `<`. */
export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block: Directive[];
}
export type Block = readonly Directive[];

export const directivesNamed = (block: Block, name: string): Block => block.filter((one) => one.name === name);
export const lastDirectiveArgs = (block: Block, name: string): readonly string[] =>
  directivesNamed(block, name).at(-1)?.args ?? [];

/** Returns the path of the file that enables a module in Debian's Apache. */
export const moduleFile = (name: string): string => `/etc/apache2/mods-enabled/${name}.load`;

const home = '/usr/local/apache2';
/** The configuration files of distribution packages, relative to `/etc`. The PHP image has a link to the last one. */
const packaged =
  'httpd/conf/httpd.conf httpd/conf.d/* apache2/httpd.conf apache2/apache2.conf apache2/ports.conf apache2/sites-enabled/* apache2/sites-available/000-default.conf'.split(
    ' ',
  );
const owners = Object.entries(patterns).map(([module, names]) => [module, new RegExp(`^(?:${names})$`)] as const);
/** Matches the modules for which the simulation knows every directive. */
const listed =
  /^(?:mpm_.*|auth[nz]_(?:core|file|host|groupfile|user)|access_compat|auth_basic|reqtimeout|filter|mime|log_config|env|headers|setenvif|version|unixd|status|autoindex|dir|alias|proxy(?:_http|_balancer)?|lbmethod_by.*|slotmem_shm|socache_shmcb|rewrite|ssl|expires|deflate|remoteip)$/;

/** Matches the modules that a packaged Apache loads without `a2enmod`. */
const usual =
  /^(?:access_compat|alias|auth_basic|authn_(?:core|file)|authz_(?:core|host|user)|autoindex|deflate|dir|env|filter|log_config|mime|mpm_prefork|negotiation|php[78]?|reqtimeout|setenvif|status|unixd|version)$/;

/** The most recently parsed configuration of each server process. */
const lastRead = new WeakMap<Process, ApacheConf>();

export class ApacheConf {
  /** True for the official image, the only one whose configuration files are all simulated and list its modules. */
  readonly isOfficial: boolean;
  readonly main: Directive[] = [];
  readonly #modules = new Set(['', 'so']);
  readonly #variables: Map<string, string>;
  readonly #seen = new Set<string>();
  /** Checks that run after all modules are loaded. Each returns an error message or false. */
  readonly #checks: (() => string | false)[] = [];
  /** The text that was read for each file pattern, used to detect changes. */
  readonly #sources = new Map<string, string>();
  #isUnknown = false;

  /** Returns a server's cached configuration, and parses it again if one of its files has changed. */
  static of(process: Process): ApacheConf {
    const last = lastRead.get(process);
    const isCurrent = last && [...last.#sources].every(([pattern, texts]) => last.#textsOf(pattern) === texts);
    const conf = isCurrent ? last : new ApacheConf(process);
    lastRead.set(process, conf);
    return conf;
  }

  constructor(
    private readonly process: Process,
    argv = process.argv,
  ) {
    const { env, fs } = process;
    this.#variables = new Map(env);
    this.isOfficial = env.get('HTTPD_VERSION')?.startsWith('2.4') ?? false;
    const words = /^(?:httpd|apachectl)/.test(toolName(argv[0] ?? '')) ? argv : [];
    const own = normalizePath(optionValue(words, '-f') ?? 'conf/httpd.conf', home);
    this.#isUnknown = !fs.exists(own) || / -(?:[Ccd]|D(?! ?FOREGROUND))/.test(words.join(' '));
    const others = this.isOfficial ? [] : packaged.slice(0, env.has('PHP_VERSION') ? undefined : -1);
    for (const path of [own, ...others]) this.#read(normalizePath(path, '/etc'), this.main);
  }

  has(module: string): boolean {
    if (this.isOfficial || this.#modules.has(module)) return this.#modules.has(module);
    return usual.test(module) || this.process.fs.stat(moduleFile(module), true) !== undefined;
  }

  /** True if the simulation knows every configuration file that the server would read. */
  get isChecked(): boolean {
    const { machine } = this.process;
    const isAssumed = machine?.mounts.some(({ assumed, target }) => assumed && !target.startsWith(`${home}/htdocs`));
    return this.isOfficial && !this.#isUnknown && !isAssumed && !this.process.hasTool(unknownFilesMarker);
  }

  /** The error message with which Apache rejects its configuration, if any. */
  get mistake(): string | undefined {
    // Images before 2.4.29 have their MPM built in.
    const isShared = !/^2\.4\.(?:1?\d|2[0-8])$/.test(this.process.env.get('HTTPD_VERSION') ?? '');
    const lacksMpm = isShared && ![...this.#modules].some((name) => name.startsWith('mpm_'));
    const first = lacksMpm
      ? 'AH00534: httpd: Configuration error: No MPM loaded.'
      : this.#checks.map((check) => check()).find(Boolean);
    return first && this.isChecked ? `${first}\n` : undefined;
  }

  /** Returns the directives of an `.htaccess` file. Apache doesn't check these at startup. */
  accessFile(file: string): Block {
    const [block, count]: [Directive[], number] = [[], this.#checks.length];
    this.#parse(this.process.fs.read(file) ?? '', file, block);
    this.#checks.length = count;
    return block;
  }

  #filesOf(pattern: string): readonly string[] {
    return glob(this.process.fs, pattern, '/') ?? [pattern];
  }

  #textsOf(pattern: string): string {
    return this.#filesOf(pattern).reduce((texts, file) => texts + (this.process.fs.read(file) ?? ''), '');
  }

  /** Appends the directives of all files that match a pattern to a block. */
  #read(pattern: string, block: Directive[]): void {
    this.#sources.set(pattern, this.#textsOf(pattern));
    for (const file of this.#filesOf(pattern)) {
      const text = this.#seen.has(file) ? undefined : this.process.fs.read(file);
      if (text === undefined) continue;
      this.#isUnknown ||= looksStandIn(text);
      this.#seen.add(file);
      this.#parse(text, file, block);
      if (this.isOfficial) this.#seen.delete(file);
    }
  }

  #parse(text: string, file: string, top: Directive[]): void {
    const { fs } = this.process;
    // The stack of open sections. `block` is undefined for a section whose condition is false.
    const open: { block: Directive[] | undefined; word?: string; number?: number }[] = [{ block: top }];
    let next = 1;
    for (const whole of text.split(/(?<!\\\r?)\n/)) {
      const number = next;
      next += whole.split('\n').length;
      if (/^\s*(?:#|$)/.test(whole)) continue;
      const line = whole
        .trim()
        .replace(/\\\r?\n/g, '')
        .replace(/^(<.*)>.*/, '$1')
        .replace(/\$\{(\w+)\}/g, (all, name) => this.#variables.get(name) ?? all);
      const [word = '', ...args] = [...line.matchAll(/"((?:\\.|[^"\\])*)"|'([^']*)'|\S+/g)].map(
        ([all, a, b]) => a?.replaceAll('\\"', '"') ?? b ?? all,
      );
      const [name, [first = '', second = ''], { block }] = [word.toLowerCase(), args, open.at(-1)!];
      const own: Directive = { name, args, block: [] };
      const isMet = /^<if(?:module|define|version)$/.test(name) ? this.#isMet(own) : undefined;
      if (name.startsWith('</')) open.length = Math.max(1, open.length - 1);
      else if (name.startsWith('<'))
        open.push({ block: block && isMet !== false ? (isMet ? block : own.block) : undefined, word, number });
      if (!block || !name || name.startsWith('</') || isMet !== undefined) continue;
      block.push(own);
      const path = normalizePath(first, /^\/etc\/\w+/.exec(file)?.[0] ?? home);
      const place = `Syntax error on line ${number} of ${file}:`;
      if (name === 'loadmodule') this.#modules.add(first.replace(/_module$/, ''));
      this.#isUnknown ||= /^<if(?:file|directive|section)$/.test(name) || (name === 'serverroot' && path !== home);
      if (name === 'define') this.#variables.set(first, second);
      if (/^include(?:optional)?$/.test(name)) this.#read(fs.isFolder(path) ? `${path}/*` : path, block);
      this.#checks.push(() => {
        // The simulated image lacks the real image's sample files in `extra/`, so including them is not an error.
        if (name === 'include' && !/\*|extra\/(?:httpd|proxy)-/.test(path) && !fs.exists(path))
          return `httpd: ${place} Could not open configuration file ${path}: No such file or directory`;
        if (name === 'documentroot' && block === this.main && !fs.isFolder(path))
          return `AH00526: ${place}\nDocumentRoot '${path}' is not a directory, or is not readable`;
        const [owner] = owners.find(([, names]) => names.test(name)) ?? [];
        const isValid =
          owner === undefined ? [...this.#modules].slice(2).some((one) => !listed.test(one)) : this.has(owner);
        return (
          !isValid &&
          `AH00526: ${place}\nInvalid command '${word}', perhaps misspelled or defined by a module not included in the server configuration`
        );
      });
    }
    const { word, number } = open.at(-1)!;
    if (word)
      this.#checks.unshift(
        () => `httpd: Syntax error on line ${number} of ${file}: ${file}:${number}: ${word}> was not closed.`,
      );
  }

  #isMet({ name, args }: Directive): boolean {
    const given = args.join('').replace(/^!/, '');
    if (name === '<ifversion') return /^>|2\.4/.test(given) && !given.startsWith('<');
    const isThere =
      name === '<ifdefine' ? this.#variables.has(given) : this.has(given.replace(/^mod_|_module$|\.c$/g, ''));
    return isThere !== args[0]?.startsWith('!');
  }
}
