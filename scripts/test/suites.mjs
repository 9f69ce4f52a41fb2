// Lists the test files, and says which of them a command line chooses. A file's path decides whether it is quick.
import fs from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { files, root } from '../lib.mjs';

/** The tests in these folders take long together, so `npm test` runs them only if a path names them. */
const longFolders = [
  // Whole commands of the program and the editor
  'src/program/',
  'src/extension/',
  // A whole simulated engine, and the software in its containers
  'src/imitations/',
  'src/proxies/',
  'src/simulation/daemon/',
  'src/simulation/engine/',
  'src/simulation/unix/',
  // Real programs and sockets
  'src/client/node/',
  'test/conformance/',
];

function isQuick(file, paths) {
  if (!file.endsWith('.test.ts')) return false;
  if (file.endsWith('.long.test.ts')) return paths.includes(file);
  return paths.length > 0 || !longFolders.some((folder) => file.startsWith(folder));
}

const suites = { quick: isQuick, long: (file) => !isQuick(file, []), all: () => true };

const inTests = files('test');

/** The programs in test/conformance share the files `lib*.mjs`. */
const conformanceProgram = /^test\/conformance\/(?!lib)[^/]+\.mjs$/;

/** The test files of each runner. */
export const testFiles = {
  unit: [...files('src'), ...inTests].filter((file) => file.endsWith('.test.ts') && !file.startsWith('test/host/')),
  host: inTests.filter((file) => file.endsWith('.test.ts') && file.startsWith('test/host/')),
  walks: inTests.filter((file) => file.endsWith('.walk.mjs')),
  programs: ['test/install.mjs', ...inTests.filter((file) => conformanceProgram.test(file))],
  licences: ['test/licences.mjs'],
  // The recordings of real engines lie outside the checkout.
  replay: process.env.SWARMSCOPE_ORACLE ? ['scripts/replay.mjs'] : [],
};

function refuse(sentence) {
  console.error(sentence);
  process.exit(2);
}

function toProjectPath(given) {
  // npm runs a script in the project's folder, wherever the user is.
  const absolute = path.resolve(process.env.INIT_CWD ?? '.', given);
  if (!fs.existsSync(absolute)) refuse(`There is no file or folder ${given}.`);
  return path.relative(root, absolute).replaceAll(path.sep, '/') || '.';
}

/** Reads `[--suite quick|long|all] [--shard I/N] [PATH...]`. */
export function readChoice(args) {
  const options = { suite: { type: 'string', default: 'all' }, shard: { type: 'string', default: '1/1' } };
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  if (!Object.hasOwn(suites, values.suite)) refuse(`--suite takes ${Object.keys(suites).join(', ')}.`);

  const [shard, shardCount] = values.shard.split('/').map(Number);
  if (!(Number.isInteger(shard) && shard >= 1 && shard <= shardCount)) refuse('--shard takes a part, such as 2/5.');

  const paths = positionals.map(toProjectPath);
  const isNamed = (file) => paths.some((named) => named === '.' || `${file}/`.startsWith(`${named}/`));
  return {
    suite: values.suite,
    paths,
    includes: (file) => suites[values.suite](file, paths) && (paths.length === 0 || isNamed(file)),
    /** A filter that gives each entry of a list to exactly one shard. */
    isInShard: (_, index) => index % shardCount === shard - 1,
  };
}
