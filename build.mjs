// Bundles everything that runs outside the tests.
//   node build.mjs [--production] [--watch] [--quiet] [--program]
// --program makes the `swarmscope` program alone, and leaves what else was built as it is.
import fs from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { gzipSync } from 'node:zlib';
import esbuild from 'esbuild';
import { behaviourMark } from './scripts/build/behaviour.mjs';
import { writeLibrary } from './scripts/build/just-bash.mjs';
import { notices } from './scripts/build/notices.mjs';
import { bothVariants, webLoader } from './scripts/build/web-bundle.mjs';

const { values: options } = parseArgs({
  options: {
    production: { type: 'boolean', default: false },
    watch: { type: 'boolean', default: false },
    quiet: { type: 'boolean', default: false },
    program: { type: 'boolean', default: false },
  },
});
const root = import.meta.dirname;
process.chdir(root);

const common = {
  bundle: true,
  sourcemap: !options.production,
  metafile: true,
  logLevel: 'warning',
  // Names at the top of a file stay as they are, so that stack traces can be read. `shorten` takes care of the others.
  minifyWhitespace: options.production,
  minifySyntax: options.production,
  // What is a constant of the build, so that development-only code disappears from the package.
  define: {
    'process.env.NODE_ENV': JSON.stringify(options.production ? 'production' : 'development'),
    SWARMSCOPE_BEHAVIOUR: JSON.stringify(await behaviourMark()),
  },
};
/** The shell library is a file of its own. */
const shellLibrary = ['./just-bash.js', '*/swarmscope/just-bash.cjs'];
const node = { ...common, platform: 'node', format: 'cjs', target: 'node20' };

/** Path of every `webview/main.ts`, by the name of the folder that contains `webview`. */
function webviewEntries() {
  const entries = {};
  for (const file of fs.readdirSync('src', { recursive: true })) {
    const parts = file.split(path.sep);
    if (parts.at(-1) !== 'main.ts' || !parts.includes('webview')) continue;
    // panel/dns/webview/main.ts -> dns; panel/webview/dns/main.ts -> dns; webview/main.ts -> webview
    const folders = parts.slice(0, -1);
    const name = folders.at(-1) === 'webview' ? (folders.at(-2) ?? 'webview') : folders.at(-1);
    if (entries[name]) throw new Error(`two webviews are called ${name}: ${entries[name]} and src/${file}`);
    entries[name] = path.join('src', file);
  }
  return entries;
}

function hostTests() {
  if (!fs.existsSync('test/host')) return [];
  return fs.readdirSync('test/host').flatMap((name) => (name.endsWith('.ts') ? [path.join('test/host', name)] : []));
}

/** The files of the program behind its first one, each with the commands that src/program/main.ts loads from it. */
const parts = ['check', 'lab', 'serve', 'sh', 'simulations', 'swarms'];

/** The `swarmscope` program. */
const program = () => [
  {
    ...node,
    entryPoints: { swarmscope: 'src/program/main.ts' },
    outdir: 'dist',
    // Old versions of Node must understand it, to say which one is needed.
    target: 'node10',
    // Node ignores a first line that starts with #!, and a POSIX shell needs it to start the program by name.
    banner: { js: '#!/usr/bin/env node' },
    plugins: [partsLater(), report(true)],
  },
  sharing('dist/program', {
    ...Object.fromEntries(parts.map((part) => [part, `./src/program/${part}`])),
    'simulation-worker': 'src/program/simulation-worker.ts',
  }),
];

/** The bundles to make; a bundle without entry points is left out. */
function bundles() {
  if (options.program) return program();
  const all = [
    ...program(),
    sharing(
      'dist',
      {
        extension: 'src/extension/extension.ts',
        // The editor also tries things in a thread, with the same program.
        'simulation-worker': 'src/extension/thread/trial-worker.ts',
        ...bothVariants.entryPoints,
      },
      [bothVariants.plugin, loaderForBrowsers],
    ),
    {
      ...common,
      entryPoints: webviewEntries(),
      outdir: 'dist/webview',
      platform: 'browser',
      format: 'iife',
      target: 'chrome128',
      tsconfig: 'tsconfig.webview.json',
      minifyIdentifiers: options.production,
      loader: { '.svg': 'dataurl', '.ttf': 'dataurl', '.woff2': 'dataurl' },
      plugins: [report()],
    },
    {
      ...node,
      minifyWhitespace: false,
      minifySyntax: false,
      entryPoints: hostTests(),
      outdir: 'out/host',
      external: ['vscode', 'mocha', ...shellLibrary],
      plugins: [report()],
    },
  ];
  return all.filter(({ entryPoints }) => Object.keys(entryPoints).length > 0);
}

