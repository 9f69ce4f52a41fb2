// Lists the conditions of the rules that no row of a table decides.
//   node scripts/test/near-misses.mjs FAMILY [FILE...]      for example: ports port-clash
// It turns each condition off in turn, and runs the family's rows that reach it. One of them has to fail.
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { parseAst } from 'vitest/node';
import { root } from '../lib.mjs';

const [family, ...names] = process.argv.slice(2);
const folder = path.join(root, 'src/rules', family ?? '');
if (!family || !fs.existsSync(folder)) {
  console.error('Name a folder of src/rules.');
  process.exit(2);
}

const isChosen = (file) =>
  path.dirname(file) === folder &&
  !file.endsWith('.examples.ts') &&
  (names.length === 0 || names.includes(path.basename(file, '.ts')));

/** `off` is the value with which a branch is never taken, or an operand decides nothing. */
function* conditionsIn(node) {
  if (node.type === 'IfStatement' || node.type === 'ConditionalExpression') yield { ...node.test, off: false };
  if (node.type === 'LogicalExpression' && node.operator !== '??') yield { ...node.right, off: node.operator === '&&' };
  for (const child of Object.values(node).flat()) if (child?.type) yield* conditionsIn(child);
}

const conditions = [];

/** Passes the value of each condition through `decide`. */
function instrument(file) {
  const text = fs.readFileSync(file, 'utf8');
  const insertions = [...conditionsIn(parseAst(text, { lang: 'ts' }))].flatMap(({ start, end, off }) => {
    const line = text.slice(0, start).split('\n').length;
    const source = text.slice(start, end).replace(/\s+/g, ' ').slice(0, 100);
    const id = conditions.push({ file: path.basename(file), line, source, off, rows: new Set() }) - 1;
    return [
      { at: start, text: `globalThis.decide(${id}, (` },
      { at: end, text: '))' },
    ];
  });

  return insertions
    .sort((a, b) => a.at - b.at)
    .reduceRight((result, { at, text }) => result.slice(0, at) + text + result.slice(at), text);
}

async function loadRows() {
  const examples = fs.globSync('*.examples.ts', { cwd: folder });
  const imports = examples.map((file) => `[${JSON.stringify(file)}, await import(${JSON.stringify(`./${file}`)})]`);
  const contents = `import '../list'; export { isAsWanted } from '../testing/table'; export const files = [${imports}];`;
  const outfile = path.join(root, 'node_modules/.cache', `near-misses-${process.pid}.mjs`);
  const setup = ({ onLoad }) =>
    onLoad({ filter: /\.ts$/ }, ({ path }) => (isChosen(path) ? { contents: instrument(path), loader: 'ts' } : null));

  await build({
    stdin: { contents, resolveDir: folder },
    plugins: [{ name: 'instrument', setup }],
    banner: { js: `const require = process.getBuiltinModule('module').createRequire(import.meta.url);` },
    bundle: true,
    format: 'esm',
    platform: 'node',
    external: ['vitest'],
    outfile,
  });
  const { files, isAsWanted } = await import(pathToFileURL(outfile)).finally(() => fs.rmSync(outfile));
  return {
    isAsWanted,
    rows: files.flatMap(([file, { tables = [] }]) => tables.flat().map((row) => ({ ...row, file }))),
  };
}

/** Ends a loop that a condition would have left. */
const maxTurns = 10_000;
let current = {};

globalThis.decide = (id, value) => {
  const condition = conditions[id];
  if (current.turnedOff === condition) {
    if (++current.turns > maxTurns) throw new Error('The rule does not end.');
    return condition.off;
  }
  if (current.row && !current.turnedOff && value !== condition.off) condition.rows.add(current.row);
  return value;
};

const { rows, isAsWanted } = await loadRows();

async function run(row, turnedOff) {
  current = { row, turnedOff, turns: 0 };
  return Promise.try(row.find).catch((error) => error);
}

const passes = (found, row) => !Error.isError(found) && isAsWanted(found, row);

async function isDecided(condition) {
  for (const row of condition.rows) if (!failing.has(row) && !passes(await run(row, condition), row)) return true;
  return false;
}

const failing = new Set();
for (const row of rows) {
  const found = await run(row);
  if (passes(found, row)) continue;

  failing.add(row);
  console.log(`FAILS ${row.file}: ${row.condition}\n  wanted`, row.wanted, '\n  found', found);
}

let open = 0;
for (const condition of conditions.toSorted((a, b) => a.file.localeCompare(b.file) || a.line - b.line)) {
  if (await isDecided(condition)) continue;

  open++;
  console.log(`${condition.file}:${condition.line}  ${condition.source} -> ${condition.off}`);
}
console.log(`${rows.length} rows decide ${conditions.length - open} of ${conditions.length} conditions.`);
process.exitCode = failing.size > 0 ? 1 : 0;
