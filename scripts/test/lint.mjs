// Checks format and lint rules (Biome), types (tsc, for Node and for the webviews), package.json against
// src/extension/manifest, and the rules for imports (dependency-cruiser). All checks run side by side, even if one fails.
//   node scripts/test/lint.mjs [--in-background]      the option gives the checks the lowest priority
import os from 'node:os';
import { bin, files, node } from '../lib.mjs';

if (process.argv.includes('--in-background')) os.setPriority(os.constants.priority.PRIORITY_LOW);

const checks = {
  biome: [bin('@biomejs/biome', 'biome'), 'check', '--error-on-warnings'],
  types: [bin('typescript', 'tsc'), '--noEmit', '-p', '.'],
  manifest: ['scripts/build/manifest.mjs', '--check'],
  imports: [bin('dependency-cruiser', 'depcruise'), '--config', '.dependency-cruiser.cjs', 'src'],
};
if (files('src', (file) => /\/webview\/.*\.ts$/.test(file)).length > 0) {
  checks['webview types'] = [bin('typescript', 'tsc'), '--noEmit', '-p', 'tsconfig.webview.json'];
}

const results = await Promise.all(
  Object.entries(checks).map(async ([name, args]) => {
    const { code, output } = await node(args, { quiet: true });
    return { name, passed: code === 0, output: output.trim() };
  }),
);
const failed = results.filter(({ passed }) => !passed);
for (const { name, output } of failed) console.log(`${name}:\n${output}\n`);
console.log(results.map(({ name, passed }) => `${passed ? 'ok' : 'FAILED'} ${name}`).join(', '));
console.log(`${results.length - failed.length} passed, ${failed.length} failed`);
process.exitCode = failed.length > 0 ? 1 : 0;
