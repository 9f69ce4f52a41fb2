import { textOf, utf8Of } from '../../formats/text';
import type { LoadedStack, StackFile } from '../compose/load';
import { loadStack } from '../compose/load';
import { absolute, folderOf } from '../compose/paths';
import { deprecated, forbidden, propertiesIn, propertyNotes, unsupported } from '../compose/properties';
import { SourceDocument } from '../yaml/source';
import { readProblem, StackError } from './errors';
import { imageProblem } from './image';

/** Where stack files come from. */
export interface StackFiles {
  /** The content of a file, by absolute path. Throws an Error with a `code` as Node's. */
  read(path: string): Promise<Uint8Array>;
  /** Absolute path of the folder that relative paths are seen from. */
  readonly folder: string;
  readonly env: Readonly<Record<string, string>>;
  /** What was read before, by its text: files that are read again, with other variables, need not be taken apart again. */
  readonly documents?: Map<string, SourceDocument>;
  /** For a file named `-`. */
  readonly stdin?: () => Promise<Uint8Array>;
}

/**
 * Reads stack files as the docker command does for its `-c` options, with the files that they name in `env_file`. What is wrong
 * in them is in the result. Throws a StackError when a stack file itself cannot be read.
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
  const folder = first === '-' ? from.folder : folderOf(absolute(from.folder, first));
  const input = { files, folder, env: from.env, ...options };
  const envFiles = new Map<string, string | undefined>();
  const loaded = loadStack(input);
  for (const { env_file: own = [] } of Object.values(loaded.config.services)) {
    for (const name of own) {
      const path = absolute(folder, name);
      if (!envFiles.has(path)) envFiles.set(path, await from.read(path).then(utf8Of, () => undefined));
    }
  }
  return envFiles.size === 0 ? loaded : loadStack({ ...input, envFiles });
}

async function readFile(name: string, from: StackFiles): Promise<string> {
  if (name === '-') return from.stdin ? textOf(await from.stdin()) : '';
  try {
    return textOf(await from.read(absolute(from.folder, name)));
  } catch (error) {
    throw new StackError(readProblem(name, error), { cause: error });
  }
}

/**
 * What `docker stack deploy` says about files before it asks the engine anything: notes for its standard error, and why it
 * stops, if it does.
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
