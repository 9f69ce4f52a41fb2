import type { ServiceSpec } from '../../api';
import { descriptionLabel } from '../../api';
import { withContainer } from '../../api/spec-edits';
import type { EngineClient } from '../../client/engine-client';
import { readDescription } from '../../simulation/daemon/images/description';
import type { ComposeConfig, ComposeService } from '../compose/types';
import { scopedName } from '../convert/namespace';
import { StackError } from './errors';

export const descriptionKey = 'x-swarmscope';

/** Returns the mistake in a service's description of its image, if it has one. */
export function descriptionFault({ extras, image }: ComposeService, name: string): string | undefined {
  try {
    if (extras?.[descriptionKey] !== undefined) readDescription(extras[descriptionKey], descriptionKey, image ?? name);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/**
 * Returns the services' `x-swarmscope` image descriptions as label values, by full service name. Throws a StackError
 * for an invalid description.
 */
export function descriptionsOf({ services }: ComposeConfig, stack: string): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const [name, service] of Object.entries(services)) {
    const fault = descriptionFault(service, name);
    if (fault !== undefined) throw new StackError(`service ${name}: ${fault}`);

    const description = service.extras?.[descriptionKey];
    if (description !== undefined) found.set(scopedName(stack, name), JSON.stringify(description));
  }
  return found;
}

export function withDescription(spec: ServiceSpec, text: string | undefined): ServiceSpec {
  const container = spec.TaskTemplate.ContainerSpec;
  if (text === undefined || !container) return spec;
  return withContainer(spec, { Labels: { ...container.Labels, [descriptionLabel]: text } });
}

/** Returns the image descriptions to deploy. A real engine gets none. */
export async function descriptionsFor(client: EngineClient, config: ComposeConfig, stack: string) {
  const found = descriptionsOf(config, stack);
  const isSimulated =
    found.size > 0 &&
    (await client.lab.clock().then(
      () => true,
      () => false,
    ));
  return isSimulated ? found : new Map<string, string>();
}
