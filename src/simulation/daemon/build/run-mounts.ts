import { DaemonError } from '../../../api/errors';
import { materializeBytes } from '../../../formats/lazy-bytes';
import { isAtOrBelow } from '../../../formats/paths';
import type { TarEntry } from '../../unix/archive/tar';
import type { FileFacts } from '../../unix/files/file-facts';
import type { FileSystem } from '../../unix/files/file-system';
import { normalizePath } from '../../unix/files/file-system';
import type { StoredFiles } from '../../unix/files/stored-files';
import { expandWord } from '../images/words';
import type { Instruction } from './dockerfile';
import { secretIn } from './secrets';

/** The options of `--mount=type=secret`. */
interface SecretMount {
  readonly id: string;
  /** The environment variable that receives the secret. */
  readonly env: string | undefined;
  readonly isRequired: boolean;
  /** The owner and mode of the secret's file, or undefined if the secret is only a variable. */
  readonly facts: FileFacts | undefined;
}

export interface RunMount {
  readonly type: string;
  readonly target: string;
  readonly source: string;
  /** The stage or image that contains the source, or undefined for the build context. */
  readonly from: string | undefined;
  readonly secret?: SecretMount;
}

export function parseRunMounts(
  { flags }: Instruction,
  variables: ReadonlyMap<string, string>,
  folder: string,
): RunMount[] {
  return flags
    .filter(([flag]) => flag === 'mount')
    .map(([, value]) => {
      const fields = expandWord(value, variables).split(',');
      const field = (name: RegExp) => fields.find((option) => name.test(option))?.replace(name, '');
      const [type = 'bind', target, source] = [/^type=/i, /^(?:target|dst|destination)=/i, /^(?:source|src)=/i].map(
        field,
      );
      const mount = {
        type,
        target: normalizePath(target ?? '.', folder),
        source: source ?? '.',
        from: field(/^from=/i),
      };
      if (type !== 'secret') return mount;
      const lastName = (path = '') => path.replace(/.*\//, '');
      const [id, env] = [source ?? field(/^id=/i) ?? lastName(target), field(/^env=/i)];
      const [uid = 0, gid = 0] = [/^uid=/i, /^gid=/i].map((name) => Number(field(name)) || 0);
      const facts = { uid, gid, mode: Number.parseInt(field(/^mode=/i) ?? '400', 8) & 0o7777 };
      const isRequired = fields.some((option) => /^required(?:=(?:1|t|true))?$/i.test(option));
      return {
        ...mount,
        target: normalizePath(target ?? `/run/secrets/${lastName(id)}`, folder),
        secret: { id, env, isRequired, facts: env && !target ? undefined : facts },
      };
    });
}

/**
 * Writes the files of a step's secrets and returns their variables. Throws if a required secret is missing from
 * `given`.
 */
export function writeSecrets(mounts: readonly RunMount[], given: readonly TarEntry[], files: FileSystem): string[] {
  return mounts.flatMap(({ target, secret }) => {
    if (!secret) return [];
    const data = secretIn(given, secret.id);
    if (!data && secret.isRequired) throw new DaemonError('system', `secret ${secret.id}: not found`);
    if (data && secret.facts) {
      files.write(target, data);
      files.change(target, secret.facts);
    }
    return secret.env ? `${secret.env}=${new TextDecoder().decode(data && materializeBytes(data))}` : [];
  });
}

/**
 * Returns a step's changes without those inside its bind and tmpfs mounts. `before` holds the image's links before the
 * step.
 */
export function withoutMountChanges(
  mounts: readonly RunMount[],
  { files = {}, folders = [], links, facts = {} }: StoredFiles,
  before: StoredFiles['links'] = {},
): StoredFiles {
  const passing = mounts.filter(({ type }) => type === 'bind' || type === 'tmpfs');
  const stays = (path: string) => !passing.some(({ target }) => isAtOrBelow(path, target));
  const kept = <Value>(all: Readonly<Record<string, Value>>, test = stays) =>
    Object.fromEntries(Object.entries(all).filter(([path]) => test(path)));
  return {
    files: kept(files),
    folders: folders.filter(stays),
    facts: kept(facts),
    ...(links && { links: { ...kept(before, (path) => !stays(path)), ...kept(links) } }),
  };
}
