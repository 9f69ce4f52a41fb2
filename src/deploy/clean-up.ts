// Removes the networks, secrets and configs that `deploy` has created, once no release needs them.
import type { EngineClient } from '../client/engine-client';
import { isRefusal } from '../client/transport';
import { stackLabel } from '../stack/convert/namespace';
import type { CreatedObject, ReleaseRecord } from '../stack/releases/record';
import { isSound } from '../stack/releases/state';
import { listMounted } from '../stack/releases/versions';
import { tasksStillAttached } from '../trials/run/prepared/apply';
import type { Release } from './release';

function needs({ services }: ReleaseRecord, { kind, name }: CreatedObject): boolean {
  return services.some((spec) =>
    kind === 'networks'
      ? spec.TaskTemplate.Networks?.some(({ Target }) => Target === name)
      : listMounted(spec, kind).includes(name),
  );
}

/**
 * Returns the outdated versions of secrets and configs that none of the `kept` releases mounts. After a rollback, it
 * also returns what only a failed release has brought in, because a faulty network would block its own correction.
 */
export function listUnneeded(
  { versions }: Release,
  own: ReleaseRecord,
  kept: readonly ReleaseRecord[],
): CreatedObject[] {
  const isOutdated = ({ kind, name, versionOf = name }: CreatedObject) =>
    versions.some((version) => version.kind === kind && version.declared === versionOf && version.name !== name);
  const lastSound = kept.findLast((record) => record !== own && isSound(record))?.number ?? 0;
  const isOfFailure = ({ release }: CreatedObject) => own.restores !== undefined && release > lastSound;

  return own.created.filter((object) => {
    const users = isOfFailure(object) ? [own] : kept;
    return (isOfFailure(object) || isOutdated(object)) && !users.some((record) => needs(record, object));
  });
}

/** A stopped task needs a moment to leave its networks. */
const maxAttempts = 30;

/** Returns the objects that stay: the engine keeps each one that is in use. */
export async function removeObjects(
  client: EngineClient,
  stack: string,
  objects: readonly CreatedObject[],
  pause: () => Promise<unknown>,
): Promise<CreatedObject[]> {
  const filters = { label: [`${stackLabel}=${stack}`] };
  let attempts = 0;

  async function remove({ kind, name }: CreatedObject): Promise<boolean> {
    const id =
      kind === 'networks'
        ? (await client.networks.list(filters)).find(({ Name }) => Name === name)?.Id
        : (await client[kind].list(filters)).find(({ Spec }) => Spec.Name === name)?.ID;
    if (id === undefined) return true;

    for (;;) {
      const error = await client[kind].remove(id).catch((thrown: Error) => thrown);
      if (!(error instanceof Error)) return true;
      if (!isRefusal(error) || !tasksStillAttached.test(error.message) || ++attempts >= maxAttempts) return false;
      await pause();
    }
  }

  const staying: CreatedObject[] = [];
  for (const object of objects) if (!(await remove(object).catch(() => false))) staying.push(object);
  return staying;
}
