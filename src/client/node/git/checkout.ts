// Turns a stored file into the form that Git would check out: with its filter, its encoding and its line ends.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { attempt } from '../../../api/errors';
import { say } from '../../../formats/message';
import type { UnreadChange } from '../../revision';
import { homeFolder } from '../home';
import type { Attributes } from './attributes';
import { readAttributes } from './attributes';
import type { Filter } from './base-folder';
import { BaseFolder } from './base-folder';
import { maxFileBytes } from './blobs';
import { Git } from './git';

/** With these attributes, Git itself has to convert a file. */
const conversions = ['filter', 'working-tree-encoding', 'ident'];
const lfsPointer = /^version https:\/\/git-lfs\.\S+\noid sha256:([\da-f]{64})\n/;
const maxPointerBytes = 1_024;
const falseValue = /^(?:false|no|off|0)$/i;
const bareLineFeed = /(?<!\r)\n/g;

export interface Change {
  /** The commit or tree before the change. */
  readonly base: string;
  /** The changed files by Git's paths, each with its stored form if the commit has it. */
  readonly files: ReadonlyMap<string, Buffer | undefined>;
  /** True if the caller trusts the repository's settings. */
  readonly runsFilters: boolean;
}

interface Settings {
  readonly values: Readonly<Partial<Record<string, string>>>;
  /** The absolute paths of the files that have them. */
  readonly files: ReadonlySet<string>;
}

const editedAttributes: UnreadChange = {
  reason: say('the change of .gitattributes alters how Git converts it'),
  step: say('Merge the change of .gitattributes first.'),
};

export class Checkout {
  readonly #base: BaseFolder;

  private constructor(
    private readonly git: Git,
    private readonly settings: Settings,
    private readonly attributes: Readonly<Record<'before' | 'now', ReadonlyMap<string, Attributes>>>,
    private readonly change: Change,
  ) {
    this.#base = new BaseFolder(git, change.base);
  }

  /** `names` are the files that may be converted. */
  static async open(git: Git, names: readonly string[], change: Change): Promise<Checkout> {
    const [settings, attributes] = await Promise.all([
      readSettings(git.folder),
      readAttributes(git, names, change.files),
    ]);
    return new Checkout(git, settings, attributes, change);
  }

  /** Follows the commit's own attributes. Returns `stored` itself if Git converts nothing. */
  async convert(name: string, id: string, stored: Buffer): Promise<Buffer | UnreadChange> {
    const attributes = this.attributes.before.get(name) ?? {};
    const { filter } = attributes;
    const { values } = this.settings;
    const kind = values[`filter.${filter}.process`] ? 'process' : 'smudge';
    const command = values[`filter.${filter}.${kind}`];
    if (command && filter === 'lfs') return this.#readLargeFile(name, stored);

    if (command || attributes['working-tree-encoding'] || attributes.ident === 'set') {
      // Git would follow the work tree's attributes.
      const now = this.attributes.now.get(name);
      if (conversions.some((key) => now?.[key] !== attributes[key])) return editedAttributes;

      if (command) return this.#runFilter(name, id, { name: String(filter), kind, command });
      return this.git.bytes(['cat-file', '--filters', `--path=${name}`, id]);
    }

    if (!this.#getsCarriageReturns(attributes, stored)) return stored;
    return Buffer.from(stored.toString('latin1').replace(bareLineFeed, '\r\n'), 'latin1');
  }

  #getsCarriageReturns({ text, eol }: Attributes, stored: Buffer): boolean {
    const isTakenForBinary = text !== 'set' && (stored.includes(0) || stored.includes('\r'));
    if (text === 'unset' || isTakenForBinary) return false;
    if (eol) return eol === 'crlf';

    const { 'core.autocrlf': automatic = 'false', 'core.eol': usual = 'native' } = this.settings.values;
    if (!falseValue.test(automatic)) return automatic !== 'input';
    return text !== undefined && (usual === 'crlf' || (usual === 'native' && process.platform === 'win32'));
  }

  /** Removes the temporary files. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.#base.remove();
  }

  async #runFilter(name: string, id: string, filter: Filter): Promise<Buffer | UnreadChange> {
    const reason = say('Git stores it through the filter {0}', filter.name);
    if (!this.change.runsFilters) return { reason, step: say('Trust this workspace, so that Git may run the filter.') };

    const source = this.#findChangedSettings();
    if (source !== undefined)
      return { reason, step: say('The filter depends on {0}, so merge the change of that file first.', source) };

    const { succeeded, out } = await this.#base.runFilter(filter, name, id);
    if (succeeded) return out;

    return {
      reason,
      step: say(
        'Make sure that the filter works with only the base’s files. Keep its key in .git or outside the checkout.',
      ),
    };
  }

  /** Finds a changed file that Git's settings include, or a changed link on the way to one. */
  #findChangedSettings(): string | undefined {
    const sources = [...this.settings.files].flatMap((file) => [file, attempt(() => fs.realpathSync(file)) ?? file]);

    return [...this.change.files.keys()].find((name) => {
      const changed = path.resolve(this.git.folder, name);
      return sources.some((file) => file === changed || file.startsWith(changed + path.sep));
    });
  }

  /** The filter of Git LFS would download a file that it lacks, so this reads the work tree and its store instead. */
  async #readLargeFile(name: string, stored: Buffer): Promise<Buffer | UnreadChange> {
    const [, hash] = lfsPointer.exec(stored.toString('utf8', 0, maxPointerBytes)) ?? [];
    if (hash === undefined) return stored;

    const common = path.resolve(this.git.folder, (await this.git.line('rev-parse', '--git-common-dir')) ?? '.git');
    const store = path.resolve(common, this.settings.values['lfs.storage'] ?? 'lfs', 'objects');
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
async function readSettings(folder: string): Promise<Settings> {
  const fields = await new Git(folder).list('config', '--list', '--show-origin');

  const values: Record<string, string> = {};
  const files = new Set<string>();
  for (let at = 0; at + 1 < fields.length; at += 2) {
    const [origin = '', entry = ''] = fields.slice(at, at + 2);
    const [name = '', ...lines] = entry.split('\n');
    values[name] = lines.length > 0 ? lines.join('\n') : 'true';
    files.add(path.resolve(folder, origin.replace('file:', '')));
  }

  const attributesFile = values['core.attributesfile'];
  if (attributesFile) files.add(path.resolve(folder, attributesFile.replace(/^~(?=\/)/, homeFolder)));
  return { values, files };
}
