import type { ServiceSpec } from '../../api';
import type { ComposeConfig } from '../compose/types';
import { configReferences, secretReferences, toConfigReferences, toSecretReferences } from './references';
import { convertService } from './service';

/**
 * Builds the spec that a deployment would send, but offline, with names in place of IDs. Throws like `convertService`.
 */
export function wantedSpec(name: string, config: ComposeConfig, stack: string): ServiceSpec {
  const service = config.services[name]!;
  const secrets = secretReferences(service, config, stack);
  const configs = configReferences(service, config, stack);
  const ids = new Map([...secrets, ...configs].map((reference) => [reference.name, reference.name]));
  return convertService(name, config, stack, toSecretReferences(secrets, ids), toConfigReferences(configs, ids));
}
