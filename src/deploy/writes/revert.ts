// Takes back what a change did, and keeps what others have done since.
import type { ServiceSpec } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { isSameValue, revertEdit } from '../../trials/run/prepared/edits';
import { objectNamed, readObject } from '../../trials/run/prepared/objects';
import type { SentStep } from './apply';

/** Reverts the steps, the last one first. Returns the IDs of the services that it updates or creates again. */
export async function revertSteps(client: EngineClient, sent: readonly SentStep[]): Promise<string[]> {
  const creates = sent.some(({ action }) => action === 'create');
  /** The services' specs after the steps that are reverted so far. They decide whether a new object is still in use. */
  const specs = new Map((creates ? await client.services.list() : []).map(({ ID, Spec }) => [ID, Spec]));
  const services: string[] = [];

  for (const { action, kind, id, name, before, after, request } of sent.toReversed()) {
    if (action === 'remove') {
      if (kind !== 'services' || (await objectNamed(client, kind, name))) continue;
      const spec = before?.spec as ServiceSpec;
      services.push((await client.services.create(spec)).ID);
      continue;
    }

    const now = await readObject(client, kind, id);
    if (!now) continue;
    if (action === 'create') {
      specs.delete(id);
      const isUsed = [...specs.values()].some((spec) => referencesOf(spec).includes(id));
      if (!isUsed) await client[kind as 'services' | 'networks' | 'secrets' | 'configs'].remove(id);
      continue;
    }

    const spec = revertEdit(before?.spec, after ?? request.body, now.spec) as never;
    if (isSameValue(spec, now.spec)) continue;
    if (kind === 'services') {
      await client.services.update(id, now.version ?? 0, spec);
      specs.set(id, spec);
      services.push(id);
    } else await client[kind as 'nodes' | 'secrets' | 'configs'].update(id, now.version ?? 0, spec);
  }
  return services;
}

function referencesOf({ TaskTemplate, Networks }: ServiceSpec): (string | undefined)[] {
  const { Secrets, Configs } = TaskTemplate.ContainerSpec ?? {};
  return [
    ...(TaskTemplate.Networks ?? Networks ?? []).map(({ Target }) => Target),
    ...(Secrets ?? []).map(({ SecretID }) => SecretID),
    ...(Configs ?? []).map(({ ConfigID }) => ConfigID),
  ];
}
