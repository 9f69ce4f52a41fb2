// Prepares interpreters of Python (MicroPython) and JavaScript (QuickJS) for the simulation: they are made at once instead of by a
// promise, see nothing of the machine, and reach only what a function of ours gives them. The folders of `src/imitations/guests/languages` have the
// modules that they lack.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { bundled, changed, root } from './changed-bundle.mjs';
import { metered } from './metered.mjs';

const read = (file, form = 'utf8') => fs.readFileSync(path.join(root, 'node_modules', file), form);

const microPython = '@micropython/micropython-webassembly-pyscript';
const quickJS = '@jitl/quickjs-wasmfile-release-sync/dist';

/** WebAssembly as a string literal, for `compiledOnce`. It compresses a fifth better than base64: the frequent small bytes need no escapes. */
const literal = (bytes) => JSON.stringify(bytes.map((byte) => byte + 35).toString('latin1'));

const changedFile = (file, changes) => changed(file, read(file), changes);

/** The modules in a folder of the languages, by their files behind a prefix. */
function modulesIn(below, prefix = '') {
  const folder = `src/imitations/guests/languages/${below}`;
  const names = fs.readdirSync(path.join(root, folder), { recursive: true });
  const files = names.filter((name) => /\.(?:py|js|ts)$/.test(name));
  return Object.fromEntries(
    files.map((name) => [prefix + name.replaceAll('\\', '/'), fs.readFileSync(path.join(root, folder, name), 'utf8')]),
  );
}

/** Returns a language's modules by their file names. Programs see its three folders as one. */
const libraryOf = (language) =>
  Object.assign({}, ...['internal', 'standard', 'packages'].map((kind) => modulesIn(`${language}/modules/${kind}`)));

/** Packages of npm that programs of the simulation may use as they are. */
const packages = [
  'async',
  'cookie-parser',
  'cors',
  'ejs',
  'handlebars',
  'helmet',
  'morgan',
  'node-cache',
  'prom-client',
];

/** The texts of these packages by their files, and the bundler's accounts of what is in them. */
async function npmPackages() {
  const made = packages.map(async (name) => {
    // Their other forms look at the engine's own stack, and change how modules are loaded.
    const alias = { depd: 'depd/lib/browser/index.js', handlebars: 'handlebars/dist/handlebars.min.js' };
    const options = { platform: 'node', alias };
    return [name, await bundled(`module.exports = require('${name}');`, options)];
  });
  const all = await Promise.all(made);
  return {
    texts: Object.fromEntries(all.map(([name, { text }]) => [`${name}.js`, text])),
    outputs: Object.assign({}, ...all.map(([, { metafile }]) => metafile.outputs)),
  };
}

/** Changes with each change of the modules, and of what is made of them here. */
export const interpretersMark = () =>
  createHash('sha256')
    .update(
      JSON.stringify(
        ['python/modules', 'node/modules', 'go', 'php', 'java', 'ruby', 'runtime'].map((name) => modulesIn(name)),
      ),
    )
    .update(fs.readFileSync(import.meta.filename))
    .update(fs.readFileSync(path.join(import.meta.dirname, 'metered.mjs')))
    .digest('hex');