/**
 * Files for Node that share what several of them need, and load with `import()` what they need later. The bundler shares only
 * between ECMAScript modules, and an editor loads only CommonJS: a second step makes that of them.
 */
function sharing(outdir, entryPoints, plugins = []) {
  const modules = path.posix.join('out/modules', outdir);
  const commonJs = {
    name: 'common-js',
    setup(build) {
      build.onEnd(async ({ metafile, errors }) => {
        if (errors.length > 0) return undefined;
        const has = (name, module) => loads(metafile, `${modules}/${name}.js`, module);
        const tooMuch = light.find((name) => entryPoints[name] && has(name, simulated));
        if (tooMuch)
          return { errors: [{ text: `${tooMuch} loads ${simulated}: import from a single file, not from a folder` }] };
        const bare = Object.keys(entryPoints).find(
          (name) => !name.endsWith('.web') && has(name, simulated) && !has(name, guests),
        );
        if (bare) return { errors: [{ text: `${bare} simulates clusters without guests: import ${guests}` }] };
        await esbuild.build({
          ...node,
          bundle: false,
          entryPoints: Object.keys(metafile.outputs).filter((file) => file.endsWith('.js')),
          outdir,
          // A script that comes out of V8's cache has `require` alone.
          supported: { 'dynamic-import': false },
          plugins: [plainExports, shorten, report()],
        });
        return undefined;
      });
    },
  };
  return {
    ...node,
    format: 'esm',
    splitting: true,
    chunkNames: 'part-[hash]',
    entryPoints,
    outdir: modules,
    external: ['vscode', ...shellLibrary],
    // Its form for Node loads threads at each start, for functions that we don't use.
    alias: { fflate: 'fflate/browser' },
    plugins: [...plugins, commonJs, report()],
  };
}

/** Writes `extension-web.js` once the extension's files are known. */
const loaderForBrowsers = {
  name: 'web-loader',
  setup(build) {
    build.onEnd(async ({ metafile, errors }) => {
      if (errors.length > 0) return;
      const loader = await esbuild.build(webLoader(common, metafile, build.initialOptions.outdir));
      loaderFiles = [loader.metafile];
    });
  },
};
let loaderFiles = [];

/** Exports values in place of the bundler's getters, two of which would stand before each call into another file. No export changes later. */
const plainExports = {
  name: 'plain-exports',
  setup(build) {
    const plain = (_, names) => `Object.assign(exports, {${names.replace(/([\w$]+) as ([\w$]+)/g, '$2: $1')}});`;
    build.onLoad({ filter: /\.js$/ }, ({ path: file }) => ({
      contents: `"use strict";${fs.readFileSync(file, 'utf8').replace(/\bexport ?\{([\w$,\s]*)\};(?=\s*(?:\/[/*]|$))/, plain)}`,
    }));
  },
};

/** Shortens the names within functions and classes. A script without a module's format keeps those at its top. */
const shorten = {
  name: 'shorten',
  setup(build) {
    if (!options.production) return;
    build.onEnd(async ({ metafile }) => {
      for (const [file, output] of Object.entries(metafile?.outputs ?? {})) {
        const { code } = await esbuild.transform(fs.readFileSync(file), { minify: true, target: node.target });
        // `loadPart` reads ASCII, and the bundler escapes other letters everywhere but in regular expressions.
        const letters = file.startsWith('dist/program/') && /.{0,30}\P{ASCII}+/u.exec(code);
        if (letters)
          throw new Error(`${file} has letters outside of ASCII: write them as \\u escapes in ${letters[0]}`);
        fs.writeFileSync(file, code);
        output.bytes = code.length;
        if (file !== 'dist/program/sh.js') continue;
        // The shell is packed as its library is: `loadPart` unpacks both.
        fs.writeFileSync(`${file}.gz`, gzipSync(code, { level: 9 }));
        fs.rmSync(file);
      }
    });
  },
};

