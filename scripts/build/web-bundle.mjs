// The extension for editors in a browser, which has no Node. It shares its files with the extension for the desktop.
import fs from 'node:fs';
import path from 'node:path';
import { files, root } from '../lib.mjs';

/** Files that need Node have one beside them that takes their place in a browser: `name.web.ts` for `name.ts`. */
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

/** Options of esbuild that put browsers' ways in place of Node's, for the site and the extension's loader. */
export const withoutNode = {
  inject: ['src/site/worker/immediate.ts', 'scripts/build/web-process.mjs'],
  alias: { 'node:buffer': 'buffer', 'node:path': 'path-browserify', path: 'path-browserify' },
  plugins: [webVariants],
};

/** The modules that have a variant for browsers, without `.ts`. */
const twins = files('src', (file) => file.endsWith('.web.ts')).map((file) => file.slice(0, -'.web.ts'.length));
const outputOf = (twin) => twin.slice('src/'.length).replaceAll('/', '-');

/** Both variants of each module become files of their own, and other files import them by name. So the loader can choose. */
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

/** The modules of others that scripts/build/web-loader.mjs offers. */
const offered = ['vscode', 'buffer', 'crypto', 'path', 'process'];

/** The files that a browser loads, by the names that others import. Throws where one needs something that a browser lacks. */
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

/** Options of esbuild for the loader. `metafile` describes the extension's modules, which are in `folder`. */
export const webLoader = (common, metafile, folder) => ({
  ...common,
  entryPoints: { 'extension-web': 'scripts/build/web-loader.mjs' },
  outdir: 'dist',
  platform: 'browser',
  // VS Code loads it as it loads extensions elsewhere.
  format: 'cjs',
  target: 'chrome128',
  external: ['vscode'],
  ...withoutNode,
  define: {
    SWARMSCOPE_FILES: JSON.stringify(webFiles(metafile, folder)),
    SWARMSCOPE_LESSONS: JSON.stringify(fs.readdirSync(path.join(root, 'examples/lessons'))),
  },
});
