import fs from 'node:fs';
import path from 'node:path';
import { decodeTextFile } from '../../formats/text';
import { loadStack, readDotEnv } from '../../stack';
import type { StackToCheck } from '../../stack/checks';
import { baseFileOf } from '../../stack/checks';
import type { DotEnv } from '../../stack/compose/dotenv';
import type { StackFile } from '../../stack/compose/load';
import { lookupIn } from '../../stack/compose/template';
import { maxMegabytes, readFileUpTo } from '../read-limited';
import { readInput, stackFiles, withProjectVariables } from '../stack-files';
import { fileErrorText, printError } from '../usage';
import type { SelectedStack } from './selection';

type Variables = Readonly<Record<string, string>>;

/** Loads the stacks of one check. It reads each file once, since a pipe can't be read again. */
export class StackLoader {
  readonly #texts = new Map<string, string>();
  readonly #stacks = new Map<string, Promise<StackToCheck>>();

  constructor(
    private readonly variables: Variables,
    /** The files of all selected stacks, as messages show them. */
    private readonly selectedFiles: readonly string[],
  ) {}

  /** Throws if a file can't be read. */
  load(selected: SelectedStack): Promise<StackToCheck> {
    const key = JSON.stringify(selected);
    const stack = this.#stacks.get(key) ?? this.#load(selected);
    this.#stacks.set(key, stack);
    return stack;
  }

  async #load({ files: names, name, variables, mayHaveBase }: SelectedStack): Promise<StackToCheck> {
    const files: StackFile[] = [];
    for (const file of names) files.push({ name: file, text: await this.#read(file) });

    const [first = '-'] = names;
    const folder = path.dirname(path.resolve(first));
    const env = withProjectVariables(this.variables, variables);
    const load = (all: readonly StackFile[]) => loadStack({ files: all, folder, env, keepUnset: true });
    const found = { stack: load(files), name, dotEnv: dotEnvIn(folder, env) };
    if (!mayHaveBase || first === '-') return found;

    const readBeside = (file: string) => stackFiles.read(path.join(folder, file)).then(decodeTextFile);
    const base = await baseFileOf(found.stack, path.basename(first), readBeside);
    if (!base) return found;

    // If the user also named the base file, use the user's path for it, so that its messages appear only once.
    const given = this.selectedFiles.find((file) => path.resolve(file) === path.join(folder, base.name));
    const baseFile = { ...base, name: given ?? path.join(path.dirname(first), base.name) };
    return { ...found, stack: load([baseFile, ...files]), isBaseAssumed: true };
  }

  async #read(file: string): Promise<string> {
    try {
      const text = this.#texts.get(file) ?? decodeTextFile(await (file === '-' ? readInput() : stackFiles.read(file)));
      this.#texts.set(file, text);
      return text;
    } catch (error) {
      throw new Error(fileErrorText(file, error));
    }
  }
}

/** Reads a folder's `.env`. Docker doesn't need that file, so the check goes on if it is unreadable. */
function dotEnvIn(folder: string, env: Variables): DotEnv | undefined {
  const file = path.join(folder, '.env');
  if (!fs.existsSync(file)) return undefined;

  try {
    return readDotEnv(decodeTextFile(readFileUpTo(file, maxMegabytes.variables)), lookupIn(env));
  } catch (error) {
    printError(fileErrorText(file, error));
    return undefined;
  }
}
