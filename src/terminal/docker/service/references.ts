import type { ConfigReference, SecretReference } from '../../../api';
import type { Api } from '../api';
import { CliError } from '../errors';
import type { FileReference } from '../flags/references';

interface Named {
  readonly ID: string;
  readonly Spec: { readonly Name: string };
}

/**
 * Fetches secrets or configs, and returns a function that maps a name to its ID. That function throws on an unknown
 * name.
 */
async function idsOf(api: Api, kind: 'secret' | 'config', names: readonly string[]): Promise<(name: string) => string> {
  const found = await api.get<Named[]>(`/${kind}s`, { filters: { name: [...new Set(names)] } });
  return (name) => {
    const id = found.find(({ Spec }) => Spec.Name === name)?.ID;
    if (id === undefined) throw new CliError(`${kind} not found: ${name}`);
    return id;
  };
}

function refuseDoubles(kind: 'secret' | 'config', wanted: readonly FileReference[]): void {
  const targets = new Set<string>();
  for (const { name, file } of wanted) {
    if (targets.has(file.Name)) throw new CliError(`duplicate ${kind} target for ${name} not allowed`);
    targets.add(file.Name);
  }
}

/** Resolves secret names to the references that a service spec holds. */
export async function secretReferences(api: Api, wanted: readonly FileReference[]): Promise<SecretReference[]> {
  if (wanted.length === 0) return [];
  refuseDoubles('secret', wanted);
  const idOf = await idsOf(
    api,
    'secret',
    wanted.map(({ name }) => name),
  );
  return wanted.map(({ name, file }) => ({ File: file, SecretID: idOf(name), SecretName: name }));
}

/**
 * Resolves config names to the references that a service spec holds. `runtime` names a config that is used as a
 * credential spec instead of a file.
 */
export async function configReferences(
  api: Api,
  wanted: readonly FileReference[],
  runtime?: string,
): Promise<ConfigReference[]> {
  if (wanted.length === 0 && runtime === undefined) return [];
  refuseDoubles('config', wanted);
  const names = wanted.map(({ name }) => name);
  const idOf = await idsOf(api, 'config', runtime === undefined ? names : [...names, runtime]);
  const files = wanted.map(({ name, file }) => ({ File: file, ConfigID: idOf(name), ConfigName: name }));
  return runtime === undefined ? files : [...files, { Runtime: {}, ConfigID: idOf(runtime), ConfigName: runtime }];
}
