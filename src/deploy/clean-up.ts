// Removes the networks, secrets and configs that `deploy` has created, once no release needs them.
import type { EngineClient } from '../client/engine-client';
import { isRefusal } from '../client/transport';
import { stackLabel } from '../stack/convert/namespace';
import { hasFailed, isGood } from '../stack/releases/facts';
import type { CreatedObject, ReleaseRecord } from '../stack/releases/record';
import { listMounted } from '../stack/releases/versions';
import type { Release } from './release';
import { tasksStillAttached } from './writes/apply';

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
  const isOfFailure = ({ release }: CreatedObject) =>
    own.restores !== undefined && kept.some((record) => record.number === release && hasFailed(record));

  return own.created.filter((object) => {
    const users = isOfFailure(object) ? [own, ...kept.filter(isGood)] : kept;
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
  isOwner: () => Promise<boolean>,
): Promise<CreatedObject[]> {
  const filters = { label: [`${stackLabel}=${stack}`] };
  let attempts = 0;

  const findID = async ({ kind, name }: CreatedObject) =>
    kind === 'networks'
      ? (await client.networks.list(filters)).find(({ Name }) => Name === name)?.Id
      : (await client[kind].list(filters)).find(({ Spec }) => Spec.Name === name)?.ID;

  async function remove(object: CreatedObject): Promise<boolean> {
    const id = await findID(object);
    if (id === undefined) return true;

    while (await isOwner()) {
      const error = await client[object.kind].remove(id).catch((thrown: Error) => thrown);
      if (!(error instanceof Error)) return awaitAbsence(object);
      if (!isRefusal(error) || !tasksStillAttached.test(error.message) || ++attempts >= maxAttempts) return false;
      await pause();
    }
    return false;
  }

  /** A manager lists its own copy of a network until its last task there has stopped. The next deployment would trust that copy. */
  async function awaitAbsence(object: CreatedObject): Promise<true> {
    while (object.kind === 'networks' && (await findID(object)) !== undefined && ++attempts < maxAttempts)
      await pause();
    return true;
  }

  const staying: CreatedObject[] = [];
  for (const object of objects) if (!(await remove(object).catch(() => false))) staying.push(object);
  return staying;
}
