// Helpers for bundling and patching the libraries that run inside the simulation.
import path from 'node:path';
import esbuild from 'esbuild';

export const root = path.resolve(import.meta.dirname, '../..');

/** Applies `[pattern, replacement]` patches to a library's source. Throws if a patch no longer matches. */
export const changed = (name, text, changes) =>
  changes.reduce((before, [from, to]) => {
    const after = before.replace(from, to);
    if (after === before) throw new Error(`${name} has no ${from} any more`);
    return after;
  }, text);

/** Bundles source code into a CommonJS module. Returns the module's text and esbuild's metafile. */
export async function bundled(contents, options) {
  const { outputFiles, metafile } = await esbuild.build({
    stdin: { contents, resolveDir: root },
    bundle: true,
    write: false,
    metafile: true,
    format: 'cjs',
    platform: 'browser',
    target: 'es2022',
    minify: true,
    logLevel: 'warning',
    ...options,
  });
  // esbuild names all these outputs alike, so each is keyed by its source to keep them apart in a merged metafile.
  return { text: outputFiles[0].text, metafile: { outputs: { [contents]: Object.values(metafile.outputs)[0] } } };
}
