import type { Mount, Profile } from '../../../../api';
import { goQuote } from '../../../../formats/template/literals';
import { normalizePath } from '../../../unix/files/file-system';

// A mount's mode may contain at most one option from each group.
const modeGroups = [
  ['ro', 'rw'],
  ['z', 'Z'],
  ['nocopy'],
  ['consistent', 'cached', 'delegated', 'default'],
  ['private', 'rprivate', 'shared', 'rshared', 'slave', 'rslave'],
] as const;
const propagations: readonly string[] = modeGroups[4];

export function isMountMode(text: string): boolean {
  if (text === '') return true;
  const groups = text
    .split(',')
    .map((word) => modeGroups.findIndex((group) => (group as readonly string[]).includes(word)));
  return !groups.includes(-1) && new Set(groups).size === groups.length;
}

/** Parses a `Binds` entry, `source:target:mode`. `driver` is the volume driver. Throws a plain Error. */
export function readBind(text: string, driver: string): Mount {
  const parts = text.split(':');
  const specification = `invalid volume specification: '${text}'`;
  const [first = '', second, mode = ''] = parts;
  if (first === '' || parts.length > 3 || (parts.length === 2 && isMountMode(second ?? '')))
    throw new Error(specification);
  if (!isMountMode(mode)) throw new Error(`invalid mode: ${mode}`);
  const words = mode.split(',');
  const propagation = words.find((word) => propagations.includes(word));
  const [source, target] = second === undefined ? ['', first] : [first, second];
  const isPath = source.startsWith('/');
  const mount: Mount = {
    Type: isPath ? 'bind' : 'volume',
    ...(source === '' ? {} : { Source: source }),
    Target: target,
    ReadOnly: words.includes('ro'),
    ...(propagation ? { BindOptions: { Propagation: propagation } } : {}),
    ...(words.includes('nocopy') || (driver !== '' && !isPath)
      ? { VolumeOptions: { NoCopy: words.includes('nocopy'), DriverConfig: { Name: driver } } }
      : {}),
  };
  const why = mountProblem(mount);
  if (why !== undefined) throw new Error(`${specification}: ${why}`);
  return mount;
}

/** Returns the engine's message for an invalid mount (ORCH-115). Bind sources are checked only if `exists` is given. */
export function mountProblem(
  mount: Mount,
  exists?: (path: string) => boolean,
  imageMounts: Profile['imageMounts'] = 'none',
): string | undefined {
  const why = problemOf(mount, exists, imageMounts);
  return why && `invalid mount config for type ${goQuote(mount.Type ?? '')}: ${why}`;
}

export function targetProblem(target: string): string | undefined {
  if (!target.startsWith('/')) return `invalid mount path: '${target}' mount path must be absolute`;
  return normalizePath(target) === '/' ? "invalid specification: destination can't be '/'" : undefined;
}

function problemOf(
  mount: Mount,
  exists: ((path: string) => boolean) | undefined,
  imageMounts: Profile['imageMounts'],
): string | undefined {
  const { Type: type = '', Source: source = '', Target: target = '' } = mount;
  const extra = (field: string) => `field ${field} must not be specified`;
  const wrong = target === '' ? 'field Target must not be empty' : targetProblem(target);
  if (wrong !== undefined) return wrong;
  if (type === 'bind') {
    const { Propagation: propagation = '', CreateMountpoint: makes } = mount.BindOptions ?? {};
    if (source === '') return 'field Source must not be empty';
    if (propagation !== '' && !propagations.includes(propagation)) return `invalid propagation mode: ${propagation}`;
    if (mount.VolumeOptions) return extra('VolumeOptions');
    if (!source.startsWith('/')) return `invalid mount path: '${source}' mount path must be absolute`;
    return !exists || makes || exists(normalizePath(source)) ? undefined : `bind source path does not exist: ${source}`;
  }
  const isImage = type === 'image' && imageMounts !== 'none';
  if (type !== 'volume' && type !== 'tmpfs' && !isImage) return 'mount type unknown';
  if (mount.BindOptions) return extra('BindOptions');
  if (isImage) {
    if (source === '') return 'field Source must not be empty';
    const part = mount.ImageOptions?.Subpath;
    return !part || isWithin(part) ? undefined : 'subpath must be a relative path within the volume';
  }
  if (type === 'tmpfs') return source === '' ? undefined : extra('Source');
  if (source === '' && mount.ReadOnly) return 'must not set ReadOnly mode when using anonymous volumes';
  const subpath = mount.VolumeOptions?.Subpath;
  if (!subpath) return undefined;
  if (source === '') return 'must not set Subpath when using anonymous volumes';
  return isWithin(subpath) ? undefined : 'subpath must be a relative path within the volume';
}

/** Returns true if a relative path doesn't escape from its base folder. */
function isWithin(path: string): boolean {
  if (path.startsWith('/')) return false;
  let depth = 0;
  return path.split('/').every((name) => {
    if (name === '..') depth--;
    else if (name !== '' && name !== '.') depth++;
    return depth >= 0;
  });
}
