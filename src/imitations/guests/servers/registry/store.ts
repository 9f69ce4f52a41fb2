import type { ImageDefinition } from '../../../../simulation/daemon/images/definition';
import type { Process, Program } from '../../../../simulation/unix';
import { toolName } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';

interface Manifest {
  readonly config?: { readonly digest: string };
  readonly layers?: readonly { readonly digest: string }[];
  readonly annotations?: Readonly<Record<string, string>>;
}

/** Parses a JSON object, and returns an empty object if the text is invalid. */
export function parseRegistryJson<Shape = Manifest>(text = ''): Partial<Shape> {
  try {
    return { ...JSON.parse(text) };
  } catch {
    return {};
  }
}

export const isDigest = (text: unknown): text is string => /^sha256:[0-9a-f]{64}$/.test(`${text}`);

/** Returns the digests of an image's configuration and layers. */
export const blobDigests = ({ config, layers }: Manifest): string[] =>
  [config, layers]
    .flat()
    .map((part) => part?.digest)
    .filter(isDigest);

/** Reads a registry's settings and the folders in which it stores images. */
export class RegistryStore {
  readonly settings: string | undefined;
  readonly root: string;

  constructor(private readonly process: Process) {
    const { fs, env, argv, cwd } = process;
    this.settings = fs.read(normalizePath(argv.findLast((word) => !word.startsWith('-')) ?? '', cwd));
    const inFile = /^\s*rootdirectory:\s*["']?(\/[^\s"']*)/m.exec(this.settings ?? '')?.[1];
    this.root = `${env.get('REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY') ?? inFile ?? '/var/lib/registry'}/docker/registry/v2`;
  }

  isOn(name: 'delete' | 'maintenance_readonly'): boolean {
    const { env } = this.process;
    const variable = `REGISTRY_STORAGE_${name.toUpperCase()}`;
    const inFile = new RegExp(`^\\s*${name.replace(/.*_/, '')}:\\s*(enabled:[^#\\n]*)`, 'm').exec(
      this.settings ?? '',
    )?.[1];
    return /\b(?:true|yes)\b/i.test(env.get(`${variable}_ENABLED`) ?? env.get(variable) ?? inFile ?? '');
  }

  blob = (digest: string): string => `${this.root}/blobs/sha256/${digest.slice(7, 9)}/${digest.slice(7)}`;
  read = (digest: string): string | undefined => this.process.fs.read(`${this.blob(digest)}/data`);
  manifests = (name: string): string => `${this.root}/repositories/${name}/_manifests`;
  list = (folder: string): readonly string[] => (this.process.fs.isFolder(folder) ? this.process.fs.list(folder) : []);
  tags = (name: string): readonly string[] => this.list(`${this.manifests(name)}/tags`);
  digestOf = (name: string, tag: string): string | undefined =>
    this.process.fs.read(`${this.manifests(name)}/tags/${tag}/current/link`);

  /** Lists the repositories recursively, as their names may contain slashes. */
  names(folder = `${this.root}/repositories`, above = ''): string[] {
    return this.list(folder).flatMap((name) => {
      if (name === '_manifests') return above.slice(0, -1);
      return name.startsWith('_') ? [] : this.names(`${folder}/${name}`, `${above}${name}/`);
    });
  }
}

/**
 * Returns the program for `registry garbage-collect [--dry-run] [--delete-untagged] FILE`, or undefined for other
 * commands.
 */
export function garbageCollector({ behaviour }: ImageDefinition, argv: readonly string[]): Program | undefined {
  const isOwn = behaviour.server === 'registry' && /^(?:registry|entrypoint\.sh)$/.test(toolName(argv[0] ?? ''));
  return isOwn && argv.includes('garbage-collect') && !argv.includes('--help') ? collect : undefined;
}

function collect(process: Process): number {
  const { argv, fs, stdout, stderr } = process;
  const store = new RegistryStore(process);
  const has = (letter: string, name: string) =>
    argv.some((word) => new RegExp(`^-\\w*${letter}|^--${name}(=true)?$`).test(word));
  const say = (line: string) => has('q', 'quiet') || stdout(`${line}\n`);
  const file = argv.slice(argv.indexOf('garbage-collect') + 1).find((word) => !word.startsWith('-'));
  if (store.settings === undefined || !fs.isFolder(`${store.root}/repositories`)) {
    const why = file ? `open ${file}: no such file or directory` : 'configuration path unspecified';
    const empty =
      'failed to garbage collect: failed to mark: filesystem: Path not found: /docker/registry/v2/repositories';
    stderr(store.settings === undefined ? `configuration error: ${why}\n` : empty);
    return 1;
  }
  const marked = new Set<string>();
  const untagged: string[] = [];
  for (const name of store.names()) {
    say(name);
    const revisions = `${store.manifests(name)}/revisions/sha256`;
    const tagged = store.tags(name).map((tag) => store.digestOf(name, tag));
    for (const hex of store.list(revisions).filter((one) => fs.exists(`${revisions}/${one}/link`))) {
      const digest = `sha256:${hex}`;
      if (has('m', 'delete-untagged') && !tagged.includes(digest)) {
        say(`manifest eligible for deletion: ${digest}`);
        untagged.push(`${revisions}/${hex}`);
        continue;
      }
      for (const part of [digest, ...blobDigests(parseRegistryJson(store.read(digest)))]) {
        say(`${name}: marking ${part === digest ? `manifest ${part} ` : `blob ${part}`}`);
        marked.add(part);
      }
    }
  }
  const blobs = `${store.root}/blobs/sha256`;
  const all = store.list(blobs).flatMap((start) => store.list(`${blobs}/${start}`).map((hex) => `sha256:${hex}`));
  const unused = all.filter((digest) => !marked.has(digest));
  say(`\n${marked.size} blobs marked, ${unused.length} blobs and ${untagged.length} manifests eligible for deletion`);
  for (const digest of unused) say(`blob eligible for deletion: ${digest}`);
  if (!has('d', 'dry-run')) for (const path of [...untagged, ...unused.map(store.blob)]) fs.remove(path);
  return 0;
}
