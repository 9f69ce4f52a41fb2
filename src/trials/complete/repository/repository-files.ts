// Finds the repository's files for the paths that services mount from the nodes, and for external configs.
import { isAtOrBelow } from '../../../formats/paths';
import { folderOf, toAbsolutePath } from '../../../stack/compose/paths';
import type { ComposeConfig, ComposeMount } from '../../../stack/compose/types';
import { baseName, isInFolder, pathParts, relativePath, sharedEnd } from '../../../stack/project/disk';
import type { Project } from '../../../stack/project/types';
import { statedAssumption } from '../fitting/assumption';
import type { CompleteStack } from '../fitting/complete-stack';
import { nonSystemFolders } from '../fitting/fitting-cluster';

export type Repository = Pick<Project, 'root' | 'stacks' | 'neighbours' | 'files' | 'copies'>;

/** Matches the names that many services use, each for a file or folder of its own. */
const commonName =
  /^(?:conf(?:ig)?s?|settings|etc|app|src|files|scripts|certs|ssl|html|www|public|static|default|index|main)(?:\.\w+)?$/i;
/** Matches the places where a server keeps what it writes. The repository has no copy of that. */
const dataPlace = /^\/var\/(?:lib|log|cache)\/|\/(?:data|db|logs?|cache|backups?|uploads|media|tmp)$/i;
/** Matches the folders whose files aren't deployed as they are. */
const undeployedFolder = /^(?:templates?|examples?|samples?|tests?|fixtures|docs?|archived?|old|backup.*)$/i;
const notice = /^\.|\.md$/i;
/** Matches the files that keep a folder for untracked data in Git. */
const keepsFolder = /^\.(?:gitignore|gitkeep|keep)$/;
const versionEnding = /[._-](?:v?\d+|[\da-f]{7,})$/;
const fileEnding = /\.\w+$/;

/** Returns `nginx_conf` for `nginx.conf` and for `nginx-conf-v2`. */
const plainName = (name: string): string => name.toLowerCase().replace(versionEnding, '').replace(/[.-]/g, '_');

export class RepositoryFiles {
  #knownFiles: ReadonlySet<string> | undefined;
  #knownNames: ReadonlyMap<string, readonly string[]> | undefined;
  readonly #stackFolders: readonly string[];

  constructor(private readonly repository: Repository) {
    this.#stackFolders = [...repository.stacks, ...repository.neighbours].map((stack) => folderOf(stack.files[0]));
  }

  /** A large repository's files are only indexed once a stack asks for one. */
  get #files(): ReadonlySet<string> {
    if (this.#knownFiles) return this.#knownFiles;

    const { stacks, neighbours, files = [] } = this.repository;
    const stackFiles = new Set([...stacks, ...neighbours].flatMap((stack) => stack.files));
    this.#knownFiles = new Set(files.filter((path) => !stackFiles.has(path) && !notice.test(baseName(path))));
    return this.#knownFiles;
  }

