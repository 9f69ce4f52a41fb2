// Finds the changed settings that a server ignores, because it reads them only while it creates its data.
import type { ContainerSpec } from '../../api';
import { isAtOrBelow } from '../../formats/paths';
import { holdsServerData } from '../../observation/data/mounts';
import { containerFacts } from '../../simulation/daemon/images/facts';
import { mayHoldDatabase, storedDataOf } from './stored-data';

export interface IgnoredSettings {
  /** The volume or folder with the existing data. */
  readonly storage: string;
  /** The names of the changed variables that hold the image's passwords. */
  readonly passwords: readonly string[];
  /** The old and the new name of each secret or config with such a password. */
  readonly passwordFiles: readonly { readonly old: string; readonly now: string }[];
  /** The names of the other changed variables, and the paths of new scripts for the first start. */
  readonly settings: readonly string[];
}

/** Returns undefined if the new spec doesn't start on the data of the old one. */
export function findIgnoredSettings(
  old: ContainerSpec,
  now: ContainerSpec,
  images?: string,
): IgnoredSettings | undefined {
  const existing = storedDataOf(now, undefined, images).find(
    ({ mount }) =>
      mount.Source &&
      (mayHoldDatabase(mount) || holdsServerData(mount, now, images)) &&
      old.Mounts?.some(({ Source }) => Source === mount.Source),
  );
  if (!existing) return undefined;

  const { definition, software } = containerFacts(now, images);
  const oldScripts = listScripts(old);
  const scripts = [...listScripts(now)].filter(([path, source]) => oldScripts.get(path) !== source);

  const passwords = findChangedVariables(old, now, definition?.firstStartPasswords);

  return {
    storage: existing.name,
    passwords,
    passwordFiles: passwords.map((name) => ({ old: findFile(old, name) ?? '', now: findFile(now, name) ?? '' })),
    settings: [...findChangedVariables(old, now, software.firstStartSettings), ...scripts.map(([path]) => path)],
  };
}

function findChangedVariables(old: ContainerSpec, now: ContainerSpec, variables: readonly string[] = []): string[] {
  // A value that only moves to another spelling of its variable, as from MYSQL_ to MARIADB_, isn't new.
  const renamed = variables.filter((variable) => !identifyValue(now, variable)).map((gone) => identifyValue(old, gone));

  return variables.filter((variable) => {
    const value = identifyValue(now, variable);
    return value && value !== identifyValue(old, variable) && !renamed.includes(value);
  });
}

const scriptFolder = '/docker-entrypoint-initdb.d';

/** Maps the paths of the scripts for the first start to their configs. A mount's contents are unknown. */
function listScripts({ Configs = [], Mounts = [] }: ContainerSpec): Map<string, string> {
  const files = [
    ...Configs.map(({ File, ConfigName }) => [File?.Name ?? '', ConfigName] as const),
    ...Mounts.map(({ Target = '' }) => [Target, ''] as const),
  ];
  return new Map(files.filter(([path]) => isAtOrBelow(path, scriptFolder)));
}

/** Returns a text that changes whenever a variable's value may change. A secret never changes, so its name stands for it. */
function identifyValue(container: ContainerSpec, variable: string): string | undefined {
  const file = findFile(container, variable);
  return file === undefined ? readVariable(container, variable) : `file ${file}`;
}

const readVariable = ({ Env }: ContainerSpec, key: string): string | undefined =>
  Env?.findLast((pair) => pair.startsWith(`${key}=`))?.slice(key.length + 1);

/** Returns the name of the secret or config that has a variable's value, or else the path of its file. */
function findFile(container: ContainerSpec, variable: string): string | undefined {
  const path = readVariable(container, `${variable}_FILE`);
  if (!path) return undefined;

  const secret = container.Secrets?.find(({ File }) => [File?.Name, `/run/secrets/${File?.Name}`].includes(path));
  const config = container.Configs?.find(({ File }) => [File?.Name, `/${File?.Name}`].includes(path));
  return secret?.SecretName ?? config?.ConfigName ?? path;
}
