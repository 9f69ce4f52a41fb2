// Checks format and lint rules (Biome), types (tsc, for Node and for the webviews), package.json against
// src/extension/manifest, and the rules for imports (dependency-cruiser). All checks run side by side, even if one fails.
//   node scripts/test/lint.mjs [PATH...]      Biome reads only these paths; a change there may break types anywhere
import { bin, node } from '../lib.mjs';

const checks = {
  biome: [
    bin('@biomejs/biome', 'biome'),
    'check',
    '--error-on-warnings',
    '--no-errors-on-unmatched',
    ...process.argv.slice(2),
  ],
  types: [bin('typescript', 'tsc'), '--noEmit', '-p', '.'],
  manifest: ['scripts/build/manifest.mjs', '--check'],
  imports: [bin('dependency-cruiser', 'depcruise'), '--config', '.dependency-cruiser.cjs', 'src'],
  'webview types': [bin('typescript', 'tsc'), '--noEmit', '-p', 'tsconfig.webview.json'],
};

const results = await Promise.all(
  Object.entries(checks).map(async ([name, args]) => {
    const { code, output } = await node(args, { quiet: true });
    return { name, passed: code === 0, output: output.trim() };
  }),
);
const failed = results.filter(({ passed }) => !passed);
for (const { name, output } of failed) console.log(`${name}:\n${output}\n`);
for (const { name, passed } of results) console.log(`${passed ? 'ok' : 'FAILED'} ${name}`);
console.log(`${results.length - failed.length} passed, ${failed.length} failed`);
process.exitCode = failed.length > 0 ? 1 : 0;
