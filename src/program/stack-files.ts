import { createReadStream, existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { memoize } from 'es-toolkit/function';
import { readStreamUpTo } from '../client/node/read-stream';
import { shellFolder } from '../client/node/shell-folder';
import { findCutVariables } from '../deploy/load/cut-variables';
import { decodeStrictText } from '../formats/text';
import type { ClusterView } from '../stack/checks';
import { readCluster } from '../stack/checks/cluster/read-cluster';
import type { OnUnset } from '../stack/compose/dotenv';
import { parseDotEnv } from '../stack/compose/dotenv';
import type { VariableOrigins } from '../stack/compose/origins';
import { asOtherUser, isSystemVariable } from '../stack/compose/origins';
import { lookupIn, withoutEmpty } from '../stack/compose/template';
import type { StackFiles } from '../stack/deploy/read';
import { checkImagesFile } from '../trials/analysis/settings';
import { maxMegabytes, readFileUpTo } from './read-limited';
import { fileErrorText, printError } from './usage';

export const environment = (): Record<string, string> =>
  Object.fromEntries(Object.entries(process.env).map(([key, value]) => [key, value ?? '']));

type Variables = Readonly<Record<string, string>>;

/**
 * Returns the variables for stack files: the `--variables` file, overridden by the environment. Throws if the file
 * can't be read.
 */
export const variablesOf = ({ variables: file }: { readonly variables?: string }, read = readFileUpTo) =>
  withProjectVariables(environment(), file === undefined ? [] : [file], read);

/** Adds the variables of a project's files to those of `variablesOf`, which win. Throws if a file can't be read. */
export const withProjectVariables = (given: Variables, files: readonly string[] = [], read = readFileUpTo) =>
  addFiles(given, files, { shell: environment(), read });

interface Reading {
  readonly shell: Variables;
  readonly read: typeof readFileUpTo;
  readonly onUnset?: OnUnset;
  /** True if a file's value wins over the shell's. Nobody has chosen the system's values, so they lose by default. */
  readonly fileWins?: (name: string) => boolean;
}

const ignoreUnset: OnUnset = () => {};

function addFiles(given: Variables, files: readonly string[], reading: Reading): Record<string, string> {
  const { shell, read, onUnset, fileWins = isSystemVariable } = reading;
  function readAll(known: Variables, report: OnUnset | undefined): Variables {
    const own: Record<string, string> = {};
    for (const file of files) Object.assign(own, readEnvFile(file, { ...own, ...known }, read, report));
    return own;
  }

  const own = readAll(given, onUnset);
  const isOfShell = (name: string) => Object.hasOwn(shell, name) && given[name] === shell[name];
  const winners = Object.entries(withoutEmpty(own)).filter(([name]) => isOfShell(name) && fileWins(name));
  if (winners.length === 0) return { ...own, ...given };

  // Other values of the files may refer to the winners.
  const known = { ...given, ...Object.fromEntries(winners) };
  return { ...readAll(known, ignoreUnset), ...known };
}

type WithVariableFiles = { readonly variables: readonly string[] };

/** The variables of one command's stacks. It reads each file once, because that may be a pipe. */
export class VariableFiles {
  readonly #read = memoize((file: string) => readFileUpTo(file, maxMegabytes.variables));
  readonly #ofOption: readonly string[];
  readonly #given: Variables;

  /** Throws if the file of `--variables` can't be read. */
  constructor(values: { readonly variables?: string }) {
    this.#ofOption = values.variables === undefined ? [] : [values.variables];
    this.#given = variablesOf(values, this.#read);
  }

  readonly valuesOf = memoize(
    ({ variables }: WithVariableFiles): Variables => withProjectVariables(this.#given, variables, this.#read),
    { getCacheKey: ({ variables }) => variables.join('\n') },
  );

  /** Returns the names of the variables whose values lack a part. */
  readonly cutOf = ({ variables }: WithVariableFiles): string[] =>
    findCutVariables(environment(), (shell, onUnset) => this.#combine(variables, { shell, onUnset }));

  originsOf({ variables }: WithVariableFiles, shownPath: (file: string) => string): VariableOrigins {
    const shell = environment();
    const values = this.valuesOf({ variables });

    const files: Record<string, string> = {};
    for (const file of [...variables, ...this.#ofOption]) {
      const own = readEnvFile(file, values, this.#read, ignoreUnset);
      const isOwn = (name: string) => values[name] !== shell[name] || values[name] === own[name];
      for (const name of Object.keys(own).filter(isOwn)) files[name] = shownPath(resolve(file));
    }

    const asStated = this.#combine(variables, { shell, fileWins: () => true });
    return { values, files, asStated, elsewhere: this.#combine(variables, { shell: asOtherUser(shell) }) };
  }

  #combine(ofProject: readonly string[], more: Omit<Reading, 'read'>): Variables {
    const reading = { onUnset: ignoreUnset, ...more, read: this.#read };
    return addFiles(addFiles(reading.shell, this.#ofOption, reading), ofProject, reading);
  }
}

export const readInput = (): Promise<Uint8Array> =>
  readStreamUpTo(process.stdin, maxMegabytes.file, 'the standard input');

const mayBlock = (path: string): boolean => existsSync(path) && !statSync(path).isFile();

export const stackFiles = {
  from(env: StackFiles['env']): StackFiles {
    // The standard input can be read only once.
    let input: Promise<Uint8Array> | undefined;
    return {
      folder: process.cwd(),
      shellFolder: shellFolder(),
      env,
      read: stackFiles.read,
      stdin: () => (input ??= readInput()),
    };
  },
  /** A stream costs several times as much as a small file, so only a pipe, which may block, gets one. */
  read: async (path: string): Promise<Uint8Array> =>
    mayBlock(path) ? readStreamUpTo(createReadStream(path), maxMegabytes.file, 'the file') : readFileUpTo(path),
};

function readEnvFile(file: string, known: Variables, read: typeof readFileUpTo, onUnset?: OnUnset): Variables {
  const text = readTextFile(file, maxMegabytes.variables, read);
  const warn: OnUnset = (name, message) =>
    printError(message ? `${file}: ${message}` : `${file} uses the variable ${name}, which isn't set and so is empty`);

  try {
    return parseDotEnv(text, lookupIn(known), onUnset ?? warn);
  } catch (error) {
    throw new Error(`${file}: ${(error as Error).message}`);
  }
}

/** Reads the image descriptions for `--images`. Throws if the file is unreadable or invalid. */
export function readImagesFile(file: string) {
  const text = readTextFile(file);
  try {
    return checkImagesFile(text, resolve(file));
  } catch (error) {
    throw new Error(`${file}: ${(error as Error).message}`);
  }
}

function readTextFile(file: string, megabytes?: number, read = readFileUpTo): string {
  try {
    return decodeStrictText(read(file, megabytes));
  } catch (error) {
    throw new Error(fileErrorText(file, error));
  }
}

/** Reads the cluster description for `--cluster`. Throws if the file is unreadable or invalid. */
export function readClusterFile(file: string): ClusterView {
  const text = readTextFile(file);
  try {
    return readCluster(text);
  } catch (error) {
    throw new Error(`${file}: ${(error as Error).message}`);
  }
}
