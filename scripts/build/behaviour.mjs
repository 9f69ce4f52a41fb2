import { createHash } from 'node:crypto';
import esbuild from 'esbuild';
import { root } from '../lib.mjs';
import { justBashSource } from './just-bash.mjs';

/**
 * Names how the simulation behaves: a digest of the code of the core and its guests, without comments, spaces and names, and of the shell library, whose
 * commands run in containers. Stored swarms have it in their head,
 * and are played again only by the same code.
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
    // A package called buffer may be installed or not, and makes no difference: Node has its own. bcryptjs names Node's crypto, and needs
    // it for salts that nobody gave alone.
    external: ['*/just-bash.js', '*/just-bash.cjs', 'buffer', 'crypto'],
    logLevel: 'warning',
  });
  const digest = createHash('sha256')
    .update(outputFiles[0].contents)
    .update(await justBashSource());
  return digest.digest('hex').slice(0, 16);
}
