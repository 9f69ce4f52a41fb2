// Lists the files of the repository that a stack is made from.
import type { LoadedStack } from '../../stack/compose/load';
import { toAbsolutePath } from '../../stack/compose/paths';
import type { ProjectDisk } from '../../stack/project/disk';
import { isInFolder } from '../../stack/project/disk';
import type { OpenedStack } from '../../stack/project/open';

/** All paths are absolute. */
export interface Inputs {
  readonly files: readonly string[];
  /** The files and folders that its services mount. */
  readonly mounts: readonly string[];
}

/** `forms` are the stack's readings on both sides of a change. One that can't be read has only its own files. */
export function listInputs(opened: readonly OpenedStack[], forms: readonly LoadedStack[]): Inputs {
  const declared = opened.flatMap(({ files, variables }) => [...files, ...variables]);
  const dotEnvs = forms.map(({ folder }) => toAbsolutePath(folder, '.env'));
  return { files: [...declared, ...dotEnvs, ...forms.flatMap(listNamedFiles)], mounts: forms.flatMap(listMounts) };
}

/** Returns a stack's env files, and the files of its configs and secrets. */
export function listNamedFiles({ config, folder }: LoadedStack): string[] {
  const envFiles = Object.values(config.services).flatMap(({ env_file = [] }) => env_file);
  const objects = [...Object.values(config.configs), ...Object.values(config.secrets)];

  return [...envFiles, ...objects.flatMap(({ file }) => file ?? [])].map((name) => toAbsolutePath(folder, name));
}

function listMounts({ config }: LoadedStack): string[] {
  const mounts = Object.values(config.services).flatMap(({ volumes = [] }) => volumes);
  const bound = mounts.flatMap(({ type, source }) => (type === 'bind' && source ? source : []));
  const devices = Object.values(config.volumes).flatMap(({ driver_opts }) => driver_opts?.device ?? []);

  return [...bound, ...devices.filter((device) => device.startsWith('/'))];
}

/** Adds the targets of links, because Git names those. It drops the mounts of the machine, such as `/`. */
export async function resolveInputs(inputs: Inputs, root: string, disks: readonly ProjectDisk[]): Promise<Inputs> {
  async function resolve(paths: readonly string[]): Promise<string[]> {
    const found = new Set(paths);
    for (const path of new Set(paths)) for (const disk of disks) found.add(await disk.realPath(path).catch(() => path));
    return [...found];
  }

  const mounts = await resolve(inputs.mounts);
  return { files: await resolve(inputs.files), mounts: mounts.filter((mount) => isInFolder(root, mount)) };
}

/** True if a stack reads a path. That may be a submodule with one of its inputs. */
export const readsPath = ({ files, mounts }: Inputs, path: string): boolean =>
  [...files, ...mounts].some((input) => isInFolder(path, input)) || mounts.some((mount) => isInFolder(mount, path));
