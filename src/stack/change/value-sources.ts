// Finds where the changed values of a running stack come from: a file, or the shell.
import { attempt } from '../../api/errors';
import { parseEnvFile } from '../../formats/env-file';
import type { ClusterView } from '../checks/cluster/cluster-view';
import type { LoadedStack } from '../compose/load';
import type { VariableOrigins } from '../compose/origins';
import { toAbsolutePath } from '../compose/paths';
import { scopedName } from '../convert/namespace';
import type { StackWithValues } from './variable-uses';
import { compareValues, findChangedUses, listUses } from './variable-uses';

/** Returns a service's env files, by their names in the stack file, with the values that each gives. */
export function readEnvFiles({ config, folder, envFiles }: LoadedStack, key: string) {
  return (config.services[key]?.env_file ?? []).flatMap((file) => {
    const text = envFiles?.get(toAbsolutePath(folder, file));
    const pairs = text === undefined ? undefined : attempt(() => parseEnvFile(text, file));
    return pairs ? { file, values: new Map(pairs) } : [];
  });
}

/** A variable in a changed setting. Without a file, its value comes from the shell. */
export interface ValueSource {
  readonly variable: string;
  readonly file?: string | undefined;
}

/** Returns the sources of the changed values, by the full names of the running services. */
export function findValueSources(cluster: ClusterView, files: StackWithValues, origins: VariableOrigins) {
  const uses = listUses(files.loaded).filter(({ name }) => Object.hasOwn(origins.values, name));
  const ofVariables = findChangedUses(cluster, files, uses).map(({ service, use: { name } }) => ({
    service,
    variable: name,
    file: origins.files[name],
  }));

  const ofEnvFiles = (files.loaded.envFiles ? compareValues(cluster, files) : []).flatMap(({ service, fields }) => {
    const envFiles = readEnvFiles(files.loaded, service);
    return fields.flatMap(({ path: [section, name], new: now }) => {
      const variable = String(name);
      const source = envFiles.findLast(({ values }) => now && values.get(variable) === now);
      const isOwn = section === 'environment' && source;
      return isOwn ? { service: scopedName(files.stack, service), variable, file: source.file } : [];
    });
  });
  return Map.groupBy([...ofVariables, ...ofEnvFiles], ({ service }) => service);
}
