import { sha1 } from '@noble/hashes/legacy.js';
import { bytesToHex, concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { bytesOf } from '../../../formats/octets';
import type { Process } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';

/**
 * Normalizes a remote address: `git@github.com:One/two.git` and `https://github.com/one/two/` both become
 * `github.com/one/two`.
 */
const placeOf = (address: string): string =>
  address
    .toLowerCase()
    .replace(/^(?:\w+:\/\/)?(?:[^@/]*@)?/, '')
    .replace(':', '/')
    .replace(/\/*$|\.git\/*$/, '');

/** Returns the repository's name without its owner, so that forks have the same name. */
const nameOf = (address: string): string => placeOf(address).replace(/^.*\//, '');

/** Reads a repository's branches, tags, settings and tracked paths from the plain files in its `.git` folder. */
export class Repository {
  private constructor(
    private readonly fs: Process['fs'],
    readonly folder: string,
    readonly gitFolder: string,
  ) {}

  /** Finds the repository that contains a folder. */
  static around(fs: Process['fs'], cwd: string): Repository | undefined {
    for (let at = cwd; ; at = normalizePath('..', at)) {
      const gitFolder = normalizePath('.git', at);
      if (fs.exists(`${gitFolder}/HEAD`)) return new Repository(fs, at, gitFolder);
      if (at === '/') return undefined;
    }
  }

  /**
   * Finds a local clone of an address, or of a fork of it, around the current folder or the shell's starting folder.
   */
  static at(address: string, { cwd, fs, outside }: Process): Repository | undefined {
    return [cwd, outside?.folder ?? cwd]
      .map((folder) => Repository.around(fs, folder))
      .find((here) => here && nameOf(here.setting('remote.origin.url') ?? '') === nameOf(address));
  }

  #read(path: string): string {
    return this.fs.read(`${this.gitFolder}/${path}`) ?? '';
  }

  /** The current branch's name, or undefined if HEAD is detached. */
  get branch(): string | undefined {
    return /^ref: refs\/heads\/(.+)$/m.exec(this.#read('HEAD'))?.[1];
  }

  /** Returns the references in a folder such as `refs/tags`, each with its commit. */
  references(folder: string): ReadonlyMap<string, string> {
    const found = new Map<string, string>();
    let last = '';
    for (const line of this.#read('packed-refs').split('\n')) {
      const [, commit = '', name = ''] = /^([0-9a-f]{40,}) (.+)$/.exec(line) ?? [];
      if (name.startsWith(`${folder}/`)) {
        last = name.slice(folder.length + 1);
        found.set(last, commit);
      } else if (line.startsWith('^') && last !== '') found.set(last, line.slice(1));
      else last = '';
    }
    const add = (inner: string): void => {
      const path = `${this.gitFolder}/${folder}${inner}`;
      if (!this.fs.isFolder(path)) found.set(inner.slice(1), (this.fs.read(path) ?? '').trim());
      else for (const name of this.fs.list(path)) add(`${inner}/${name}`);
    };
    if (this.fs.isFolder(`${this.gitFolder}/${folder}`)) add('');
    return found;
  }

  /** The files for a clone's `.git` folder, by path. */
  get plainFiles(): ReadonlyMap<string, string> {
    const packed = ['refs/heads', 'refs/tags'].flatMap((folder) =>
      [...this.references(folder)].map(([name, commit]) => `${commit} ${folder}/${name}\n`),
    );
    return new Map([
      ...['HEAD', 'config', 'index'].map((name): [string, string] => [name, this.#read(name)]),
      ['packed-refs', packed.join('')],
    ]);
  }

  /** Resolves a name to a commit hash. */
  commitOf(name: string): string | undefined {
    if (name === 'HEAD' || name === '@') {
      const { branch } = this;
      return branch === undefined ? this.#read('HEAD').trim() : this.references('refs/heads').get(branch);
    }
    if (/^[0-9a-f]{40}$/.test(name)) return name;
    for (const folder of ['refs/tags', 'refs/heads', 'refs/remotes']) {
      const commit = this.references(folder).get(name);
      if (commit !== undefined) return commit;
    }
    return undefined;
  }

  /** Returns a config value of the repository, such as `remote.origin.url`. */
  setting(name: string): string | undefined {
    const [, section = '', key = ''] = /^(.*)\.([^.]+)$/.exec(name.toLowerCase()) ?? [];
    let isHere = false;
    let found: string | undefined;
    for (const line of this.#read('config').split('\n')) {
      const [, title, inner] = /^\s*\[([^\s"\]]+)(?:\s+"(.*)")?\]/.exec(line) ?? [];
      if (title !== undefined) isHere = [title, inner].filter(Boolean).join('.').toLowerCase() === section;
      const [, word = '', value = ''] = /^\s*([\w-]+)\s*=\s*(.*?)\s*$/.exec(line) ?? [];
      if (isHere && word.toLowerCase() === key) found = value;
    }
    return found;
  }

  /** The tracked paths from the index, each with its blob hash. The hash is empty for symlinks and submodules. */
  get tracked(): ReadonlyMap<string, string> {
    const index = bytesOf(this.#read('index'));
    const view = new DataView(index.buffer, index.byteOffset, index.length);
    const found = new Map<string, string>();
    // Index version 4 compresses the paths and isn't parsed. Git writes it only on request.
    if (index.length < 12 || view.getUint32(4) > 3) return found;
    for (let at = 12, left = view.getUint32(8); left > 0; left--) {
      const begin = at + ((view.getUint16(at + 60) & 0x4000) === 0 ? 62 : 64);
      const end = index.indexOf(0, begin);
      const isFile = view.getUint32(at + 24) >> 12 === 0o10;
      const hash = isFile ? bytesToHex(index.subarray(at + 40, at + 60)) : '';
      found.set(new TextDecoder().decode(index.subarray(begin, end)), hash);
      // Each entry is padded with at least one zero byte to a multiple of eight bytes.
      at += Math.floor((end - at) / 8 + 1) * 8;
    }
    return found;
  }

  /** True if the index has uncommitted changes. Git invalidates the index's cached tree at the first such change. */
  get isStaged(): boolean {
    return /TREE.{4}\0-1 /s.test(this.#read('index'));
  }

  /** The tracked files that differ from the index. */
  get changed(): readonly string[] {
    return [...this.tracked].flatMap(([path, hash]) => {
      if (hash === '') return [];
      const text = this.fs.read(normalizePath(path, this.folder));
      if (text === undefined) return [path];
      const content = bytesOf(text);
      return bytesToHex(sha1(concatBytes(utf8ToBytes(`blob ${content.length}\0`), content))) === hash ? [] : [path];
    });
  }
}
