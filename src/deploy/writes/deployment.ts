import type { Service, ServiceSpec } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { keepVariableOrder } from '../../stack/compare/comparable';
import type { ComposeConfig } from '../../stack/compose/types';
import { stackLabel } from '../../stack/convert/namespace';
import type { DeployedService, DeployOptions, StackHost } from '../../stack/deploy/deploy';
import { deployStack } from '../../stack/deploy/deploy';
import { withImageOf } from '../../stack/deploy/image';
import type { PreparedChange, Step } from '../../trials/run/prepared/prepare';
import { prepareChange } from '../../trials/run/prepared/prepare';

export interface DeploymentInputs extends Pick<DeployOptions, 'stack' | 'prune' | 'createsFolders' | 'registryAuth'> {
  readonly config: ComposeConfig;
  readonly read: StackHost['read'];
  /** The stack's services, as the user or the plan has seen them. */
  readonly running: readonly Service[];
  /** The specs that the plan has judged, by name. Without them, the deployment asks for the digests itself. */
  readonly specs?: ReadonlyMap<string, ServiceSpec>;
}

/** Prepares `docker stack deploy`. Throws Docker's error if the command would stop before it sends a service. */
export async function prepareDeployment(
  client: EngineClient,
  { config, read, specs, ...options }: DeploymentInputs,
): Promise<PreparedChange<DeployedService[]>> {
  async function takeJudged(spec: ServiceSpec): Promise<ServiceSpec> {
    const judged = specs?.get(spec.Name) ?? spec;
    return keepVariableOrder(withImageOf(judged.TaskTemplate, spec), judged);
  }

  const finish = specs && takeJudged;
  const write = (to: EngineClient) => deployStack(to, config, { ...options, finish }, { read });
  const change = await prepareChange(client, write, options.running);

  // The deployment creates a service because it wasn't running. If one has appeared since, that is a conflict.
  const isNewService = ({ kind, action }: Step) => kind === 'services' && action === 'create';
  const isOfStack = (spec: unknown) => (spec as ServiceSpec | undefined)?.Labels?.[stackLabel] === options.stack;
  const steps = change.steps.map((step) =>
    isNewService(step) && isOfStack(step.before?.spec) ? { ...step, before: undefined } : step,
  );
  return { ...change, steps, ...(options.prune && { wholeStack: options.stack }) };
}
