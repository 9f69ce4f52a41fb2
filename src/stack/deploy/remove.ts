import type { Service } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { stackLabel } from '../convert/namespace';
import type { StackHost } from './deploy';
import { daemonText, deployStep } from './errors';

type Printer = Pick<StackHost, 'out' | 'err'>;

/**
 * Implements `docker stack rm` for one stack (API-105). Returns false if an object couldn't be removed. Like Docker,
 * writes each failure to `err` without a newline.
 */
export async function removeStack(client: EngineClient, stack: string, host: Printer): Promise<boolean> {
  const filters = { label: [`${stackLabel}=${stack}`] };
  const services = await deployStep('', () => client.services.list({ filters }));
  const networks = await deployStep('', () => client.networks.list(filters));
  const secrets = await deployStep('', () => client.secrets.list(filters));
  const configs = await deployStep('', () => client.configs.list(filters));
  if (services.length + networks.length + secrets.length + configs.length === 0) {
    host.err?.(`Nothing found in stack: ${stack}\n`);
    return true;
  }
  const done = [
    await removeServices(client, services, host),
    await removeAll('secret', secrets.map(toNamed), (id) => client.secrets.remove(id), host),
    await removeAll('config', configs.map(toNamed), (id) => client.configs.remove(id), host),
    await removeAll(
      'network',
      networks.map(({ Id, Name }) => ({ id: Id, name: Name })),
      (id) => client.networks.remove(id),
      host,
    ),
  ];
  return done.every(Boolean);
}

export function removeServices(client: EngineClient, services: readonly Service[], host: Printer): Promise<boolean> {
  const sorted = services.map(toNamed).sort((a, b) => (a.name < b.name ? -1 : 1));
  return removeAll('service', sorted, (id) => client.services.remove(id), host);
}

interface Named {
  readonly id: string;
  readonly name: string;
}

function toNamed(object: { readonly ID: string; readonly Spec: { readonly Name: string } }): Named {
  return { id: object.ID, name: object.Spec.Name };
}

async function removeAll(
  kind: string,
  objects: readonly Named[],
  remove: (id: string) => Promise<void>,
  host: Printer,
): Promise<boolean> {
  let all = true;
  for (const { id, name } of objects) {
    host.out?.(`Removing ${kind} ${name}\n`);
    try {
      await remove(id);
    } catch (error) {
      all = false;
      host.err?.(`Failed to remove ${kind} ${id}: ${daemonText(error)}`);
    }
  }
  return all;
}
