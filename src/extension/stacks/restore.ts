import type { Config, NetworkResource, Secret, Service } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { stackLabel } from '../../stack';

export interface StackSnapshot {
  readonly services: readonly Service[];
  readonly networks: readonly NetworkResource[];
  readonly secrets: readonly Secret[];
  readonly configs: readonly Config[];
}

export async function snapshotStack(client: EngineClient, stack: string): Promise<StackSnapshot> {
  const filters = { label: [`${stackLabel}=${stack}`] };
  const [services, networks, secrets, configs] = await Promise.all([
    client.services.list({ filters }),
    client.networks.list(filters),
    client.secrets.list(filters),
    client.configs.list(filters),
  ]);
  return { services, networks, secrets, configs };
}

/** Restores a stack's state from before a deployment: removes new objects, and gives services their former specs. */
export async function restoreStack(
  client: EngineClient,
  stack: string,
  before: StackSnapshot,
  wait: () => Promise<unknown> = halfSecond,
  registryAuth?: (image: string) => string | undefined,
): Promise<void> {
  const authOf = ({ TaskTemplate }: Service['Spec']) => registryAuth?.(TaskTemplate.ContainerSpec?.Image ?? '');
  const now = await snapshotStack(client, stack);
  const former = new Map(before.services.map((service) => [service.Spec.Name, service]));
  for (const { ID, Version, Spec } of now.services) {
    const old = former.get(Spec.Name);
    former.delete(Spec.Name);
    if (!old) await client.services.remove(ID);
    else if (JSON.stringify(old.Spec) !== JSON.stringify(Spec)) {
      await client.services.update(ID, Version.Index, old.Spec, {}, authOf(old.Spec));
    }
  }
  for (const { Spec } of former.values()) await client.services.create(Spec, authOf(Spec));
  const kept = new Set([...before.secrets, ...before.configs].map(({ ID }) => ID));
  for (const { ID } of now.secrets) if (!kept.has(ID)) await client.secrets.remove(ID);
  for (const { ID } of now.configs) if (!kept.has(ID)) await client.configs.remove(ID);
  const networks = new Set(before.networks.map(({ Id }) => Id));
  for (const { Id } of now.networks)
    if (!networks.has(Id)) await removeWithRetry(() => client.networks.remove(Id), wait);
}

const halfSecond = () => new Promise((done) => setTimeout(done, 500));

const maxRetries = 20;

/** Retries a removal while the object is in use, such as a network whose last container hasn't left yet. */
export async function removeWithRetry(
  remove: () => Promise<unknown>,
  wait: () => Promise<unknown> = halfSecond,
): Promise<void> {
  for (let left = maxRetries; ; left--) {
    try {
      await remove();
      return;
    } catch (error) {
      if (left === 0) throw error;
      await wait();
    }
  }
}
