// The image that a Dockerfile would build, as far as reading it tells.
import { toolName } from '../../unix/table';
import { assumedImage } from './assumed-image';
import type { ImageDefinition } from './definition';
import { readConfiguration } from './image-configuration';
import { asBase, assumedServer, withMainBehaviour } from './made-image';
import type { DockerfileFacts } from './records';
import { isRemovedBy } from './records';
import { envToMap } from './words';

/** Returns true for an image that is described as a server. An image of a system or a language only runs what is added. */
export const isKnownServer = ({ unknown, behaviour }: ImageDefinition): boolean =>
  !unknown && !behaviour.anyPort && behaviour.runsFor === undefined;

const emptyImage: ImageDefinition = { ...assumedImage('scratch'), base: 'scratch', anyTool: false, unknown: false };

type Configuration = ReturnType<typeof readConfiguration>;

/**
 * Returns the base's server with the Dockerfile's files, or undefined if the image starts something else. The user and
 * the health check stay out, because they depend on steps that weren't run.
 */
function serverOf(parent: ImageDefinition, own: Configuration, { base, files, removed }: DockerfileFacts) {
  const before = asBase(parent, base);
  const kept = Object.entries(before.files ?? {}).filter(
    ([path]) => path.endsWith('/') || !removed.some((gone) => isRemovedBy(gone, path)),
  );
  const image: ImageDefinition = {
    ...before,
    ...(own.entrypoint && { entrypoint: own.entrypoint, command: [] }),
    ...(own.command && { command: own.command }),
    ...(own.workingDir && { workingDir: own.workingDir }),
    env: [...envToMap([...(before.env ?? []), ...(own.env ?? [])])].map((pair) => pair.join('=')),
    files: { ...Object.fromEntries(kept), ...files },
    anyTool: true,
  };

  const started = withMainBehaviour(image, before);
  return started.behaviour === assumedServer ? undefined : started;
}

/** True if an image still runs its base's server, if only through a script. A database's image also makes backups. */
function keepsServer({ software }: ImageDefinition, { entrypoint = [], command = [] }: Configuration): boolean {
  const words = [...entrypoint, ...command].flatMap((word) => word.split(/\s+/)).map(toolName);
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
  const server = isKnownServer(parent) && !dockerfile.hasUnreadSettings && serverOf(parent, own, dockerfile);
  if (server) return { ...server, name, parent };

  return { ...assumedImage(name), parent, ...(keepsServer(parent, own) && { software: parent.software }) };
}
