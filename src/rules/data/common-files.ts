// Says whether the database servers of two services open the same files. Data belongs to a volume on a node, not to a service.
import type { ContainerSpec, Mount, Node } from '../../api';
import { pathsOverlap } from '../../formats/paths';
import { chosenDataFolder, findDeclaredDataFolders, holdsServerData, trimFolder } from '../../observation/data/mounts';
import { commandLineOf, isDatabase, runsDatabaseServer } from '../../observation/data/servers';
import { nodeMeetsConstraints } from '../../observation/slots';
import type { StoredData } from '../../stack/data/stored-data';
import { mayHoldDatabase, storedDataOf } from '../../stack/data/stored-data';

/** A service whose tasks last. Its mounts have the volumes' full names. */
export interface Writer {
  readonly container: ContainerSpec;
  readonly constraints: readonly string[];
}

export interface WriterFacts {
  /** The nodes of a real or described swarm. Invented ones don't show which constraints choose the same node. */
  readonly nodes?: readonly Node[] | undefined;
  readonly images?: string | undefined;
}

/** Returns the mount of `one` with the files that the server of `other` opens too. */
export function findCommonFiles(one: Writer, other: Writer, { nodes, images }: WriterFacts): StoredData | undefined {
  if (!one.container.Mounts?.length || !other.container.Mounts?.length) return undefined;
  if (!areServers(one.container, other.container, images)) return undefined;

  const theirs = listServerFiles(other.container, images);
  const common = listServerFiles(one.container, images).find(({ location }) =>
    theirs.some((files) => files.location === location),
  );
  return common && (common.place === 'shared' || mayShareNode(one, other, nodes)) ? common : undefined;
}

/** The images of databases also run clients. An unknown command is the server if both services have it. */
function areServers(one: ContainerSpec, other: ContainerSpec, images?: string): boolean {
  if (runsDatabaseServer(one, images) && runsDatabaseServer(other, images)) return true;

  return isDatabase(one, images) && isDatabase(other, images) && commandLineOf(one) === commandLineOf(other);
}

/** Matches the templates that give each service its own volume. */
const perService = /\.Service\.|\.Task\.(?:ID|Name)/;

/** Returns the mounts with a server's files. Two servers may use different folders of one volume. */
export function listServerFiles(container: ContainerSpec, images?: string) {
  const chosen = chosenDataFolder(container);
  const folders = chosen ? [trimFolder(chosen)] : findDeclaredDataFolders(container, images);

  return storedDataOf(container, undefined, images).flatMap((data) => {
    const { mount } = data;
    const target = trimFolder(mount.Target);
    const folder = folders.find((one) => pathsOverlap(one, target));
    const holdsFiles = holdsServerData(mount, container, images) || (folders.length === 0 && mayHoldDatabase(mount));
    if (!mount.Source || perService.test(mount.Source) || !holdsFiles) return [];

    const inside = folder?.slice(target.length) ?? '';
    return { ...data, location: locateStorage(mount) + inside };
  });
}

/** Volumes with different names are the same storage if they mount the same device. */
function locateStorage({ Source, VolumeOptions }: Mount): string {
  const { device, o = '' } = VolumeOptions?.DriverConfig?.Options ?? {};
  const server = o.split(',').find((option) => option.startsWith('addr=')) ?? '';
  const subpath = VolumeOptions?.Subpath ? `/${VolumeOptions.Subpath}` : '';

  return trimFolder((device ? server + device : Source) + subpath);
}

/** Without the nodes, different constraints are taken to keep the services apart on purpose. */
function mayShareNode(one: Writer, other: Writer, nodes: readonly Node[] | undefined): boolean {
  if (nodes) return nodes.some((node) => nodeMeetsConstraints([...one.constraints, ...other.constraints], node));

  const spell = ({ constraints }: Writer) => constraints.map((text) => text.replaceAll(' ', '').toLowerCase());
  const includes = (all: string[], some: string[]) => some.every((constraint) => all.includes(constraint));
  return includes(spell(one), spell(other)) || includes(spell(other), spell(one));
}
