import { isAtOrBelow } from '../../../formats/paths';
import { hasFingerprint } from '../../../simulation/daemon/copies';
import type { Files } from '../../../simulation/unix/files';
import { eitherFiles } from '../../../simulation/unix/files';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import type { LabClient } from '../../lab-client';
import { homeFolder, temporaryFolder } from '../../node/home';
import { isRefusal } from '../../transport';
import { DiskReader, randomName } from '../disk-watch';
import { DockerFolder } from '../docker-folder';
import type { ProtectedFiles } from '../machine-disk';
import { MachineDisk, withMachineDisk } from '../machine-disk';
import type { UserFiles } from '../user-files';
import { withBufferedAppends } from './buffered-appends';
import { disk, shownPath } from './disk';
import { withVirtualTimes } from './file-times';
import { limitToFolder } from './own-folder';
import { confineRealFiles } from './real-files';
import { belongsToPackage, isInstalled, systemPath, withFirstUser, withHidden, withLinuxFolders } from './real-system';
import type { WriteBack } from './write-back';

export interface TerminalFilesOptions {
  readonly env: Readonly<Record<string, string>>;
  /** The user's files while a simulation is connected: either with backups, or with changes kept in memory. */
  readonly guarded?: Files;
  /** True to hide the user's files from the other simulated machines. */
  readonly isPrivate?: boolean;
  simulation(): LabClient | undefined;
  now(): number;
  /** The initial text of the simulation's `config.json`. */
  readonly settings?: string;
  /** Folders that count as the user's, whatever their owner. */
  readonly folders: readonly string[];
  /** The only folder whose real files change. Undefined if `guarded` changes no real file anyway. */
  readonly ownFolder: string | undefined;
  /** A folder of Docker's settings that isn't the user's, and so may change on a real swarm too. */
  readonly ownSettings?: string | undefined;
  /** Called for a path of the user that changes only on the simulated machine, or in the shell's memory. */
  readonly keeps?: (path: string) => void;
  readonly machine: string;
  /** Returns the `WriteBack` that writes containers' changes to the real files. */
  readonly writeBack?: () => Promise<WriteBack | undefined>;
  /** Copies the terminal's changes of real files to the containers that mount them. */
  readonly bring?: UserFiles['bring'];
}

/** The files that a terminal sees, and the function that synchronizes them with the simulation. */
export interface TerminalFiles {
  readonly files: Files;
  sync(): Promise<void>;
}

const isBelowAny = (path: string, folders: readonly string[]): boolean =>
  folders.some((folder) => `${path}/`.startsWith(`${folder}/`));

const isSystemPath = (path: string): boolean => systemPath.test(path) || belongsToPackage(disk, path);

/** Returns true if a path is the user's own: below their folders, or in a folder that isn't the system's. */
export function isUserPath(path: string, folders: readonly string[]): boolean {
  if (isBelowAny(path, folders)) return true;
  if (isSystemPath(path)) return false;
  if (process.platform === 'win32') return /^\/(?:[a-z]|unc)(?:\/|$)/.test(path);
  for (let at = path; ; at = normalizePath(`${at}/..`)) {
    const facts = disk.stat(at);
    if (facts) return facts.uid !== 0 || facts.kind === 'device';
    if (at === '/') return false;
  }
}

/**
 * Returns the host's files for a terminal, with separate Docker settings in a simulation. Writes outside its own
 * folder reach only the simulated machine. On a real swarm, they fail.
 */
