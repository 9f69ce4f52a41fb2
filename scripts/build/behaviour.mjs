import { createHash } from 'node:crypto';
import esbuild from 'esbuild';
import { root } from '../lib.mjs';
import { justBashSource } from './just-bash.mjs';

/**
 * Returns a hash that identifies the simulation's behaviour. It covers the minified code of the simulation and its
 * imitated programs, and the shell library, whose commands run in containers. A stored swarm has the hash in its
 * header, and is replayed only by code with the same hash.
 */
export async function behaviourMark() {
  const { outputFiles } = await esbuild.build({
    absWorkingDir: root,
    stdin: {
      contents:
        "import './src/imitations/guests/install'; export * from './src/simulation/engine/lifecycle/live-cluster';",
      resolveDir: root,
    },
    bundle: true,
    minify: true,
    write: false,
    format: 'esm',
    platform: 'neutral',
    mainFields: ['module', 'main'],
    // `buffer` is external so that the hash is the same whether or not that npm package is installed; Node has its own.
    // bcryptjs imports Node's `crypto`, but needs it only when the caller passes no salt.
    external: ['*/just-bash.js', '*/just-bash.cjs', 'buffer', 'crypto'],
    logLevel: 'warning',
  });
  const digest = createHash('sha256')
    .update(outputFiles[0].contents)
    .update(await justBashSource());
  return digest.digest('hex').slice(0, 16);
}
