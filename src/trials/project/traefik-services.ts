// Recognizes Traefik in a stack file.
import type { LoadedStack } from '../../stack/compose/load';
import type { ComposeService } from '../../stack/compose/types';

const traefikImage = /(?:^|\/)traefik(?:[:@]|$)/;

/** Each major version of Traefik has its own flag for reading a swarm. */
const swarmFlags = [
  [/^--providers\.swarm\b/i, '3'],
  [/^--providers\.docker\.swarmmode\b/i, '2.11'],
  [/^--docker\.swarmmode\b/i, '1.7'],
] as const;

/** Returns a version of Traefik that a service's flags are written for. */
export const traefikVersionFor = ({ command = [] }: ComposeService): string | undefined =>
  swarmFlags.find(([flag]) => command.some((word) => flag.test(word)))?.[1];

export const traefikServicesOf = ({ config }: LoadedStack): [string, ComposeService][] =>
  Object.entries(config.services).filter(
    ([, service]) => traefikImage.test(service.image ?? '') || traefikVersionFor(service) !== undefined,
  );
