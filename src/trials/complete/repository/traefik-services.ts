// Recognizes Traefik in a stack file.
import { imageFacts } from '../../../simulation/daemon/images/facts';
import type { LoadedStack } from '../../../stack/compose/load';
import type { ComposeService } from '../../../stack/compose/types';

/** Each major version of Traefik has its own flag for reading a swarm. */
const swarmFlags = [
  [/^--providers\.swarm\b/i, '3'],
  [/^--providers\.docker\.swarmmode\b/i, '2.11'],
  [/^--docker\.swarmmode\b/i, '1.7'],
] as const;

/** Returns a version of Traefik that a service's flags are written for. */
export const traefikVersionFor = ({ command = [] }: ComposeService): string | undefined =>
  swarmFlags.find(([flag]) => command.some((word) => flag.test(word)))?.[1];

/** Returns the major version that a Traefik's flags are written for, or else that of its image. */
export function traefikMajorOf(service: ComposeService, images?: string): 1 | 2 | 3 | undefined {
  const version = traefikVersionFor(service) ?? imageFacts(service.image, images).version?.value;
  return ([1, 2, 3] as const).find((major) => major === Number.parseInt(String(version), 10));
}

export const traefikServicesOf = ({ config }: LoadedStack, images?: string): [string, ComposeService][] =>
  Object.entries(config.services).filter(
    ([, service]) =>
      imageFacts(service.image, images).family?.value === 'traefik' || traefikVersionFor(service) !== undefined,
  );
