// Bundles of libraries that run inside the simulation, with changes of ours to their text.
import path from 'node:path';
import esbuild from 'esbuild';

export const root = path.resolve(import.meta.dirname, '../..');

/** A text with all changes. Throws where one has no place any more. */
export const changed = (name, text, changes) =>
  changes.reduce((before, [from, to]) => {
    const after = before.replace(from, to);
    if (after === before) throw new Error(`${name} has no ${from} any more`);
    return after;
  }, text);

/** The text of a CommonJS module, and the bundler's account of its parts. */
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
  // All such outputs have one name, and would replace each other in a common list.
  return { text: outputFiles[0].text, metafile: { outputs: { [contents]: Object.values(metafile.outputs)[0] } } };
}