export function terminalFiles({
  env,
  guarded = disk,
  isPrivate = false,
  settings,
  folders,
  ownFolder,
  ownSettings,
  keeps = () => {},
  machine,
  writeBack,
  bring,
  ...options
}: TerminalFilesOptions): TerminalFiles {
  const homes = [env.HOME, env.USERPROFILE, homeFolder()].filter((home) => home !== undefined && home !== '');
  const usual = homes.map((home) => `${shownPath(home!)}/.docker`);
  const named = env.DOCKER_CONFIG ? [shownPath(env.DOCKER_CONFIG)] : [];
  // Copies the metadata of the user's real Docker contexts, so that a script that uses one gets a helpful error. Their
  // TLS keys aren't read.
  const contexts = [...usual, ...named].flatMap((folder) => filesBelow(disk, folder, 'contexts/meta'));
  const places = [...new Set([...named, ...usual])];
  const isReal = () => !options.simulation();
  const docker = new DockerFolder({
    ...options,
    files: eitherFiles(isReal, disk, withVirtualTimes(guarded, options.now)),
    shown: shownPath,
    places,
    initial: new Map([...(settings === undefined ? [] : [['config.json', settings] as const]), ...contexts]),
  });
  const shown = [...folders, ...homes].map((folder) => shownPath(folder!));
  const real = withHidden(
    withFirstUser(
      process.platform === 'win32' ? withLinuxFolders(docker.files) : docker.files,
      () => options.simulation() !== undefined,
    ),
    (path) =>
      options.simulation() !== undefined &&
      !isBelowAny(path, shown) &&
      // The user's own folders may be inside a system folder, such as /var/lib/jenkins.
      !shown.some((folder) => isAtOrBelow(folder, path)) &&
      isSystemPath(path),
  );
  const own = new MachineDisk(real, () => options.now() * 1_000);
  const shell = randomName();
  const reader = new DiskReader();
  // Docker's settings belong to the simulation.
  const isSetting = (path: string): boolean => places.some((place) => isAtOrBelow(path, place));
  const mayChange = ownFolder === undefined ? undefined : limitToFolder(ownFolder);
  // Scripts use new temporary files for their own steps, so the user needs no notice of those.
  const isScratch = (path: string): boolean =>
    isBelowAny(path, ['/tmp', shownPath(temporaryFolder())]) &&
    !isBelowAny(
      path,
      [ownFolder!, ...homes].map((folder) => shownPath(folder!)),
    ) &&
    !real.exists(path);
  const kept: ProtectedFiles | undefined = mayChange && {
    has: (path, action) => !mayChange(path, action),
    changes: (path) => {
      if (!isScratch(path)) keeps(path);
    },
  };
  const isOwn = (path: string) => isUserPath(shownPath(path), shown);
  // The user's own read-only files reject writes. Writes to other users' read-only files go to the simulated machine.
  const isProtected = (path: string) => !own.isClaimed(path) && guarded.stat(path)?.uid === process.getuid?.();
  const changed = new Map<string, boolean>();
  const removed = new Set<string>();
  const simulated = withBufferedAppends({
    ...withMachineDisk(real, own, isOwn, { kept, changed, removed, isSimulated: isSetting }),
    elsewhere: withHidden(
      real,
      (path) => isInstalled(path, shown) || (isPrivate && isOwn(path) && !/^\/(?:dev\/.*|tmp)?$/.test(path)),
    ),
  });
  const maySet = ownSettings === undefined ? undefined : limitToFolder(ownSettings);
  const confined = confineRealFiles(real, {
    mayChange: (path, action) => (mayChange?.(path, action) ?? false) || (maySet?.(path, action) ?? false),
    staysInMemory: (path) => isSetting(path) || isScratch(path),
    keeps,
  });
  return {
    files: {
      ...eitherFiles(isReal, confined, simulated),
      farBytes: (path) => (isReal() && !disk.denies?.(path, 4) ? confined.farBytes?.(path) : undefined),
      denies: (path, bit) =>
        ((isReal() ? disk : guarded).denies?.(path, bit) ?? false) &&
        (isReal() || (isOwn(path) && (bit !== 2 || isProtected(path)))),
    },
    async sync() {
      await docker.sync();
      const simulation = options.simulation();
      if (!simulation) return;
      const [written, changes, gone] = [own.written(), new Map(changed), [...removed]];
      removed.clear();
      changed.clear();
      try {
        if (Object.keys(written).length > 0) await simulation.storeFiles(machine, written, shell);
        if (changes.size + gone.length > 0) await bring?.(changes, gone);
        const answer = await reader.read(simulation, machine, shell);
        const back = await writeBack?.();
        await back?.flush();
        // Prefers the user's version of a synced file if it changed after the machine got it, for example while the
        // editor was closed.
        const { prints = {} } = answer;
        const isNewer = (path: string) =>
          path in prints && isOwn(path) && !hasFingerprint(real, path, prints[path] ?? undefined);
        // Another shell's new file outside the folder exists only on the machine.
        const isCopy = (path: string) => isOwn(path) && (real.exists(path) || !kept?.has(path, 'name'));
        own.update(answer, (path) => back?.has(path) || isNewer(path), isCopy);
      } catch (error) {
        // If the machine was removed, its terminal continues with the files that it has.
        if (!isRefusal(error) || error.status !== 404) throw error;
      }
    },
  };
}

function filesBelow(files: Files, folder: string, path: string): (readonly [path: string, text: string])[] {
  const place = `${folder}/${path}`;
  if (files.isFolder(place)) return files.list(place).flatMap((name) => filesBelow(files, folder, `${path}/${name}`));
  const text = files.read(place);
  return text === undefined ? [] : [[path, text]];
}