const refuse = 'throw new Error("not here")';
const inPython = [
  [/async function _createMicroPythonModule\(/, 'function _createMicroPythonModule('],
  [/(?<=ENVIRONMENT_IS_NODE=)globalThis\.process\?[^,]*/, 'false'],
  [/(?<=ENVIRONMENT_IS_WORKER=)!!globalThis\.WorkerGlobalScope/, 'true'],
  [/if\(ENVIRONMENT_IS_NODE\)\{const\{createRequire:createRequire\}=await import\("module"\);var require=[^}]*\}/, ''],
  [/import\.meta\.url/g, '"file:///"'],
  [/wasmExports=await async function\(\)/, 'wasmExports=function()'],
  [
    /return Module\.instantiateWasm\?.*?\(await instantiateAsync\(wasmBinary,wasmBinaryFile,info\)\)\)\}\(\)/,
    'return receiveInstance(Module.program.instantiate(info))}()',
  ],
  [/(?<=if\(requestedSize>)2147483648\)return err\(`[^`]*`\),/, 'Module.mostBytes)return'],
  [/export default _createMicroPythonModule;/, ''],
  [/export async function loadMicroPython\(/, 'function loadMicroPython('],
  [/Module=await _createMicroPythonModule\(Module\)/, 'Module=_createMicroPythonModule(Module)'],
  [/let Module=\{(?=locateFile:)/, '$&program:options.program,mostBytes:options.mostBytes,'],
  [/globalThis\.Module=Module/, 'setModule(Module)'],
  [/if\(globalThis\.loadMicroPython=loadMicroPython,.*?\}\}\}\(\)\}(?=class PyProxy)/s, ''],
  [/globalThis\.(proxy_js_\w+|pyProxyFinalizationRegistry)/g, '$1'],
  // Programs in Python see no objects of JavaScript but our own module, and of that only its functions.
  [/(?<=proxy_js_ref=\[)globalThis/, 'Object.create(null)'],
  [/(?<=proxy_js_ref_map\.set\()globalThis/, 'proxy_js_ref[0]'],
  [
    /(?<=lookup_attr:function\(jsref,str,out\)\{const base=proxy_js_ref\[jsref\],attr=UTF8ToString\(str\);)/,
    'if(typeof base!=="object"||base===null||!Object.hasOwn(base,attr))return 0;',
  ],
  [/(?<=js_subscr_load:function\([^)]*\)\{)/, `${refuse};`],
  [/(?<=js_subscr_store:function\([^)]*\)\{)/, `${refuse};`],
  [/(?<=js_reflect_construct:function\([^)]*\)\{)/, `${refuse};`],
  [/(?<=js_get_iter:function\([^)]*\)\{)/, `${refuse};`],
  [/(?<=store_attr:function\([^)]*\)\{)/, `${refuse};`],
];

/** Python's dictionaries keep the order of their keys. MicroPython can do so too, but says in `mp_map_init` that new ones don't. */
function orderedPython() {
  const program = read(`${microPython}/micropython.wasm`, null);
  // local.get 0; i32.const 1 (the marks of a map); i32.store; local.get 0; local.get 1; i32.store offset=8
  const at = program.indexOf(Buffer.from('2000410136020020002001360208', 'hex'));
  if (at < 0) throw new Error('micropython.wasm has no mp_map_init as it was');
  program[at + 3] = 5;
  // `gc_get_max_new_split` gives the size of the largest object: 512 MiB in place of 128.
  const largest = program.indexOf(Buffer.from('080041808080c0000b', 'hex'));
  if (largest < 0) throw new Error('micropython.wasm has no gc_get_max_new_split as it was');
  program.set([0x80, 0x02], largest + 6);
  return program;
}

/** The world that it sees, and variables that are global in the original. */
const parameters =
  'globalThis, Date, console, proxy_js_ref, proxy_js_ref_next, proxy_js_ref_map, proxy_js_map, proxy_js_existing, pyProxyFinalizationRegistry';

/** Text of an object with MicroPython. */
const python = () =>
  `{ make: function (${parameters}) {\n` +
  'var process, require, Module, setModule = function (given) { Module = given; };\n' +
  `${changedFile(`${microPython}/micropython.mjs`, inPython)}\nreturn loadMicroPython;\n},\n` +
  `program: ${literal(metered(orderedPython()))}, modules: ${JSON.stringify(libraryOf('python'))} }`;

const inJavaScript = [
  [/async function QuickJSRaw\(/, 'function QuickJSRaw('],
  [/import\.meta\.url/g, '"file:///"'],
  [/=await \(async function/, '=(function'],
  // QuickJS's own limit doesn't count the bytes in WebAssembly.
  [/if\(2147483648(?=<\w\)return!1)/, 'if(mostBytes'],
  [
    /if\((\w)\.instantiateWasm\)return.*?return (\w)\(\(await \w+\((\w)\)\)\.instance\)/s,
    'return $2($1.program.instantiate($3))',
  ],
];

/** Text of an object with QuickJS, and the bundler's account of what is in it. */
async function javaScript() {
  const own = {
    name: 'quickjs',
    setup(build) {
      build.onLoad({ filter: /emscripten-module\.browser\.mjs$/ }, () => ({
        contents: changedFile(`${quickJS}/emscripten-module.browser.mjs`, inJavaScript),
      }));
    },
  };
  const contents = `
    import { QuickJSWASMModule } from 'quickjs-emscripten-core';
    import { QuickJSFFI } from './node_modules/${quickJS}/ffi.mjs';
    import load from './node_modules/${quickJS}/emscripten-module.browser.mjs';
    const whole = load({ program });
    export const made = new QuickJSWASMModule(whole, new QuickJSFFI(whole));`;
  const { text, metafile } = await bundled(contents, { plugins: [own] });
  const npm = await npmPackages();
  const translated = ['go', 'java', 'php'].map((name) => modulesIn(`${name}/modules`, `_${name}/`));
  const modules = Object.assign({}, npm.texts, libraryOf('node'), ...translated);
  const source =
    '{ make: function (program, Date, performance, mostBytes) {\nvar process, require, module = {};\n' +
    `${text}\nreturn module.exports.made;\n},\n` +
    `program: ${literal(metered(read(`${quickJS}/emscripten-module.wasm`, null)))}, modules: ${JSON.stringify(modules)} }`;
  return { source, outputs: { ...metafile.outputs, ...npm.outputs } };
}

/** Text of an object that runs Ruby, and the bundler's account of what is in it. Its parser gets no function of a system. */
async function ruby() {
  const { text, metafile } = await bundled(
    "export { runRuby } from './src/imitations/guests/languages/ruby/evaluate';",
    {},
  );
  const source = `{ program: ${literal(read('@ruby/prism/src/prism.wasm', null))}, run(program, ...rest) {
    var module = {}; ${text};
    var { exports } = new WebAssembly.Instance(program, { wasi_snapshot_preview1: new Proxy({}, { get: () => () => 8 }) });
    exports._initialize();
    module.exports.runRuby(exports, ...rest);
  } }`;
  return { source, outputs: metafile.outputs };
}

/** Text of an object with the interpreters, and what the notices need to know. */
export async function interpreters() {
  const { source, outputs } = await javaScript();
  const translators = await bundled(
    ['Go', 'Java', 'Php']
      .map(
        (name) =>
          `export { translate${name} } from './src/imitations/guests/languages/${name.toLowerCase()}/translate';`,
      )
      .concat("export { parser as pythonParser } from '@lezer/python';")
      .join(' '),
    {},
  );
  const sucrase = await bundled("export { transform } from 'sucrase';", {});
  // Few programs need it, so it starts with its first use.
  const stripper = `get sucrase() { if (!stripper) { var module = {}; ${sucrase.text}; stripper = module.exports; } return stripper; }`;
  const ofPython = python();
  const ofRuby = await ruby();
  const translator = `(function () { var module = {}; ${translators.text}; return module.exports; })()`;
  const inputs = { [`node_modules/${microPython}/micropython.mjs`]: { bytesInOutput: ofPython.length } };
  return {
    // A text is quick to load: it is read as a program when the first one is to run.
    source: JSON.stringify(
      `var stripper; return { python: ${ofPython}, javaScript: ${source}, ruby: ${ofRuby.source}, ${stripper}, ...${translator} };`,
    ),
    outputs: {
      python: { inputs },
      ...sucrase.metafile.outputs,
      ...outputs,
      ...ofRuby.outputs,
      ...translators.metafile.outputs,
    },
  };
}
