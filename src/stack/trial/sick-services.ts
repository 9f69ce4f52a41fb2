import type { EngineClient } from '../../client/engine-client';
import { diagnoseService, read } from '../../diagnosis';
import { tasksByService } from '../../diagnosis/observation';
import { english } from '../../formats/message';
import { unrest } from './settled';

/** The services that have an error or aren't at rest, by name, each with the reason in a few words. */
export async function sickServices(client: EngineClient): Promise<Map<string, string>> {
  const swarm = await read(client, { gossip: false, counts: () => false });
  const sick = new Map<string, string>();
  for (const service of await client.services.list({ status: true })) {
    const [worst] = diagnoseService(service, tasksByService(swarm).get(service.ID) ?? [], swarm);
    const why = worst?.severity === 'error' ? english(worst.reason) : unrest(service);
    if (why !== undefined) sick.set(service.Spec.Name, why);
  }
  return sick;
}
