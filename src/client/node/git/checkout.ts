// Turns a stored file into the form that Git would check out: with its filter, its encoding and its line ends.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { say } from '../../../formats/message';
import type { UnreadChange } from '../../revision';
import { maxFileBytes } from './blobs';
import { Git } from './git';

type Values = Readonly<Partial<Record<string, string>>>;

const attributeNames = ['filter', 'working-tree-encoding', 'ident', 'text', 'eol'];
const lfsPointer = /^version https:\/\/git-lfs\.\S+\noid sha256:([\da-f]{64})\n/;
const maxPointerBytes = 1_024;
const filterMilliseconds = 30_000;
const falseValue = /^(?:false|no|off|0)$/i;
const bareLineFeed = /(?<!\r)\n/g;

export class Checkout {
  private constructor(
    private readonly git: Git,
    private readonly settings: Values,
    private readonly attributes: ReadonlyMap<string, Values>,
    private readonly runsFilters: boolean,
  ) {}

  /** `names` are the files that may be converted. */
  static async open(git: Git, names: readonly string[], runsFilters: boolean): Promise<Checkout> {
    if (names.length === 0) return new Checkout(git, {}, new Map(), runsFilters);

    const [settings, attributes] = await Promise.all([readSettings(git.folder), readAttributes(git, names)]);
    return new Checkout(git, settings, attributes, runsFilters);
  }

  /** Returns `stored` itself if Git converts nothing. */
  async convert(name: string, id: string, stored: Buffer): Promise<Buffer | UnreadChange> {
    const attributes = this.attributes.get(name) ?? {};
    const { filter } = attributes;
    const isFiltered = ['smudge', 'process'].some((key) => this.settings[`filter.${filter}.${key}`]);

    if (isFiltered && filter === 'lfs') return this.#readLargeFile(name, stored);
    if (isFiltered) return this.#runFilter(name, id, String(filter));
    if (attributes['working-tree-encoding'] || attributes.ident === 'set')
      return this.git.bytes(['cat-file', '--filters', `--path=${name}`, id]);

    if (!this.#getsCarriageReturns(attributes, stored)) return stored;
    return Buffer.from(stored.toString('latin1').replace(bareLineFeed, '\r\n'), 'latin1');
  }

  #getsCarriageReturns({ text, eol }: Values, stored: Buffer): boolean {
    const isTakenForBinary = text !== 'set' && (stored.includes(0) || stored.includes('\r'));
    if (text === 'unset' || isTakenForBinary) return false;
    if (eol) return eol === 'crlf';

    const { 'core.autocrlf': automatic = 'false', 'core.eol': usual = 'native' } = this.settings;
    if (!falseValue.test(automatic)) return automatic !== 'input';
    return text !== undefined && (usual === 'crlf' || (usual === 'native' && process.platform === 'win32'));
  }

  async #runFilter(name: string, id: string, filter: string): Promise<Buffer | UnreadChange> {
    const reason = say('Git stores it through the filter {0}', filter);
    if (!this.runsFilters) return { reason, step: say('Trust this workspace, so that Git may run the filter.') };

    // Unless a filter is required, Git hides its failure and prints the stored form.
    const git = new Git(this.git.folder, [`filter.${filter}.required=true`]);
    const { succeeded, out } = await git.attempt(
      ['cat-file', '--filters', `--path=${name}`, id],
      '',
      filterMilliseconds,
    );
    return succeeded ? out : { reason, step: say('Make sure that the filter works here, and has its key.') };
  }

  /** The filter of Git LFS would download a file that it lacks, so this reads the work tree and its store instead. */
  async #readLargeFile(name: string, stored: Buffer): Promise<Buffer | UnreadChange> {
    const [, hash] = lfsPointer.exec(stored.toString('utf8', 0, maxPointerBytes)) ?? [];
    if (hash === undefined) return stored;

    const common = path.resolve(this.git.folder, (await this.git.line('rev-parse', '--git-common-dir')) ?? '.git');
    const store = path.resolve(common, this.settings['lfs.storage'] ?? 'lfs', 'objects');
    for (const file of [path.join(this.git.folder, name), path.join(store, hash.slice(0, 2), hash.slice(2, 4), hash)]) {
      const stats = fs.lstatSync(file, { throwIfNoEntry: false });
      const bytes = stats?.isFile() && stats.size <= maxFileBytes ? fs.readFileSync(file) : undefined;
      if (bytes && createHash('sha256').update(bytes).digest('hex') === hash) return bytes;
    }

    return {
      reason: say('Git LFS lacks its earlier version here, or that is too large'),
      step: say('Run "git lfs fetch" for the base.'),
    };
  }
}

/** Reads the settings as the user has them, with all filters. A key without a value means true. */
async function readSettings(folder: string): Promise<Values> {
  const pairs = (await new Git(folder).list('config', '--list')).map((entry) => {
    const [name = '', ...lines] = entry.split('\n');
    return [name, lines.length > 0 ? lines.join('\n') : 'true'];
  });
  return Object.fromEntries(pairs);
}

async function readAttributes(git: Git, names: readonly string[]): Promise<Map<string, Values>> {
  const input = names.map((name) => `${name}\0`).join('');
  const fields = String(await git.bytes(['check-attr', '-z', '--stdin', ...attributeNames], input)).split('\0');

  const attributes = new Map<string, Values>();
  for (let at = 0; at + 2 < fields.length; at += 3) {
    const [name = '', key = '', value] = fields.slice(at, at + 3);
    if (value !== 'unspecified') attributes.set(name, { ...attributes.get(name), [key]: value });
  }
  return attributes;
}
