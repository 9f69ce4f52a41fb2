import { once } from 'node:events';
import path from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Script } from 'node:vm';
import { Worker } from 'node:worker_threads';
import { gunzip, gunzipSync } from 'node:zlib';
import type { LibraryFactory } from '../../unix/library/library';
import { provideShellLibrary, readyShellLibrary } from '../../unix/library/library';
import { isShippedFile, readShippedFile } from './shipped-files';

const libraryFile = path.join(__dirname, 'just-bash.js.gz');

/** Registers the shell library for Node: a file beside the program, loaded with the first script. */
export function useShellLibrary(): void {
  provideShellLibrary(loadShellFactory);
}

export function loadShellFactory(): LibraryFactory {
  // If the library isn't a separate file, as in bundles that build.mjs didn't make, use the bundled copy.
  if (!isShippedFile(libraryFile)) return require('../../../../node_modules/.cache/swarmscope/just-bash.cjs');
  try {
    // The standalone program's `require` can load gzipped modules, and uses V8's code cache.
    return withInterpreters(require('./just-bash.js'));
  } catch (error) {
    if ((error as { code?: string }).code !== 'MODULE_NOT_FOUND') throw error;
    return factoryOf(new Script(sourceOf(gunzipSync(readShippedFile(libraryFile))), { filename: libraryFile }));
  }
}

const sourceOf = (module: Buffer): string => `(function (module) {${module.toString('latin1')}\n})`;

function factoryOf(script: Script): LibraryFactory {
  const module = { exports: {} as LibraryFactory };
  script.runInThisContext()(module);
  return withInterpreters(module.exports);
}

/** Adds the language interpreters to the shell library lazily, since few swarms need them. */
const withInterpreters = (factory: LibraryFactory): LibraryFactory =>
  Object.assign(factory, {
    interpreters: () => gunzipSync(readShippedFile(path.join(__dirname, 'interpreters.js.gz'))).toString('utf8'),
  });

/**
 * Preloads the shell library before the first script. A worker thread does the slow compilation, and the rest runs in
 * short steps.
 */
export async function loadShellLibrary(file = libraryFile): Promise<void> {
  useShellLibrary();
  // If the shell library isn't a separate file, there is nothing to preload: the first script loads it.
  if (!isShippedFile(file)) return;
  const source = sourceOf(await promisify(gunzip)(readShippedFile(file)));
  const script = new Script(source, { filename: file, cachedData: await compiled(source) });
  await setImmediate();
  const factory = factoryOf(script);
  provideShellLibrary(() => factory);
  for (const _ of readyShellLibrary()) await setImmediate();
}

/** Compiles a script in a worker thread, and returns V8's code cache. */
async function compiled(source: string): Promise<Buffer> {
  const program = `
    const { parentPort, workerData } = require('node:worker_threads');
    const { Script } = require('node:vm');
    parentPort.postMessage(new Script(workerData).createCachedData());`;
  const [data] = await once(new Worker(program, { eval: true, workerData: source }), 'message');
  return Buffer.from(data);
}
