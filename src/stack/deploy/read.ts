import { decodeTextFile, decodeUtf8File } from '../../formats/text';
import type { LoadedStack, StackFile, StackInput } from '../compose/load';
import { loadStack } from '../compose/load';
import { folderOf, toAbsolutePath } from '../compose/paths';
import { deprecated, forbidden, propertiesIn, propertyNotes, unsupported } from '../compose/properties';
import { SourceDocument } from '../yaml/source';
import { readProblem, StackError } from './errors';
import { imageProblem } from './image';

export interface StackFiles {
  /** Reads a file by absolute path. Throws an Error with a Node-style `code`. */
  read(path: string): Promise<Uint8Array>;
  /** The absolute path against which relative paths are resolved. */
  readonly folder: string;
  /**
   * The shell's path of `folder`, if that has symbolic links. As in Docker, the paths in a stack start from it, while
   * the stack files themselves are opened from `folder`.
   */
  readonly shellFolder?: string | undefined;
  readonly env: Readonly<Record<string, string>>;
  /** A cache of parsed files by their text, for loading them again with other variables. */
  readonly documents?: Map<string, SourceDocument>;
  /** A cache of loaded stacks by all their inputs, for an analysis that reads them several times. */
  readonly loads?: Map<string, LoadedStack> | undefined;
  /** Whether another tool's placeholders, such as `{{ tag }}`, are variables. Only an analysis reads them so. */
  readonly fillsPlaceholders?: boolean | undefined;
  /** Reads standard input, for the file name `-`. */
  readonly stdin?: () => Promise<Uint8Array>;
}

/**
 * Reads the stack files of the `-c` options and their `env_file` files. Errors in the contents are part of the result.
 * Throws a StackError only if a stack file is unreadable.
 */
export async function readStack(
  names: readonly string[],
  from: StackFiles,
  options: { readonly skipInterpolation?: boolean; readonly keepUnset?: boolean } = {},
): Promise<LoadedStack> {
  const files: StackFile[] = [];
  const documents = from.documents ?? new Map<string, SourceDocument>();
  for (const name of names) {
    const text = await readFile(name, from);
    const document = documents.get(text) ?? new SourceDocument(text);
    documents.set(text, document);
    files.push({ name, text, document });
  }
  const first = names[0] ?? '-';
  const here = from.shellFolder ?? from.folder;
  const folder = first === '-' ? here : folderOf(toAbsolutePath(here, first));
  const input = { files, folder, env: from.env, fillsPlaceholders: from.fillsPlaceholders, ...options };
  const envFiles = new Map<string, string | undefined>();
  const loaded = loadOnce(input, from);
  // The rules read the env files themselves, so that they know where each variable stands.
  if (options.keepUnset) return loaded;

  for (const { env_file: own = [] } of Object.values(loaded.config.services)) {
    for (const name of own) {
      const path = toAbsolutePath(folder, name);
      if (!envFiles.has(path)) envFiles.set(path, await from.read(path).then(decodeUtf8File, () => undefined));
    }
  }
  return envFiles.size === 0 ? loaded : loadOnce({ ...input, envFiles }, from);
}

function loadOnce(input: StackInput, { loads }: StackFiles): LoadedStack {
  if (!loads) return loadStack(input);

  const files = input.files.map(({ name, text }) => [name, text]);
  const key = JSON.stringify({ ...input, files, envFiles: input.envFiles && [...input.envFiles] });
  const loaded = loads.get(key) ?? loadStack(input);
  loads.set(key, loaded);
  // Callers tell two stacks of one file apart by this object.
  return { ...loaded };
}

async function readFile(name: string, from: StackFiles): Promise<string> {
  if (name === '-') return from.stdin ? decodeTextFile(await from.stdin()) : '';
  try {
    return decodeTextFile(await from.read(toAbsolutePath(from.folder, name)));
  } catch (error) {
    throw new StackError(readProblem(name, error), { cause: error });
  }
}

/**
 * Returns the notices that `docker stack deploy` prints to standard error before it contacts the engine, and the error
 * that stops it, if any.
 */
export function beforeDeploy(stack: LoadedStack): { readonly notes: string; readonly refusal?: string } {
  const raw = stack.sources.map((source) => source.raw);
  const found = (names: readonly string[]) => [...new Set(raw.flatMap((file) => propertiesIn(file, names)))].sort();
  if (stack.refusal !== undefined) {
    if (stack.refusal !== 'Configuration contains forbidden properties') return { notes: '', refusal: stack.refusal };
    const notes = propertyNotes(found(Object.keys(forbidden)), forbidden);
    return { notes: '', refusal: `Compose file contains unsupported options:\n\n${notes}\n` };
  }
  const ignored = found(unsupported);
  const old = found(Object.keys(deprecated));
  const notes = [
    ignored.length > 0 ? `Ignoring unsupported options: ${ignored.join(', ')}\n\n` : '',
    old.length > 0 ? `Ignoring deprecated options:\n\n${propertyNotes(old, deprecated)}\n\n` : '',
  ].join('');
  for (const [name, { image }] of Object.entries(stack.config.services)) {
    const problem = imageProblem(image);
    if (problem) return { notes, refusal: `invalid image reference for service ${name}: ${problem}` };
  }
  return { notes };
}
