import type { EngineClient } from '../../client/engine-client';
import { stackLabel } from '../../stack/convert/namespace';
import type { Value } from './context';

/** The kinds of objects that can be completed as operands or option values. */
export type Kind =
  | 'config'
  | 'container'
  | 'image'
  | 'machine'
  | 'network'
  | 'node'
  | 'running'
  | 'secret'
  | 'service'
  | 'stack'
  | 'stopped'
  | 'task'
  | 'volume';

interface Listed {
  readonly Name?: string;
  readonly Driver?: string;
}

async function get<T>(client: EngineClient, path: string): Promise<T> {
  const { status, body } = await client.transport.request({ method: 'GET', path });
  if (status >= 400) throw new Error(`HTTP ${status}`);
  return body as T;
}

async function containers(client: EngineClient, fits: (state: string) => boolean): Promise<Value[]> {
  const all = await client.containers.list({ all: true });
  return all
    .filter(({ State }) => fits(State))
    .map(({ Names, Id, Image }) => ({ text: (Names?.[0] ?? Id).replace(/^\//, ''), description: Image }));
}

/** Returns the sorted names of the engine's objects of one kind, as a user would type them. */
export async function objectCompletions(kind: Kind, client: EngineClient): Promise<readonly Value[]> {
  return [...(await listed(kind, client))].sort((a, b) => (a.text < b.text ? -1 : 1));
}

async function listed(kind: Kind, client: EngineClient): Promise<readonly Value[]> {
  switch (kind) {
    case 'service':
      return (await client.services.list()).map(({ Spec }) => ({
        text: Spec.Name,
        description: Spec.TaskTemplate?.ContainerSpec?.Image?.replace(/@.*/, '') ?? '',
      }));
    case 'node':
      return (await client.nodes.list()).map(({ Description, Spec }) => ({
        text: Description.Hostname ?? '',
        description: Spec.Role,
      }));
    case 'network':
      return (await client.networks.list()).map(({ Name, Driver }) => ({ text: Name, description: Driver }));
    case 'container':
      return containers(client, () => true);
    case 'running':
      return containers(client, (state) => state === 'running');
    case 'stopped':
      return containers(client, (state) => state !== 'running');
    case 'image': {
      const all = await get<readonly { readonly RepoTags?: readonly string[] | null }[]>(client, '/images/json');
      // Drops `:latest`, which is the default tag.
      return all.flatMap(({ RepoTags }) => (RepoTags ?? []).map((tag) => ({ text: tag.replace(/:latest$/, '') })));
    }
    case 'volume': {
      const { Volumes } = await get<{ readonly Volumes: readonly Listed[] | null }>(client, '/volumes');
      return (Volumes ?? []).map(({ Name = '', Driver = '' }) => ({ text: Name, description: Driver }));
    }
    case 'secret':
      return (await client.secrets.list()).map(({ Spec }) => ({ text: Spec.Name }));
    case 'config':
      return (await client.configs.list()).map(({ Spec }) => ({ text: Spec.Name }));
    case 'stack': {
      const services = await client.services.list();
      const names = services.flatMap(({ Spec }) => Spec.Labels?.[stackLabel] ?? []);
      return [...new Set(names)].map((text) => ({ text }));
    }
    case 'task':
      return (await client.tasks.list()).map(({ ID }) => ({ text: ID }));
    case 'machine':
      return (await client.lab.nodes()).map(({ Hostname, Address }) => ({ text: Hostname, description: Address }));
  }
}