/** Files that start at once, since they have no simulation in them; `simulated` would bring it. */
const light = ['check', 'swarms', 'extension'];
const simulated = 'src/simulation/daemon/daemon.ts';
const guests = 'src/imitations/guests/install.ts';

/** Whether a written file has a module in it, or loads one that has it. */
function loads({ outputs }, file, module, seen = new Set()) {
  const { inputs, imports } = outputs[file];
  const loaded = imports
    .filter(({ kind }) => kind === 'import-statement')
    .map((one) => (one.external ? path.posix.join(file, '..', one.path) : one.path));
  seen.add(file);
  return (
    module in inputs || loaded.some((one) => one in outputs && !seen.has(one) && loads({ outputs }, one, module, seen))
  );
}

/** Makes each `import('./part')` of the program load the part's own file. */
function partsLater() {
  return {
    name: 'parts-later',
    setup(build) {
      build.onResolve({ filter: new RegExp(`^\\./(${parts.join('|')})$`) }, ({ kind, path: part }) =>
        kind === 'dynamic-import' ? { path: part.slice(2), namespace: 'part' } : undefined,
      );
      build.onLoad({ filter: /.*/, namespace: 'part' }, ({ path: part }) => ({
        contents: `module.exports = require('./load-part').loadPart('./${part}.js');`,
        resolveDir: 'src/program',
      }));
    },
  };
}

/** How many bundles are being made; the watch task of the editor waits for the lines that tell of it. */
let running = 0;

/** Prints the size of what was written, and makes programs executable. */
function report(executable = false) {
  return {
    name: 'report',
    setup(build) {
      build.onStart(() => {
        if (options.watch && running++ === 0) console.log('build started');
      });
      build.onEnd(({ metafile, errors }) => {
        if (errors.length > 0 || !metafile) return;
        for (const [file, { bytes }] of Object.entries(metafile.outputs)) {
          if (file.endsWith('.map') || file.startsWith('out/modules')) continue;
          if (executable && file.endsWith('.js')) fs.chmodSync(file, 0o755);
          if (!options.quiet) console.log(`${file.padEnd(40)} ${(bytes / 1024).toFixed(1).padStart(8)} KB`);
        }
      });
      build.onEnd(() => {
        if (options.watch && --running === 0) console.log('build finished');
      });
    },
  };
}

/** Writes the shell library and the simulation of an earlier release beside the programs, which load them when they need them. */
async function writeBeside(...folders) {
  let metafile;
  for (const folder of folders) {
    fs.mkdirSync(folder, { recursive: true });
    metafile = await writeLibrary(folder);
    fs.copyFileSync('src/simulation/engine/listeners/former/format-1.cjs.gz', path.join(folder, 'format-1.cjs.gz'));
  }
  return metafile;
}

const folders = options.program ? ['dist/program'] : ['dist/program', 'dist'];
const contexts = await Promise.all(bundles().map((bundle) => esbuild.context(bundle)));
if (options.watch) {
  await writeBeside(...folders);
  await Promise.all(contexts.map((context) => context.watch()));
} else {
  for (const folder of ['out/modules', ...folders]) fs.rmSync(folder, { recursive: true, force: true });
  if (!options.program) fs.rmSync('out/host', { recursive: true, force: true });
  const library = await writeBeside(...folders);
  const builds = await Promise.allSettled(contexts.map((context) => context.rebuild()));
  if (builds.some(({ status }) => status === 'rejected')) process.exitCode = 1; // esbuild has printed what is wrong
  const made = builds.flatMap(({ value }) => (value ? [value.metafile] : []));
  const shipped = made.filter(({ outputs }) => Object.keys(outputs).every((file) => !file.startsWith('out/host')));
  fs.writeFileSync('dist/ThirdPartyNotices.txt', notices([...shipped, ...loaderFiles, library], root));
  await Promise.all(contexts.map((context) => context.dispose()));
  if (contexts.length === 0) console.log('nothing to build yet');
}
