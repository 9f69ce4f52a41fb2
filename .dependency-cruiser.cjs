// The floors of the house, enforced: a folder imports only from folders on floors below its own (see ARCHITECTURE.md).
// TypeScript 7 has no compiler API for dependency-cruiser to use, so the imports are read with SWC (`parser: 'swc'`),
// which keeps type-only imports: they obey the floors like all others.
// Circles of imports are found by Biome (noImportCycles), which can tell the harmless circles of types apart.

// What each folder may import besides itself. A folder that is not listed here may not exist under src.
const mayImport = {
  api: [],
  sim: ['api'],
  template: [],
  formats: ['api', 'template'],
  swarm: ['api', 'sim', 'template', 'formats'],
  network: ['api', 'sim', 'formats'],
  unix: ['api', 'sim', 'template', 'formats', 'network'],
  daemon: ['api', 'sim', 'template', 'formats', 'swarm', 'network', 'unix'],
  guests: ['api', 'sim', 'template', 'formats', 'swarm', 'network', 'unix', 'daemon'],
  engine: ['api', 'sim', 'template', 'formats', 'swarm', 'network', 'unix', 'daemon'],
  client: ['api', 'sim', 'formats', 'swarm', 'network', 'unix', 'daemon', 'engine'],
  diagnosis: ['api', 'sim', 'formats', 'swarm', 'network', 'engine', 'client'],
  stack: ['api', 'sim', 'template', 'formats', 'swarm', 'network', 'unix', 'daemon', 'engine', 'client', 'diagnosis'],
  views: ['api', 'sim', 'template', 'formats', 'swarm', 'network', 'unix', 'engine', 'client', 'diagnosis', 'stack'],
  cli: [
    'api',
    'sim',
    'template',
    'formats',
    'swarm',
    'network',
    'unix',
    'daemon',
    'engine',
    'client',
    'diagnosis',
    'stack',
  ],
  'machine-tools': [
    'api',
    'sim',
    'template',
    'formats',
    'network',
    'unix',
    'daemon',
    'guests',
    'engine',
    'client',
    'diagnosis',
    'stack',
    'cli',
    'swarm',
  ],
  tutorials: ['api', 'sim', 'formats', 'swarm', 'network', 'unix', 'daemon', 'engine', 'client', 'stack', 'cli'],
  swarmscope: [
    'api',
    'sim',
    'formats',
    'swarm',
    'network',
    'unix',
    'daemon',
    'engine',
    'client',
    'diagnosis',
    'stack',
    'views',
    'cli',
    'guests',
    'machine-tools',
    'tutorials',
  ],
  extension: [
    'api',
    'sim',
    'formats',
    'swarm',
    'network',
    'unix',
    'daemon',
    'engine',
    'client',
    'diagnosis',
    'stack',
    'views',
    'cli',
    'guests',
    'machine-tools',
    'tutorials',
  ],
  site: [
    'api',
    'sim',
    'formats',
    'swarm',
    'network',
    'unix',
    'daemon',
    'engine',
    'client',
    'diagnosis',
    'stack',
    'views',
    'cli',
    'guests',
    'machine-tools',
    'tutorials',
  ],
};
const folders = Object.keys(mayImport);
for (const [floor, folder] of folders.entries()) {
  // So no folder can import another in a circle.
  const above = mayImport[folder].filter((other) => folders.indexOf(other) >= floor);
  if (above.length > 0) throw new Error(`src/${folder} may not import what stands below it in this list: ${above}`);
}
const TEST = '\\.test\\.ts$|/testing/';
// Imitations of other software, and guesses about tutorials.
const OUTER = '^src/(guests|machine-tools|tutorials)/';
// Where Node's built-ins may be used. Tests may use them everywhere.
const NODE = '^src/(engine/listeners|client|tutorials/machines|swarmscope|extension)/';

