import type { ServiceSpec } from '../../api';
import { descriptionLabel } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { readDescription } from '../../simulation/daemon/images/description';
import type { ComposeConfig } from '../compose/types';
import { scopedName } from '../convert/namespace';
import { StackError } from './errors';

const key = 'x-swarmscope';

/**
 * Returns the services' `x-swarmscope` image descriptions as label values, by full service name. Throws a StackError
 * for an invalid description.
 */
export function descriptionsOf({ services }: ComposeConfig, stack: string): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const [name, { extras, image = name }] of Object.entries(services)) {
    if (extras?.[key] === undefined) continue;
    try {
      readDescription(extras[key], key, image);
    } catch (error) {
      throw new StackError(`service ${name}: ${(error as Error).message}`);
    }
    found.set(scopedName(stack, name), JSON.stringify(extras[key]));
  }
  return found;
}

export function withDescription(spec: ServiceSpec, text: string | undefined): ServiceSpec {
  const container = spec.TaskTemplate.ContainerSpec;
  if (text === undefined || !container) return spec;
  const ContainerSpec = { ...container, Labels: { ...container.Labels, [descriptionLabel]: text } };
  return { ...spec, TaskTemplate: { ...spec.TaskTemplate, ContainerSpec } };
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
