import type { EngineClient } from '../../client/engine-client';
import { attachmentsOf } from '../../observation/observation';
import type { ConnectionStep } from '../../problems/fix';
import { specWithStep } from '../../stack/fixes/spec-steps';
import { networkRequest } from '../model/forms/spec';
import { t } from '../model/l10n';

export const listChangedServices = (steps: readonly ConnectionStep[]): string[] => [
  ...new Set(steps.map(({ service }) => service)),
];

/** Makes a repair in a running swarm. Updates each service once, and returns their IDs. */
export async function sendSteps(client: EngineClient, steps: readonly ConnectionStep[]): Promise<string[]> {
  const networks = new Map((await client.networks.list()).map(({ Name, Id }) => [Name, Id]));
  for (const step of steps) {
    if (step.kind !== 'network' || !step.isNew) continue;

    const { Id } = await client.networks.create(networkRequest({ name: step.network }));
    networks.set(step.network, Id);
  }

  const ids: string[] = [];
  for (const name of listChangedServices(steps)) {
    const running = await client.services.inspect(name);
    const { ID, Version, Spec } = running;
    const isDone = (step: ConnectionStep) =>
      step.kind === 'network' && attachmentsOf(running).some(({ Target }) => Target === networks.get(step.network));
    const open = steps.filter((step) => step.service === name && !isDone(step));
    if (open.length === 0) continue;

    let spec: typeof Spec | undefined = Spec;
    for (const step of open) spec = spec && specWithStep(spec, step, (network) => networks.get(network));
    if (!spec) throw new Error(t('{0} has changed since the fix was tested, so nothing was sent. Try again.', name));

    await client.services.update(ID, Version.Index, spec);
    ids.push(ID);
  }
  return ids;
}
