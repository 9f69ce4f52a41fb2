// Build settings for the web extension, which runs without Node. It shares its bundles with the desktop extension.
import fs from 'node:fs';
import path from 'node:path';
import { files, root } from '../lib.mjs';

/** A plugin that replaces `name.ts`, which needs Node, with its browser variant `name.web.ts` if that exists. */
const webVariants = {
  name: 'web-variants',
  setup(build) {
    build.onLoad({ filter: /[\\/]src[\\/].*\.ts$/ }, ({ path: file }) => {
      const variant = file.replace(/\.ts$/, '.web.ts');
      if (!fs.existsSync(variant)) return undefined;
      return { contents: fs.readFileSync(variant, 'utf8'), loader: 'ts', resolveDir: variant.replace(/[^\\/]*$/, '') };
    });
  },
};

/** The esbuild options that replace Node's APIs with browser versions, for the site and the web extension's loader. */
export const withoutNode = {
  inject: ['src/site/worker/immediate.ts', 'scripts/build/web-process.mjs'],
  alias: { 'node:buffer': 'buffer', 'node:path': 'path-browserify', path: 'path-browserify' },
  plugins: [webVariants],
  // Safari 18 and Firefox 134 lack the symbols of `using`. esbuild's replacement for `using` looks for these two.
  banner: {
    js: 'Symbol.dispose??=Symbol.for("Symbol.dispose");Symbol.asyncDispose??=Symbol.for("Symbol.asyncDispose");',
  },
};

/** The paths of the modules that have a browser variant, without `.ts`. */
const twins = files('src', (file) => file.endsWith('.web.ts')).map((file) => file.slice(0, -'.web.ts'.length));
const outputOf = (twin) => twin.slice('src/'.length).replaceAll('/', '-');

/**
 * Builds the Node and browser variants of each module as separate files, so that the web loader can choose between
 * them.
 */
export const bothVariants = {
  entryPoints: Object.fromEntries(
    twins.flatMap((twin) => [twin, `${twin}.web`]).map((one) => [outputOf(one), `${one}.ts`]),
  ),
  plugin: {
    name: 'both-variants',
    setup(build) {
      const filter = new RegExp(`^\\..*/(${twins.map((twin) => path.basename(twin)).join('|')})$`);
      build.onResolve({ filter }, ({ path: wanted, resolveDir }) => {
        const twin = twins.find((one) => path.join(root, one) === path.join(resolveDir, wanted));
        return twin && { path: `./${outputOf(twin)}.js`, external: true };
      });
    },
  },
};

/** The external modules that scripts/build/web-loader.mjs provides. */
const offered = ['vscode', 'buffer', 'crypto', 'path', 'process'];

/**
 * Returns the files that the web extension loads, by import name. Throws if a file imports something that a browser
 * lacks.
 */
function webFiles({ outputs }, folder) {
  const variantOf = (name) => [name.replace(/js$/, 'web.js'), name].find((one) => outputs[`${folder}/${one}`]);
  const found = new Map([['./extension.js', 'extension.js']]);
  for (const file of found.values()) {
    const { imports, inputs } = outputs[`${folder}/${file}`];
    for (const { path: wanted } of imports) {
      const name = path.basename(wanted);
      if (variantOf(name)) found.set(`./${name}`, variantOf(name));
      else if (!offered.includes(wanted.replace('node:', '')))
        throw new Error(`A browser lacks ${wanted}. One of these imports it: ${Object.keys(inputs).join(' ')}`);
    }
    const text = fs.readFileSync(`${folder}/${file}`, 'utf8');
    for (const [, names, name] of text.matchAll(/import ?\{([^}]*)\} ?from ?"\.\/([\w-]+)\.js"/g)) {
      const { exports, entryPoint } = outputs[`${folder}/${name}.web.js`] ?? {};
      const missing = exports && names.match(/(?<=(?:^|,)\s*)[\w$]+/g)?.find((one) => !exports.includes(one));
      if (missing) throw new Error(`${entryPoint} lacks the export ${missing}`);
    }
  }
  return Object.fromEntries(found);
}

/**
 * Returns the esbuild options for the web loader. `metafile` describes the extension's modules, which are in `folder`.
 */
export const webLoader = (common, metafile, folder) => ({
  ...common,
  entryPoints: { 'extension-web': 'scripts/build/web-loader.mjs' },
  outdir: 'dist',
  platform: 'browser',
  // VS Code loads web extensions as CommonJS, like desktop extensions.
  format: 'cjs',
  target: 'chrome136',
  external: ['vscode'],
  ...withoutNode,
  define: {
    SWARMSCOPE_FILES: JSON.stringify(webFiles(metafile, folder)),
    SWARMSCOPE_LESSONS: JSON.stringify(fs.readdirSync(path.join(root, 'examples/lessons'))),
  },
});
