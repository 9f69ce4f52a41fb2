// The image that a Dockerfile would build, as far as reading it tells.
import { parseReference } from '../../../formats/reference';
import { assumedImage } from './assumed-image';
import type { ImageDefinition } from './definition';
import { readConfiguration } from './image-configuration';
import type { DockerfileFacts } from './records';
import { isRemovedBy } from './records';
import { envToMap } from './words';

/** Returns true for an image that is described as a server. An image of a system or a language only runs what is added. */
export const isKnownServer = ({ unknown, behaviour }: ImageDefinition): boolean =>
  !unknown && !behaviour.anyPort && behaviour.runsFor === undefined;

const emptyImage: ImageDefinition = { ...assumedImage('scratch'), base: 'scratch', anyTool: false, unknown: false };

type Configuration = ReturnType<typeof readConfiguration>;

const programName = (path = ''): string => path.slice(path.lastIndexOf('/') + 1);

/** Matches the arguments before which an entrypoint script puts its server. */
const serverArgument = /^-|\.conf$/;

/** True if an image starts its base's server directly, or through the base's own entrypoint. */
function startsServer(
  parent: ImageDefinition,
  { entrypoint, command }: Configuration,
  files: DockerfileFacts['files'],
): boolean {
  const servers = [programName(parent.command?.[0]), ...(parent.software?.servers ?? [])];
  const script = programName(parent.entrypoint?.[0]);
  if (entrypoint && programName(entrypoint[0]) !== script) return servers.includes(programName(entrypoint[0]));
  if (Object.keys(files).some((path) => programName(path) === script)) return false;

  const takesProgram = script === '' || parent.entrypointRunsArguments;
  const [first] = command ?? [];
  return !takesProgram || first === undefined || serverArgument.test(first) || servers.includes(programName(first));
}

/** The imitated servers read their settings only in an image that has these marks of a build. */
function builtMarks(parent: ImageDefinition): Partial<ImageDefinition> {
  const { entrypoint = [], command = [], software, behaviour, size, created, tools = [] } = parent;
  if (!software?.settingsFiles) return {};

  const started =
    entrypoint.length === 0 || parent.entrypointRunsArguments ? [entrypoint[0], command[0]] : [entrypoint[0]];
  const names = [...started, ...(software.servers ?? [])].map(programName).filter(Boolean);
  return {
    servers: Object.fromEntries(names.map((name) => [name, behaviour])),
    tools: [...new Set([...tools, ...names])],
    steps: [{ id: 'dockerfile', createdBy: 'COPY', size, created }],
  };
}

/** Adds a Dockerfile's files to its base's server. The user and the health check depend on steps that weren't run. */
function withDockerfile(
  parent: ImageDefinition,
  own: Configuration,
  { base = '', files, removed }: DockerfileFacts,
): ImageDefinition {
  const { tags: _, described: __, records: ___, ...before } = parent;
  const kept = Object.entries(before.files ?? {}).filter(
    ([path]) => path.endsWith('/') || !removed.some((gone) => isRemovedBy(gone, path)),
  );
  const hasOwnEntrypoint = own.entrypoint && programName(own.entrypoint[0]) !== programName(parent.entrypoint?.[0]);

  return {
    ...before,
    ...(own.entrypoint && { entrypoint: own.entrypoint, command: [] }),
    ...(hasOwnEntrypoint && { entrypointRunsArguments: false, subcommands: false }),
    ...(own.command && { command: own.command }),
    ...(own.workingDir && { workingDir: own.workingDir }),
    env: [...envToMap([...(before.env ?? []), ...(own.env ?? [])])].map((pair) => pair.join('=')),
    files: { ...Object.fromEntries(kept), ...files },
    anyTool: true,
    ...builtMarks(parent),
    madeFrom: parent.madeFrom ?? parent.name,
    madeFromTag: parent.madeFromTag ?? parseReference(base).tag,
  };
}

/** True if an image still runs its base's server, if only through a script. A database's image also makes backups. */
function keepsServer({ software }: ImageDefinition, { entrypoint = [], command = [] }: Configuration): boolean {
  const words = [...entrypoint, ...command].flatMap((word) => word.split(/\s+/)).map(programName);
  return words.length === 0 || software?.role === 'proxy' || words.some((word) => software?.servers?.includes(word));
}

export function imageOfDockerfile(
  name: string,
  config: object,
  dockerfile: DockerfileFacts,
  base: ImageDefinition | undefined,
): ImageDefinition {
  const parent = dockerfile.base === 'scratch:latest' ? emptyImage : base;
  if (!parent || parent.unknown) return assumedImage(name);

  const own = readConfiguration(config);
  const isReadable = isKnownServer(parent) && !dockerfile.hasUnreadSettings;
  if (isReadable && startsServer(parent, own, dockerfile.files))
    return { ...withDockerfile(parent, own, dockerfile), name, parent };

  return { ...assumedImage(name), parent, ...(keepsServer(parent, own) && { software: parent.software }) };
}
