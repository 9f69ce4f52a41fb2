import type { ConfigReference, FileTarget, SecretReference } from '../../api';
import type { ComposeConfig, ComposeFileObject, ComposeService, FileReference } from '../compose/types';
import { scopedName } from './namespace';

export type IDsByName = ReadonlyMap<string, string>;

interface Reference {
  readonly name: string;
  readonly file?: FileTarget;
}

/** Returns a service's secret references, with their names in the swarm. Throws Docker's errors. */
export function secretReferences({ secrets = [] }: ComposeService, config: ComposeConfig, stack: string): Reference[] {
  return distinct(
    'secret',
    secrets.map((reference) => fileReference('secret', reference, config.secrets, stack)),
  );
}

/** Returns a service's config references, including that of its credential spec. */
export function configReferences(service: ComposeService, config: ComposeConfig, stack: string): Reference[] {
  const files = (service.configs ?? []).map((reference) => fileReference('config', reference, config.configs, stack));
  const credentials = service.credential_spec?.config;
  if (!credentials) return distinct('config', files);
  const object = declared('config', credentials, config.configs);
  return [...distinct('config', files), { name: object.name ?? scopedName(stack, credentials) }];
}

export function toSecretReferences(references: readonly Reference[], ids: IDsByName): SecretReference[] {
  return sorted(references).map(({ name, file }) => ({
    File: file,
    SecretID: requireID('secret', name, ids),
    SecretName: name,
  }));
}

export function toConfigReferences(references: readonly Reference[], ids: IDsByName): ConfigReference[] {
  return sorted(references).map(({ name, file }) => ({
    ...(file ? { File: file } : { Runtime: {} }),
    ConfigID: requireID('config', name, ids),
    ConfigName: name,
  }));
}

type Objects = Readonly<Record<string, ComposeFileObject>>;

function declared(kind: string, name: string, objects: Objects): ComposeFileObject {
  const object = objects[name];
  if (!object) throw new Error(`undefined ${kind} ${JSON.stringify(name)}`);
  return object;
}

function fileReference(kind: string, reference: FileReference, objects: Objects, stack: string): Reference {
  const source = reference.source ?? '';
  const object = declared(kind, source, objects);
  return {
    name: object.name ?? scopedName(stack, source),
    file: {
      Name: reference.target ?? source,
      UID: reference.uid ?? '0',
      GID: reference.gid ?? '0',
      Mode: reference.mode ?? 0o444,
    },
  };
}

function distinct(kind: string, references: readonly Reference[]): Reference[] {
  const targets = new Set<string>();
  for (const { name, file } of references) {
    if (targets.has(file!.Name)) throw new Error(`duplicate ${kind} target for ${name} not allowed`);
    targets.add(file!.Name);
  }
  return [...references];
}

function requireID(kind: string, name: string, ids: IDsByName): string {
  const id = ids.get(name);
  if (id === undefined) throw new Error(`${kind} not found: ${name}`);
  return id;
}

function sorted(references: readonly Reference[]): Reference[] {
  return [...references].sort((a, b) => (a.name < b.name ? -1 : a.name === b.name ? 0 : 1));
}
