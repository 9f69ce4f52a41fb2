// Builds all bundles: the program, the extension, its webviews and the extension host's tests.
//   node build.mjs [--production] [--watch] [--quiet] [--program]
// --program builds only the `swarmscope` program, and leaves the other build output unchanged.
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
  // Identifiers aren't minified here, so that stack traces show top-level names. The `shorten` plugin minifies the
  // rest.
  minifyWhitespace: options.production,
  minifySyntax: options.production,
  // Build-time constants. NODE_ENV lets esbuild drop development-only code from the package.
  define: {
    'process.env.NODE_ENV': JSON.stringify(options.production ? 'production' : 'development'),
    SWARMSCOPE_BEHAVIOUR: JSON.stringify(await behaviourMark()),
  },
};
/** The shell library is shipped as a separate file, so bundles treat these imports as external. */
const shellLibrary = ['./just-bash.js', '*/swarmscope/just-bash.cjs'];
/** The extension runs on its editor's own Node, which is 24 in the oldest VS Code that it supports. */
const targets = { program: 'node26', editor: 'node24' };
const node = { ...common, platform: 'node', format: 'cjs', target: targets.editor };

/** Returns the entry point (`main.ts`) of each webview, by the webview's name. */
function webviewEntries() {
  const entries = {};
  for (const file of fs.readdirSync('src', { recursive: true })) {
    const parts = file.split(path.sep);
    if (parts.at(-1) !== 'main.ts' || !parts.includes('webview')) continue;
    // Derives the name: panel/dns/webview/main.ts -> dns; panel/webview/dns/main.ts -> dns; webview/main.ts -> webview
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

/** The program's lazily loaded bundles. src/program/main.ts loads its commands from them. */
const parts = ['check', 'convert', 'explain', 'images', 'lab', 'serve', 'sh', 'simulations', 'swarms'];

/** Returns the esbuild options for the bundles of the `swarmscope` program. */
const program = () => [
  {
    ...node,
    entryPoints: { swarmscope: 'src/program/main.ts' },
    outdir: 'dist',
    // Old versions of Node must be able to run the entry file, so that it can print the required version.
    target: 'node10',
    // Without `--`, Node would take an --env-file among the program's arguments, and obey NODE_OPTIONS in that file.
    // npm's launchers for Windows read this line too, so it can't name a shell.
    banner: { js: '#!/usr/bin/env -S node --' },
    plugins: [partsLater(), report(true)],
  },
  sharing('dist/program', targets.program, {
    ...Object.fromEntries(parts.map((part) => [part, `./src/program/${part}`])),
    'simulation-worker': 'src/program/simulation-worker.ts',
  }),
];

/** Returns the esbuild options of all bundles, except those without entry points. */
function bundles() {
  if (options.program) return program();
  const all = [
    ...program(),
    sharing(
      'dist',
      targets.editor,
      {
        extension: 'src/extension/extension.ts',
        // The extension uses the same worker script for simulations and for trial deployments.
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
      target: 'chrome148',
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
 * Returns the esbuild options for Node bundles that share common code and load other code lazily with `import()`.
 * esbuild splits code only for ES modules, but the editor loads only CommonJS, so a second step converts the output.
 */
function sharing(outdir, target, entryPoints, plugins = []) {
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
        if (entryPoints.check && has('check', shell)) return { errors: [{ text: `check loads ${shell}` }] };
        const bare = Object.keys(entryPoints).find(
          (name) => !name.endsWith('.web') && has(name, simulated) && !has(name, guests),
        );
        if (bare) return { errors: [{ text: `${bare} simulates clusters without guests: import ${guests}` }] };
        await esbuild.build({
          ...node,
          target,
          bundle: false,
          entryPoints: Object.keys(metafile.outputs).filter((file) => file.endsWith('.js')),
          outdir,
          // Converts `import()` to `require`, because a script loaded from V8's code cache can't use `import()`.
          supported: { 'dynamic-import': false },
          plugins: [plainExports, shorten, report()],
        });
        return undefined;
      });
    },
  };
  return {
    ...node,
    target,
    format: 'esm',
    splitting: true,
    chunkNames: 'part-[hash]',
    entryPoints,
    outdir: modules,
    external: ['vscode', ...shellLibrary],
    // Uses fflate's browser build. Its Node build loads worker threads at startup, for functions that we don't use.
    alias: { fflate: 'fflate/browser' },
    plugins: [...plugins, commonJs, report()],
  };
}

/** A plugin that writes `extension-web.js` once the extension's files are known. */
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

/**
 * A plugin that exports plain values instead of esbuild's getters, which would add two getter calls to each call into
 * another file. This is safe because no export is reassigned.
 */
const plainExports = {
  name: 'plain-exports',
  setup(build) {
    const plain = (_, names) => `Object.assign(exports, {${names.replace(/([\w$]+) as ([\w$]+)/g, '$2: $1')}});`;
    build.onLoad({ filter: /\.js$/ }, ({ path: file }) => ({
      contents: `"use strict";${fs.readFileSync(file, 'utf8').replace(/\bexport ?\{([\w$,\s]*)\};(?=\s*(?:\/[/*]|$))/, plain)}`,
    }));
  },
};

/**
 * A plugin that minifies the names inside functions and classes. esbuild keeps top-level names, as no module format is
 * set.
 */
const shorten = {
  name: 'shorten',
  setup(build) {
    if (!options.production) return;
    const { target } = build.initialOptions;
    build.onEnd(async ({ metafile }) => {
      for (const [file, output] of Object.entries(metafile?.outputs ?? {})) {
        const { code } = await esbuild.transform(fs.readFileSync(file), { minify: true, target });
        // `loadPart` reads files as ASCII. esbuild escapes non-ASCII characters everywhere except in regular
        // expressions.
        const letters = file.startsWith('dist/program/') && /.{0,30}\P{ASCII}+/u.exec(code);
        if (letters)
          throw new Error(`${file} has letters outside of ASCII: write them as \\u escapes in ${letters[0]}`);
        fs.writeFileSync(file, code);
        output.bytes = code.length;
        if (file !== 'dist/program/sh.js') continue;
        // The shell's bundle is gzipped, like the shell library. `loadPart` unpacks both.
        fs.writeFileSync(`${file}.gz`, gzipSync(code, { level: 9 }));
        fs.rmSync(file);
      }
    });
  },
};

/** The bundles that must start quickly. The build fails if they import the simulation (the module `simulated`). */
const light = ['check', 'convert', 'explain', 'swarms', 'extension'];
const simulated = 'src/simulation/daemon/daemon.ts';
const shell = 'src/simulation/unix/programs/index.ts';
const guests = 'src/imitations/guests/install.ts';

/** Returns true if an output file contains a module, directly or through its static imports. */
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

/** Returns a plugin that makes each `import('./part')` in the program load that part's separate bundle. */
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

/** The number of builds in progress. VS Code's watch task waits for the lines "build started" and "build finished". */
let running = 0;

/** Returns a plugin that prints the size of each output file, and optionally makes the file executable. */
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

/** Writes the shell library and the first release's simulation beside the bundles, which load them on demand. */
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
  if (builds.some(({ status }) => status === 'rejected')) process.exitCode = 1; // esbuild printed the errors
  const made = builds.flatMap(({ value }) => (value ? [value.metafile] : []));
  const shipped = made.filter(({ outputs }) => Object.keys(outputs).every((file) => !file.startsWith('out/host')));
  fs.writeFileSync('dist/ThirdPartyNotices.txt', notices([...shipped, ...loaderFiles, library], root));
  await Promise.all(contexts.map((context) => context.dispose()));
  if (contexts.length === 0) console.log('nothing to build yet');
}