  /** The files, and the folders that have more than stack files and notices, by their names. */
  get #byName(): ReadonlyMap<string, readonly string[]> {
    if (this.#knownNames) return this.#knownNames;

    const folders = new Set([...this.#files].map(folderOf));
    for (const folder of folders) folders.add(folderOf(folder));

    const inner = [...folders].filter((folder) => folder.length > this.repository.root.length);
    this.#knownNames = Map.groupBy([...this.#files, ...inner], baseName);
    return this.#knownNames;
  }

  /** Returns true for a file of the repository, or a folder with such files and no sign that a server fills it. */
  isTracked(path: string): boolean {
    if (!this.#byName.get(baseName(path))?.includes(path)) return false;

    const { files = [] } = this.repository;
    return !files.some((file) => keepsFolder.test(baseName(file)) && isInFolder(path, file));
  }

  /** Returns the copy of a path or config that the project file states. */
  stated(source: string): string | undefined {
    const { copies = {}, root } = this.repository;
    const keys = Object.keys(copies).filter((key) => isAtOrBelow(source, key.replace(/\/$/, '')));
    const [key] = keys.sort((a, b) => b.length - a.length);
    if (key === undefined) return undefined;

    const path = toAbsolutePath(copies[key] ?? '', source.slice(key.length).replace(/^\//, ''));
    const isSeen = path === copies[key] || this.#byName.get(baseName(path))?.includes(path);
    return isSeen && isInFolder(root, path) ? path : undefined;
  }

  /** Returns the one file or folder whose path ends most like `path`. `home` is the folder of the stack that asks. */
  endingLike(path: string, home: string, onlyFiles = false): string | undefined {
    const namesakes = (this.#byName.get(baseName(path)) ?? []).filter(
      (own) => (this.#files.has(own) || !onlyFiles) && this.#mayBeCopy(own, path, home),
    );
    const longest = Math.max(...namesakes.map((own) => sharedEnd(own, path)));
    return onlyOne(namesakes.filter((own) => sharedEnd(own, path) === longest));
  }

  /** Returns the one file that a config is named after, as `nginx_conf` is after `nginx.conf` or `nginx/conf.yml`. */
  namedLike(config: string, target: string, home: string): string | undefined {
    const ending = fileEnding.exec(target)?.[0];
    const wanted = plainName(config);
    const fits = (path: string) => {
      if (ending !== undefined && !path.endsWith(ending)) return false;

      const [name = '', parent = ''] = pathParts(path).reverse();
      const names = [name, name.replace(fileEnding, '')];
      if (names.some((own) => plainName(`${parent}_${own}`) === wanted)) return true;
      return names.some((own) => plainName(own) === wanted) && this.#mayBeCopy(path, name, home);
    };
    return onlyOne([...this.#files].filter(fits));
  }

  #mayBeCopy(own: string, path: string, home: string): boolean {
    const parts = pathParts(relativePath(this.repository.root, own));
    const shared = sharedEnd(own, path);
    if (parts.slice(0, -shared).some((part) => undeployedFolder.test(part))) return false;
    if (shared > 1) return true;

    // The name alone must do, so the path has to be the stack's own, or belong to no other stack.
    const owners = this.#stackFolders.filter((folder) => isInFolder(folder, own));
    const nearest = owners.filter((folder) => owners.every((other) => isInFolder(other, folder)));
    if (nearest.length > 0 && !nearest.some((folder) => isInFolder(folder, home))) return false;
    if (commonName.test(baseName(own))) return nearest.length === 1 && folderOf(own) === home;
    if (this.#files.has(own)) return true;

    const parent = folderOf(own);
    return (
      !nearest.includes(own) && ([home, this.repository.root].includes(parent) || commonName.test(baseName(parent)))
    );
  }
}

const onlyOne = (paths: readonly string[]): string | undefined => (paths.length === 1 ? paths[0] : undefined);

/** Returns the path on the nodes that a mount shows, also through a volume's `device`. */
function nodePathOf({ type, source = '' }: ComposeMount, { volumes }: ComposeConfig): string | undefined {
  if (type === 'bind') return source;

  const device = volumes[source]?.driver_opts?.device;
  return typeof device === 'string' ? device.replace(/^[^/]*:/, '') : undefined;
}

/** Puts the repository's files in place of those that the trial can't read. `exists` looks at this machine. */
export function withRepositoryFiles<Stack extends CompleteStack>(
  stack: Stack,
  repository: RepositoryFiles,
  exists: (path: string) => boolean,
): Stack {
  const { loaded } = stack;
  const { config, folder } = loaded;
  const copies = copiesOfMounts(config, folder, repository, exists);
  const assumptions = [...copies].map(([path, own]) =>
    statedAssumption('copy', path, `${path} on the nodes is a copy of ${own}`),
  );

  const services = { ...config.services };
  const configs = { ...config.configs };
  for (const [name, service] of Object.entries(services)) {
    const volumes = service.volumes?.map((mount) => {
      const own = copies.get(nodePathOf(mount, config) ?? '');
      return own ? { type: 'bind', source: own, target: mount.target, read_only: mount.read_only } : mount;
    });
    services[name] = { ...service, volumes };

    for (const { source = '', target = source } of service.configs ?? []) {
      const { external, name: full = source } = configs[source] ?? {};
      if (!external) continue;

      const file =
        repository.stated(full) ??
        repository.namedLike(full, target, folder) ??
        repository.endingLike(target, folder, true);
      if (file === undefined) continue;

      configs[source] = { name: full, file };
      assumptions.push(statedAssumption('copy', full, `the config ${full} is a copy of ${file}`));
    }
  }

  return {
    ...stack,
    assumptions: [...assumptions, ...stack.assumptions],
    trackedMounts: findTrackedMounts(config, repository),
    loaded: { ...loaded, config: { ...config, services, configs } },
  };
}

function findTrackedMounts({ services }: ComposeConfig, repository: RepositoryFiles): string[] {
  return Object.values(services)
    .flatMap(({ volumes = [] }) => volumes)
    .filter(({ type, target = '' }) => type === 'bind' && !dataPlace.test(target))
    .flatMap(({ source = '' }) => (repository.isTracked(source) ? source : []));
}

function copiesOfMounts(
  config: ComposeConfig,
  home: string,
  repository: RepositoryFiles,
  exists: (path: string) => boolean,
): Map<string, string> {
  const usersOwn = new Set(nonSystemFolders(config));
  const stated = new Map<string, string>();
  const guessed = new Map<string, string>();

  for (const mount of Object.values(config.services).flatMap(({ volumes = [] }) => volumes)) {
    const path = nodePathOf(mount, config);
    if (!path) continue;

    const given = repository.stated(path);
    if (given !== undefined) stated.set(path, given);

    const isUnread = (mount.type !== 'bind' || usersOwn.has(path)) && !exists(path) && !isInFolder(home, path);
    const own = isUnread ? repository.endingLike(path, home, dataPlace.test(mount.target ?? '')) : undefined;
    if (own !== undefined) guessed.set(path, own);
  }

  // One file isn't the copy of two paths.
  const unique = [...Map.groupBy(guessed, ([, own]) => own).values()].filter(({ length }) => length === 1);
  return new Map([...unique.flat(), ...stated]);
}
