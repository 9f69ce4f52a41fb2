// Other builds of Node for the tests, from conda-forge.
import fs from 'node:fs';
import path from 'node:path';
import { root, run } from './lib.mjs';

/** Installs a major version of Node once, and returns the path of its program. Returns undefined without micromamba, or if that fails. */
export async function condaNode(version, { windows = process.platform === 'win32' } = {}) {
  const folder = path.join(root, '.vscode-test', `node-${version}${windows ? '-windows' : ''}`);
  const program = path.join(folder, windows ? 'node.exe' : 'bin/node');
  if (fs.existsSync(program)) return program;
  const platform = windows ? ['--platform', 'win-64'] : [];
  const args = ['create', '-y', '-p', folder, ...platform, '-c', 'conda-forge', `nodejs=${version}`];
  const ended = await run('micromamba', args, { quiet: true }).catch(() => undefined);
  if (ended?.code === 0) return program;
  if (ended) console.log(ended.output);
  return undefined;
}
