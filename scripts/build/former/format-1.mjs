// Rebuilds src/simulation/engine/listeners/former/format-1.cjs.gz: the first release's simulation, with its packages,
// its shell library and the code that exports its state. It replays journals of format 1 without any current code.
//   node scripts/build/former/format-1.mjs
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import esbuild from 'esbuild';
import { npm, root } from '../../lib.mjs';

/** The commit with the first release's code (9b3321b), just after its files were moved to other folders. */
const commit = 'a4b0b18';
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'format-1-'));
const git = (...args) => execFileSync('git', ['-C', folder, ...args], { stdio: 'inherit' });
try {
  execFileSync('git', ['clone', '-q', '--no-checkout', root, folder]);
  git('checkout', '-q', commit);
  git('apply', path.join(import.meta.dirname, 'format-1.patch'));
  const { code } = await npm(['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: folder });
  if (code !== 0) throw new Error('npm ci failed');
  const { justBashSource } = await import(pathToFileURL(path.join(folder, 'scripts/just-bash.mjs')));
  const { outputFiles } = await esbuild.build({
    absWorkingDir: folder,
    entryPoints: ['src/engine/state/former.ts'],
    bundle: true,
    minify: true,
    write: false,
    platform: 'node',
    format: 'cjs',
    target: 'node24',
    external: ['*/just-bash.js', '*/just-bash.cjs'],
  });
  const shell = `module.exports.shellLibrary = () => { const module = {};\n${await justBashSource()}\nreturn module.exports; };`;
  const packed = gzipSync(`${outputFiles[0].text}\n${shell}`, { level: 9 });
  fs.writeFileSync(path.join(root, 'src/simulation/engine/listeners/former/format-1.cjs.gz'), packed);
  console.log(`${packed.length} bytes`);
} finally {
  fs.rmSync(folder, { recursive: true, force: true });
}
