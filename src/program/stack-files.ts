import { createReadStream, existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { shellFolder } from '../client/node/shell-folder';
import { decodeStrictText } from '../formats/text';
import type { ClusterView } from '../stack/checks';
import { readCluster } from '../stack/checks/cluster/read-cluster';
import { parseDotEnv } from '../stack/compose/dotenv';
import { lookupIn } from '../stack/compose/template';
import type { StackFiles } from '../stack/deploy/read';
import { checkImagesFile } from '../trials/analysis/settings';
import { maxMegabytes, readFileUpTo } from './read-limited';
import { fileErrorText, printError } from './usage';

export const environment = (): Record<string, string> =>
  Object.fromEntries(Object.entries(process.env).map(([key, value]) => [key, value ?? '']));

/**
 * Returns the variables for stack files: the `--variables` file, overridden by the environment. Throws if the file
 * can't be read.
 */
export function variablesOf(
  { variables: file }: { readonly variables?: string },
  read = readFileUpTo,
): Record<string, string> {
  return file === undefined ? environment() : { ...readEnvFile(file, environment(), read), ...environment() };
}

/** Adds the variables of a project's files to those of `variablesOf`, which win. Throws if a file can't be read. */
export function withProjectVariables(
  given: Readonly<Record<string, string>>,
  files: readonly string[] = [],
  read = readFileUpTo,
): Record<string, string> {
  const own: Record<string, string> = {};
  for (const file of files) Object.assign(own, readEnvFile(file, { ...own, ...given }, read));
  return { ...own, ...given };
}

/**
 * Reads a stream to its end. Throws as soon as it exceeds the file size limit, since a pipe's size isn't known in
 * advance.
 */
async function readLimited(stream: AsyncIterable<Uint8Array>, subject: string): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of stream) {
    size += chunk.length;
    if (size > maxMegabytes.file * 2 ** 20)
      throw new Error(`${subject} is larger than the limit of ${maxMegabytes.file} MB`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

export const readInput = (): Promise<Uint8Array> => readLimited(process.stdin, 'the standard input');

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
    mayBlock(path) ? readLimited(createReadStream(path), 'the file') : readFileUpTo(path),
};

function readEnvFile(
  file: string,
  known: Record<string, string>,
  read: typeof readFileUpTo,
): Readonly<Record<string, string>> {
  const text = readTextFile(file, maxMegabytes.variables, read);
  try {
    return parseDotEnv(text, lookupIn(known), (name, message) =>
      printError(
        message ? `${file}: ${message}` : `${file} uses the variable ${name}, which isn't set and so is empty`,
      ),
    );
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
