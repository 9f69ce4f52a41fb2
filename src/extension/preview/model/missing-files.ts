import { toAbsolutePath } from '../../../stack/compose/paths';
import { scopedName } from '../../../stack/convert/namespace';
import { relativePath } from '../../../stack/project/disk';
import type { CompletedStack } from '../../../trials/analysis/analysis';

export interface MissingFile {
  readonly service: string;
  readonly path: string;
  /** The path as the stack file would spell it. */
  readonly name: string;
}

/** Lists the missing env files and configs, in which a service may declare connections. */
export function listMissingFiles({ stack, loaded: { config, folder }, gaps }: CompletedStack): MissingFile[] {
  return Object.entries(config.services).flatMap(([key, { env_file: envFiles = [], configs = [] }]) => {
    const paths = [
      ...envFiles.map((name) => toAbsolutePath(folder, name)),
      ...configs.flatMap(({ source = '' }) => config.configs[source]?.file ?? []),
    ];
    return paths
      .filter((path) => gaps.files.includes(path))
      .map((path) => ({ service: scopedName(stack, key), path, name: relativePath(folder, path) }));
  });
}
