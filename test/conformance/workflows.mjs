// Checks the project's GitHub workflows and the manual's recipes with actionlint.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { files, root } from '../../scripts/lib.mjs';
import { condaProgram } from '../../scripts/test/conda.mjs';

const isOnPath = spawnSync('actionlint', ['-version']).status === 0;
const actionlint = isOnPath ? 'actionlint' : await condaProgram('actionlint', 'bin/actionlint', 'actionlint');
if (!actionlint) {
  console.log('The check of workflows needs actionlint, or micromamba to install it.\n0 passed, 1 failed');
  process.exit(1);
}

const read = (file) => fs.readFileSync(path.join(root, file), 'utf8');
const args = ['-no-color', '-'];
const lint = (input) => spawnSync(actionlint, args, { input, encoding: 'utf8' });
const recipes = [...read('docs/ci.md').matchAll(/```yaml\n(.*?)```/gs)].map(([, text]) => text);
const workflows = [
  ...files('.github/workflows').map((file) => [file, read(file)]),
  // Skips the GitLab recipes, which have no `jobs` key.
  ...recipes.filter((text) => parse(text).jobs).map((text) => [`docs/ci.md: ${Object.keys(parse(text).jobs)}`, text]),
];

const results = workflows.map(([name, text]) => {
  const { status, stdout, stderr } = lint(text);
  console.log(status === 0 ? `ok ${name}` : `FAILED ${name}\n${stdout}${stderr}`);
  return status === 0;
});
const findsMistake = lint(workflows[0][1].replace('runs-on', 'run-on')).status === 1;
console.log(`${findsMistake ? 'ok' : 'FAILED'} actionlint refuses a workflow with a misspelled key`);
results.push(findsMistake);
const failed = results.filter((passed) => !passed).length;
console.log(`${results.length - failed} passed, ${failed} failed`);
process.exit(failed > 0 ? 1 : 0);
