import type { Config, ConfigSpec, Driver, Secret, SecretSpec } from '../../../api';
import { hasPlugin, secretProvider, unknownContents } from '../../../api';
import { goQuote } from '../../../formats/template/literals';
import { StatusError } from '../status-error';
import type { Store } from '../store';
import type { ControlAPIContext } from './context';
import { requireObject, versionForUpdate, writeTransaction } from './context';
import { invalidArgumentStatus, validateObjectName } from './names';

/** The exclusive upper limits on payloads, in bytes (API-29). */
const maxSecretSize = 512_000;
const maxConfigSize = 1_024_000;

/**
 * Creates a secret. Throws StatusError for an invalid name or size (API-26, API-29) or a taken name (CTRL-17). `id` is
 * set when restoring a backup.
 */
export function createSecret(context: ControlAPIContext, Spec: SecretSpec, id?: string): Secret {
  validateObjectName(Spec.Name);
  if (Spec.Driver) checkDriver(context.store, Spec.Driver);
  else checkSize('secret', Spec.Data, maxSecretSize);

  // No plugin runs in the simulation, so the value that it would give is unknown.
  const stored = Spec.Driver ? { ...Spec, Data: unknownContents } : Spec;
  return writeTransaction(context, Spec.Name, (tx) =>
    tx.create('secret', { ID: id ?? context.random.newObjectId('secret'), Spec: stored }),
  );
}

/** Creates a config, with the same checks as `createSecret`. */
export function createConfig(context: ControlAPIContext, Spec: ConfigSpec, id?: string): Config {
  validateObjectName(Spec.Name);
  checkSize('config', Spec.Data, maxConfigSize);
  return writeTransaction(context, Spec.Name, (tx) =>
    tx.create('config', { ID: id ?? context.random.newObjectId('config'), Spec }),
  );
}

/** Sets a secret's labels. Refuses any other change (CTRL-18). */
export function updateSecret(context: ControlAPIContext, id: string, version: number, spec: SecretSpec): Secret {
  const secret = requireObject(context, 'secret', id);
  checkLabelsOnly(secret.Spec, spec);
  const Spec = relabelled(secret.Spec, spec);
  const Version = versionForUpdate(context, secret, version);
  return writeTransaction(context, spec.Name, (tx) => tx.update('secret', { ...secret, Spec, Version }));
}

/** Sets a config's labels. Refuses any other change (CTRL-18). */
export function updateConfig(context: ControlAPIContext, id: string, version: number, spec: ConfigSpec): Config {
  const config = requireObject(context, 'config', id);
  checkLabelsOnly(config.Spec, spec);
  const Spec = relabelled(config.Spec, spec);
  const Version = versionForUpdate(context, config, version);
  return writeTransaction(context, spec.Name, (tx) => tx.update('config', { ...config, Spec, Version }));
}

/** Removes a secret. Throws if any service's spec refers to it, even a service without tasks (API-29). */
export function removeSecret(context: ControlAPIContext, id: string): void {
  const { Spec } = requireObject(context, 'secret', id);
  checkUnused('secret', Spec.Name, usersOf(context.store, 'Secrets', 'SecretID', id));
  writeTransaction(context, id, (tx) => tx.remove('secret', id));
}

/** Removes a config. Throws if any service's spec refers to it. */
export function removeConfig(context: ControlAPIContext, id: string): void {
  const { Spec } = requireObject(context, 'config', id);
  checkUnused('config', Spec.Name, usersOf(context.store, 'Configs', 'ConfigID', id));
  writeTransaction(context, id, (tx) => tx.remove('config', id));
}

/** Throws unless a manager has the plugin that provides the secret. */
function checkDriver(store: Store, { Name }: Driver): void {
  if (!Name) throw invalidArgumentStatus('secret driver must have a name');

  const managers = [...store.all('node')].filter(({ Spec }) => Spec.Role === 'manager');
  if (!managers.some(({ Description }) => hasPlugin(Description, secretProvider, Name)))
    throw new StatusError('Unknown', `plugin ${goQuote(Name)} not found`);
}

function checkSize(kind: string, data: string | undefined, limit: number): void {
  const size = sizeOfBase64(data ?? '');
  if (size === 0 || size >= limit)
    throw invalidArgumentStatus(`${kind} data must be larger than 0 and less than ${limit} bytes`);
}

function sizeOfBase64(text: string): number {
  return Math.floor((text.replace(/[=\s]+/g, '').length * 3) / 4);
}

/**
 * Applies new labels to a secret or config. In a swarm copied from a real one, also sets the contents if they couldn't
 * be copied.
 */
function relabelled<T extends SecretSpec>(before: T, { Labels = {}, Data }: SecretSpec): T {
  return { ...before, Labels, ...(before.Data === unknownContents && Data ? { Data } : {}) };
}

function checkLabelsOnly(before: SecretSpec, now: SecretSpec): void {
  const renamed = now.Name !== before.Name;
  const isKnown = before.Data !== unknownContents;
  const rewritten = isKnown && Boolean(now.Data) && now.Data !== before.Data;
  if (renamed || rewritten) throw invalidArgumentStatus('only updates to Labels are allowed');
}

function usersOf(store: Store, list: 'Secrets' | 'Configs', member: 'SecretID' | 'ConfigID', id: string): string[] {
  const names: string[] = [];
  for (const { Spec } of store.all('service')) {
    const references: readonly object[] = Spec.TaskTemplate.ContainerSpec?.[list] ?? [];
    if (references.some((reference) => (reference as Record<string, unknown>)[member] === id)) names.push(Spec.Name);
  }
  return names;
}

function checkUnused(kind: string, name: string, users: readonly string[]): void {
  if (users.length === 0) return;
  const services = users.length === 1 ? 'service' : 'services';
  throw invalidArgumentStatus(`${kind} '${name}' is in use by the following ${services}: ${users.join(', ')}`);
}
