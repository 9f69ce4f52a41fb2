// Lets Node import our TypeScript as the bundler does. Tests then run faster than in Vitest's own module runner, which
// reads each import through an object. Node alone refuses imports without an extension, and parameter properties.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import { registerHooks } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'esbuild';
import { transform } from 'sucrase';
import writeFileAtomic from 'write-file-atomic';

/** The source files that this process has loaded. */
export const loadedFiles = new Set();

const isOurs = (url) => url?.startsWith('file:') && !url.includes('/node_modules/');
const isFile = (url) => fs.statSync(new URL(url), { throwIfNoEntry: false })?.isFile();

/** The file that each import means. */
const meant = new Map();

function resolve(specifier, context, next) {
  if (!specifier.startsWith('.') || !isOurs(context.parentURL)) return next(specifier, context);

  const named = new URL(specifier, context.parentURL).href.replace(/\/$/, '');
  const url = meant.getOrInsertComputed(named, () => [`${named}.ts`, `${named}/index.ts`, named].find(isFile));
  return url ? { url, shortCircuit: true } : next(specifier, context);
}

/** Our bundles are CommonJS, so the source may use its names. They share the first line, to keep the lines' numbers. */
const commonJsNames =
  'const { dirname: __dirname, filename: __filename } = import.meta;' +
  "const require = (name) => process.getBuiltinModule('module').createRequire(__filename)(name);";

const typeScript = { transforms: ['typescript'], disableESTransforms: true, keepUnusedImports: true };

const compilers = {
  '.ts': (text, filePath) => commonJsNames + transform(text, { ...typeScript, filePath }).code,
  '.json': (text) => transformSync(text, { loader: 'json', format: 'esm' }).code,
};

/** Each test process loads thousands of files, so the first one stores what it has compiled. `npm ci` deletes that. */
const cache = path.join(import.meta.dirname, '../node_modules/.cache/swarmscope/tests');
const ownHash = hash('sha1', fs.readFileSync(import.meta.filename));

function compileOnce(file, compile) {
  const text = fs.readFileSync(file, 'utf8');
  const stored = path.join(cache, hash('sha1', ownHash + text));
  if (fs.existsSync(stored)) return fs.readFileSync(stored, 'utf8');

  const code = compile(text, file);
  writeFileAtomic.sync(stored, code, { fsync: false });
  return code;
}

function load(url, context, next) {
  const file = isOurs(url) ? fileURLToPath(url) : '';
  const compile = compilers[path.extname(file)];
  if (!compile) return next(url, context);

  loadedFiles.add(file);
  return { format: 'module', source: compileOnce(file, compile), shortCircuit: true };
}

fs.mkdirSync(cache, { recursive: true });
registerHooks({ resolve, load });
