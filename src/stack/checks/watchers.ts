// Recognizes the programs that watch the swarm.
import { hasTrait, likelySoftware } from '../../simulation/daemon/images/facts';
import type { ComposeService } from '../compose/types';
import { serviceFacts } from './effective-service';

export const watchesSwarm = (service: ComposeService): boolean =>
  hasTrait(serviceFacts(service), 'lists-services') || followsSwarm(service);

/** Returns true for a Traefik that takes its routes from the labels of swarm services. */
export function followsSwarm(service: Settings & Pick<ComposeService, 'image'>): boolean {
  return (
    likelySoftware(serviceFacts(service)).family === 'traefik' &&
    /(?:-|traefik_)providers[._]swarm(?![a-z]|=false)|providers[._]docker[._]swarmmode(?!=false)|docker\.swarmmode(?!=false)/i.test(
      commandAndEnvText(service),
    )
  );
}

type Settings = Pick<ComposeService, 'command' | 'environment'>;

export const commandAndEnvText = ({ command = [], environment = {} }: Settings): string =>
  [...command, ...Object.entries(environment).map(([key, value]) => `${key}=${value}`)].join(' ');
