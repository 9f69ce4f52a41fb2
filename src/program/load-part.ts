import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { Script } from 'node:vm';
import { crc32, gunzipSync } from 'node:zlib';
import { makeFolder } from '../simulation/engine/listeners/make-folder';
import { isExecutable, isShippedFile, readShippedFile } from '../simulation/engine/listeners/shipped-files';
import { writeWholeSync } from '../simulation/engine/listeners/write-whole';

/** V8's compiled code for a bundle part, with the checksum of its source. */
interface CachedCode {
  readonly stamp: number;
  readonly code: Buffer;
}

/** The executable's parts have paths below its own, where no real file can lie. */
const folder = isExecutable ? process.execPath : path.join(__dirname, 'program');
const opening = Buffer.from('(function (exports, require, module, __filename, __dirname) {');
const closing = Buffer.from('\n})');

/** `createRequire` would do the same, but its module takes milliseconds to load. */
function nodeRequire(wanted: string) {
  // In a thread of the executable, `require` would look for an optional package in the current folder.
  if (isExecutable && !process.getBuiltinModule(wanted)) throw new Error(`The executable has no module ${wanted}`);
  return require(wanted.startsWith('.') ? path.join(folder, wanted) : wanted);
}

const modules = new Map<string, { readonly exports: unknown }>();
/** V8's code cache from the previous run of the same command. */
let codeCache: ReadonlyMap<string, CachedCode> | undefined;
/** The scripts that had no usable cached code. */
const uncached = new Map<string, { readonly stamp: number; readonly script: Script }>();

/**
 * Loads a bundle part like `require`, with V8's code cache from the previous run of the same command. Node's own cache
 * lacks the functions that V8 compiles later. Ours is in the user's cache folder; if that isn't writable, each start
 * compiles again. Parts are named `./name.js`, even if stored as `name.js.gz`.
 */
export function loadPart(name: string): unknown {
  const loaded = modules.get(name);
  if (loaded) return loaded.exports;
  const file = path.join(folder, name);
  const bytes = isShippedFile(file) ? readShippedFile(file) : gunzipSync(readShippedFile(`${file}.gz`));
  const stamp = crc32(bytes);
  // The bundler writes only ASCII. Node keeps a long string from one buffer off the heap, so V8 needn't copy it.
  const source = Buffer.concat([opening, bytes, closing]).toString('latin1');
  codeCache ??= readCache();
  const before = codeCache.get(name);
  const cachedData = before?.stamp === stamp ? before.code : undefined;
  const script = new Script(source, {
    filename: file,
    cachedData,
  });
  if (!cachedData || script.cachedDataRejected) {
    // Write the cache on exit, when all code that the command needs has been compiled.
    if (uncached.size === 0) process.once('exit', writeCache);
    uncached.set(name, { stamp, script });
  }
  const module = { exports: {} };
  modules.set(name, module);
  script.runInThisContext()(module.exports, requireFromPart, module, file, folder);
  return module.exports;
}

/**
 * Node modules that take milliseconds to load and are seldom used, so they are loaded lazily. The plain name `http`
 * isn't, because the proxy agents copy that module's own properties.
 */
const seldomUsed =
  /^(?!http$)(?:node:)?(?:crypto|child_process|dgram|https?|readline|(?:fs|readline|timers)\/promises|stream\/consumers)$/;

/** The `require` function that bundle parts get. */
function requireFromPart(wanted: string): unknown {
  if (modules.has(wanted) || isPart(wanted)) return loadPart(wanted);
  if (!seldomUsed.test(wanted)) return nodeRequire(wanted);
  // Make the lazy proxy the prototype, because the bundler copies a module's own properties eagerly but keeps its
  // prototype.
  return Object.create(
    new Proxy({}, { get: (_, name) => (name === '__esModule' ? undefined : nodeRequire(wanted)[name]) }),
  );
}

const isPart = (name: string): boolean =>
  /^\.\/[^/]+\.js$/.test(name) && [name, `${name}.gz`].some((file) => isShippedFile(path.join(folder, file)));

/** Returns the current command's cache file, or undefined if caching is off. */
function cacheFile(): string | undefined {
  if (process.argv[2] === undefined) return undefined; // A thread has no command.
  if (process.env.NODE_DISABLE_COMPILE_CACHE) return undefined; // Honor Node's own switch for turning off the compile cache.
  try {
    const { XDG_CACHE_HOME, LOCALAPPDATA } = process.env;
    const home = os.homedir();
    const caches =
      process.platform === 'win32'
        ? (LOCALAPPDATA ?? path.join(home, 'AppData/Local'))
        : process.platform === 'darwin'
          ? path.join(home, 'Library/Caches')
          : XDG_CACHE_HOME || path.join(home, '.cache');
    return path.join(caches, 'swarmscope', `${process.argv[2]}.code`);
  } catch {
    return undefined; // The user has no home folder.
  }
}

const headerSize = 4;

/** Reads the code cache if it is intact and owned by this user. V8 itself rejects code from another version. */
function readCache(): ReadonlyMap<string, CachedCode> {
  const file = cacheFile();
  try {
    const bytes = file === undefined ? Buffer.alloc(0) : fs.readFileSync(file);
    const isOwn = file !== undefined && (!process.getuid || fs.statSync(file).uid === process.getuid());
    const codes = bytes.subarray(headerSize);
    if (isOwn && bytes.readUInt32LE(0) === crc32(codes)) return deserialize(codes);
  } catch {
    // The cache file is missing or damaged.
  }
  return new Map();
}

function writeCache(): void {
  const file = cacheFile();
  if (file === undefined) return;
  try {
    makeFolder(path.dirname(file), 0o700);
    fs.accessSync(path.dirname(file), fs.constants.W_OK); // Fail early if the folder is read-only.
    const codes = new Map([...(codeCache ?? [])].filter(([name]) => isPart(name)));
    for (const [name, { stamp, script }] of uncached) codes.set(name, { stamp, code: script.createCachedData() });
    const bytes = serialize(codes);
    const header = Buffer.alloc(headerSize);
    header.writeUInt32LE(crc32(bytes), 0);
    writeWholeSync(file, Buffer.concat([header, bytes]), { mode: 0o600, fsync: false });
  } catch {
    // Skip caching if the folder isn't writable, such as another user's after `sudo -u`.
  }
}
