// The env files, secrets and configs that a stack refers to, with their contents.
import { parseEnvFile } from '../../formats/env-file';
import { decodeUtf8File } from '../../formats/text';
import { fromBase64 } from '../../simulation/runtime/base64';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { ReferencedFile } from '../../stack/checks/contents';
import { listReferencedFiles } from '../../stack/checks/contents';
import { hasUnknownPart } from '../../stack/compose/unknown';
import type { FileFacts } from '../in-files';

export interface LocatedFile extends ReferencedFile {
  readonly name: string;
  readonly isEnvFile: boolean;
  /** The contents in base64. Null for a missing file, and undefined for one that wasn't read. */
  readonly data: string | null | undefined;
}

/** Leaves out each file whose path has an unset variable. */
export const locateFiles = memoizeByObject(({ view, contents }: FileFacts) =>
  listReferencedFiles(view.loaded)
    .filter(({ file }) => !hasUnknownPart(file))
    .map(({ file, name, path: item }): LocatedFile => {
      // `env_file` may be a single string instead of a list.
      const path = view.has(item) ? item : item.slice(0, -1);
      const isEnvFile = path[0] === 'services';
      return { file, name: name ?? String(view.at(path) ?? file), path, isEnvFile, data: contents.get(file) };
    }),
);

export interface EnvFile extends LocatedFile {
  readonly variables: ReturnType<typeof parseEnvFile>;
  /** The error with which the docker command refuses the file. */
  readonly refusal?: string;
}

export const readEnvFiles = memoizeByObject((facts: FileFacts) =>
  locateFiles(facts).flatMap((located): EnvFile | [] => {
    if (!located.isEnvFile || !located.data) return [];

    const text = decodeUtf8File(fromBase64(located.data));
    try {
      return { ...located, variables: parseEnvFile(text, located.name) };
    } catch (error) {
      return { ...located, variables: [], refusal: (error as Error).message };
    }
  }),
);
