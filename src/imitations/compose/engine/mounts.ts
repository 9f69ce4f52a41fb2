import { toAbsolutePath } from '../../../stack/compose/paths';
import type { Project, Service } from '../../../stack/compose-files/model/project';

type Mount = NonNullable<Service['volumes']>[number];

/** Returns the options after the last colon of a bind string, such as `ro,z`. */
function accessOf({ read_only: readOnly, bind, volume }: Mount): string {
  const options = [readOnly ? 'ro' : 'rw', bind?.selinux, bind?.propagation, volume?.nocopy ? 'nocopy' : undefined];
  return options.filter((one) => one).join(',');
}

const recursion: Readonly<Record<string, object>> = {
  disabled: { NonRecursive: true },
  writable: { ReadOnlyNonRecursive: true },
  readonly: { ReadOnlyForceRecursive: true },
};

/** Returns the path of a secret or config inside a container. */
export const secretOrConfigPath = (kind: 'secrets' | 'configs', target: string): string =>
  toAbsolutePath(kind === 'secrets' ? '/run/secrets' : '/', target);

/**
 * Returns bind mounts for secrets and configs that come from a file, which must exist. The others are written into the
 * container.
 */
function fileMounts(project: Project, service: Service): object[] {
  const bound = (kind: 'secrets' | 'configs') =>
    (service[kind] ?? []).flatMap(({ source = '', target }) => {
      const { file } = project[kind][source] ?? {};
      if (!file) return [];
      return [{ Type: 'bind', Source: file, Target: secretOrConfigPath(kind, target ?? source), ReadOnly: true }];
    });
  return [...bound('secrets'), ...bound('configs')];
}

/**
 * Sorts a service's mounts into the API's `Binds`, `Volumes` and `Mounts`, preferring the first two, which are older.
 */
export function mountsOf(project: Project, service: Service) {
  const binds: string[] = [];
  const anonymous: Record<string, object> = {};
  const mounts: object[] = [];
  for (const mount of service.volumes ?? []) {
    const { type, source, target = '', read_only: ReadOnly = false, bind, volume, tmpfs, image } = mount;
    if (type === 'volume' && !source && !volume?.labels) anonymous[target] = {};
    else if (type === 'volume' && !volume?.subpath && !volume?.labels)
      binds.push(`${project.volumes[source!]?.name ?? source}:${target}:${accessOf(mount)}`);
    else if (type === 'bind' && bind?.create_host_path !== false && !bind?.recursive)
      binds.push(`${source}:${target}:${accessOf(mount)}`);
    else
      mounts.push({
        Type: type,
        Source: type === 'volume' ? (project.volumes[source ?? '']?.name ?? source) : source,
        Target: target,
        ReadOnly,
        ...(type === 'bind'
          ? { BindOptions: { Propagation: bind?.propagation, ...recursion[bind?.recursive ?? ''] } }
          : {}),
        ...(volume ? { VolumeOptions: { NoCopy: volume.nocopy, Labels: volume.labels, Subpath: volume.subpath } } : {}),
        ...(tmpfs ? { TmpfsOptions: { SizeBytes: tmpfs.size, Mode: tmpfs.mode } } : {}),
        ...(image ? { ImageOptions: { Subpath: image.subpath } } : {}),
      });
  }
  return { binds, anonymous, mounts: [...mounts, ...fileMounts(project, service)] };
}
