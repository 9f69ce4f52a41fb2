import type { Config, NetworkResource, Secret, Service } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { stackLabel } from '../../stack';
import { isReleaseRecord, withoutRecords } from '../../stack/releases/labels';

export interface StackSnapshot {
  readonly services: readonly Service[];
  readonly networks: readonly NetworkResource[];
  readonly secrets: readonly Secret[];
  readonly configs: readonly Config[];
  readonly records: readonly Config[];
}

export async function snapshotStack(client: EngineClient, stack: string): Promise<StackSnapshot> {
  const filters = { label: [`${stackLabel}=${stack}`] };
  const [services, networks, secrets, configs] = await Promise.all([
    client.services.list({ filters }),
    client.networks.list(filters),
    client.secrets.list(filters),
    client.configs.list(filters),
  ]);
  return { services, networks, secrets, configs: withoutRecords(configs), records: configs.filter(isReleaseRecord) };
}