/** @type {import('dependency-cruiser').IConfiguration} */
module.exports = {
  forbidden: [
    ...folders.map((folder) => ({
      name: `floor-of-${folder}`,
      comment: `src/${folder} may import only from ${mayImport[folder].map((f) => `src/${f}`).join(', ') || 'itself'}`,
      severity: 'error',
      from: { path: `^src/${folder}/`, pathNot: TEST },
      to: { path: '^src/', pathNot: `^src/(${[folder, ...mayImport[folder]].join('|')})/` },
    })),
    {
      name: 'guests-only-at-the-entries',
      comment: 'in the extension and the site, only the files that start a simulation or a shell import the imitations',
      severity: 'error',
      from: {
        path: '^src/(extension|site)/',
        pathNot: [TEST, '^src/site/worker/|/(shell-bundle|trial-worker|simulation\\.web)\\.ts$'],
      },
      to: { path: OUTER },
    },
    {
      name: 'guests-without-circles',
      comment: 'the imitations form no circle of imports, not even of types',
      severity: 'error',
      from: { path: OUTER },
      to: { circular: true },
    },
    {
      name: 'known-folders',
      comment: 'every source file lives in a folder of the house',
      severity: 'error',
      from: { path: '^src/', pathNot: `^src/(${folders.join('|')})/` },
      to: {},
    },
    {
      name: 'source-stands-alone',
      comment: 'source files do not import tests, test helpers, benchmarks, scripts or build results',
      severity: 'error',
      from: { path: '^src/', pathNot: TEST },
      to: { path: `${TEST}|^(test|bench|scripts|dist|out|examples)/` },
    },
    {
      name: 'vscode-only-in-extension',
      comment: 'only the extension knows that VS Code exists',
      severity: 'error',
      from: { path: '^src/', pathNot: '^src/extension/' },
      to: { path: '^vscode($|/)' },
    },
    {
      name: 'vscode-not-in-webview',
      comment: 'a webview runs in a browser, without the VS Code API',
      severity: 'error',
      from: { path: '^src/(views|extension)/.*/?webview/', pathNot: TEST },
      to: { path: '^vscode($|/)' },
    },
    {
      name: 'node-only-at-the-edges',
      comment: 'the core runs without Node: built-ins only in listeners, client, tutorials, swarmscope and extension',
      severity: 'error',
      from: { path: '^src/', pathNot: [NODE, TEST] },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'node-not-in-webview',
      comment: 'a webview runs in a browser, without Node',
      severity: 'error',
      from: { path: '^src/(views|extension)/.*/?webview/', pathNot: TEST },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'core-without-node-packages',
      comment: 'packages that need Node stay out of floors 1 to 4',
      severity: 'error',
      from: { path: '^src/(api|sim|template|formats|swarm|network|unix|daemon|guests)/', pathNot: TEST },
      to: { path: 'node_modules/(dns-packet|@types/node|@leichtgewicht/ip-codec)/' },
    },
    {
      name: 'only-declared-packages',
      comment: 'what is shipped imports only packages that package.json names; the bundler puts them in',
      severity: 'error',
      from: { path: '^src/', pathNot: TEST },
      to: {
        dependencyTypes: ['npm-optional', 'npm-no-pkg', 'npm-unknown', 'npm-peer'],
        // Of koffi only types are imported: it is taken at run time, where it is.
        pathNot: '^vscode$|node_modules/(@types|koffi)/',
      },
    },
    {
      name: 'resolvable',
      comment: 'an import must lead somewhere; the bundle of the shell library is made by build.mjs',
      severity: 'error',
      from: {},
      to: { couldNotResolve: true, pathNot: '^vscode$|/just-bash\\.c?js$' },
    },
  ],
  options: {
    parser: 'swc',
    tsPreCompilationDeps: true,
    doNotFollow: { path: 'node_modules' },
    // Programs of the simulation import modules of the simulation.
    exclude: { path: '^(dist|out|src/guests/languages/[a-z]+/modules)/' },
    enhancedResolveOptions: {
      extensions: ['.ts', '.js', '.json'],
      exportsFields: ['exports'],
      conditionNames: ['import', 'node', 'types', 'default'],
      mainFields: ['module', 'main', 'types'],
    },
    progress: { type: 'none' },
  },
};
