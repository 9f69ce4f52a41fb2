import { sha1 } from '@noble/hashes/legacy.js';
import { bytesToHex, concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { bytesOf } from '../../../formats/octets';
import type { Process } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';

/** `git@github.com:One/two.git` and `https://github.com/one/two/` -> `github.com/one/two`. */
const placeOf = (address: string): string =>
  address
    .toLowerCase()
    .replace(/^(?:\w+:\/\/)?(?:[^@/]*@)?/, '')
    .replace(':', '/')
    .replace(/\/*$|\.git\/*$/, '');

/** The repository's name without its owner, which a fork has as well. */
const nameOf = (address: string): string => placeOf(address).replace(/^.*\//, '');

/** A repository as the plain files of its `.git` folder show it: branches, tags, settings and tracked paths. */
export class Repository {
  private constructor(
    private readonly fs: Process['fs'],
    readonly folder: string,
    readonly gitFolder: string,
  ) {}

  /** The repository that a folder is in. */
  static around(fs: Process['fs'], cwd: string): Repository | undefined {
    for (let at = cwd; ; at = normalizePath('..', at)) {
      const gitFolder = normalizePath('.git', at);
      if (fs.exists(`${gitFolder}/HEAD`)) return new Repository(fs, at, gitFolder);
      if (at === '/') return undefined;
    }
  }

  /** The repository of an address, or a fork of it, where the process is in a clone of it or its shell began in one. */
  static at(address: string, { cwd, fs, outside }: Process): Repository | undefined {
    return [cwd, outside?.folder ?? cwd]
      .map((folder) => Repository.around(fs, folder))
      .find((here) => here && nameOf(here.setting('remote.origin.url') ?? '') === nameOf(address));
  }

  #read(path: string): string {
    return this.fs.read(`${this.gitFolder}/${path}`) ?? '';
  }

  /** The name of the branch that is checked out; undefined where HEAD is a commit. */
  get branch(): string | undefined {
    return /^ref: refs\/heads\/(.+)$/m.exec(this.#read('HEAD'))?.[1];
  }

  /** Names in a folder of references, as `refs/tags`, with their commits. */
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

  /** Files in the `.git` folder of a clone, by path. */
  get plainFiles(): ReadonlyMap<string, string> {
    const packed = ['refs/heads', 'refs/tags'].flatMap((folder) =>
      [...this.references(folder)].map(([name, commit]) => `${commit} ${folder}/${name}\n`),
    );
    return new Map([
      ...['HEAD', 'config', 'index'].map((name): [string, string] => [name, this.#read(name)]),
      ['packed-refs', packed.join('')],
    ]);
  }

  /** The commit that a name means. */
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

  /** A setting of the repository, as `remote.origin.url`. */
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

  /** Paths of what it tracks, with the hashes of files' content, by its index. Links and submodules have none. */
  get tracked(): ReadonlyMap<string, string> {
    const index = bytesOf(this.#read('index'));
    const view = new DataView(index.buffer, index.byteOffset, index.length);
    const found = new Map<string, string>();
    // Later formats shorten the names, and git writes them when it is told to alone.
    if (index.length < 12 || view.getUint32(4) > 3) return found;
    for (let at = 12, left = view.getUint32(8); left > 0; left--) {
      const begin = at + ((view.getUint16(at + 60) & 0x4000) === 0 ? 62 : 64);
      const end = index.indexOf(0, begin);
      const isFile = view.getUint32(at + 24) >> 12 === 0o10;
      const hash = isFile ? bytesToHex(index.subarray(at + 40, at + 60)) : '';
      found.set(new TextDecoder().decode(index.subarray(begin, end)), hash);
      // At least one zero follows a name, and as many as make the length a multiple of eight.
      at += Math.floor((end - at) / 8 + 1) * 8;
    }
    return found;
  }

  /** Whether the index has changes that are in no commit: git takes its note of the whole tree away with the first. */
  get isStaged(): boolean {
    return /TREE.{4}\0-1 /s.test(this.#read('index'));
  }

  /** Tracked files that aren't as the index has them. */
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
