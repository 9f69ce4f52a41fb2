// Enforces the layout in ARCHITECTURE.md: a folder imports only from the folders before it.
// SWC reads the imports, because TypeScript 7 has no compiler API. It keeps imports of types, which obey the same rules.
// Biome finds circles of imports (noImportCycles), as it can ignore the harmless circles of types.

const TEMPLATE = 'formats/template';
const TOP = [
  'client',
  'observation',
  'stack',
  'rules',
  'from-compose',
  'deploy/load',
  'diagnosis',
  'trials',
  'deploy',
  'views',
  'terminal',
];
const ENTRIES = ['program', 'extension', 'site'];

/** Every folder of `src`, from the lowest to the highest, with the lower folders that it must not import. */
const floors = {
  api: [],
  [TEMPLATE]: ['api'],
  formats: [],
  'simulation/runtime': [TEMPLATE, 'formats'],
  'simulation/swarm': [],
  'simulation/network': [TEMPLATE, 'simulation/swarm'],
  'simulation/unix': ['simulation/swarm'],
  'simulation/daemon': [],
  'simulation/engine': [],
  proxies: ['simulation/engine'],
  client: [TEMPLATE],
  problems: [TEMPLATE],
  observation: [TEMPLATE, 'simulation/unix', 'simulation/daemon'],
  stack: [],
  rules: [],
  'from-compose': [],
  'deploy/load': [],
  diagnosis: [TEMPLATE, 'simulation/unix', 'simulation/daemon'],
  trials: [],
  deploy: [],
  views: ['simulation/daemon'],
  terminal: ['trials', 'deploy', 'views'],
  'imitations/guests': ['simulation/engine', ...TOP],
  ...Object.fromEntries(
    ['buildx', 'compose', 'docker-machine', 'shell-tools', 'internet', 'machine-tools'].map((name) => [
      `imitations/${name}`,
      ['trials', 'deploy', 'views'],
    ]),
  ),
  'imitations/tutorials': [
    TEMPLATE,
    'observation',
    'diagnosis',
    'trials',
    'deploy',
    'views',
    'imitations/guests',
    'imitations/machine-tools',
  ],
  ...Object.fromEntries(ENTRIES.map((entry) => [entry, [TEMPLATE, ...ENTRIES.filter((other) => other !== entry)]])),
};
const folders = Object.keys(floors);
const within = (...names) => `^src/(${names.join('|').replace(/\bformats(?!\/)/, `(?!${TEMPLATE}/)formats`)})/`;

/** The folders of `src/trials`, from the lowest to the highest. */
const trialFloors = [
  'complete',
  'copy',
  'connections',
  'plan',
  'run',
  'judge',
  'analysis',
  'compare',
  'conversion',
  'doctor',
  'repair',
  'report',
  'exercises',
].map((name) => `trials/${name}`);

const TEST = '\\.(test|examples)\\.ts$|/testing/';
// Every tool asks this one file about images, also from a folder that knows nothing else of the daemon.
const IMAGE_FACTS = '^src/simulation/daemon/images/facts\\.ts$';
const OUTER = '^src/imitations/';
// Node's built-ins are allowed here, and in all tests.
const NODE = '^src/(simulation/engine/listeners|client|imitations/tutorials/machines|program|extension)/';

/** @type {import('dependency-cruiser').IConfiguration} */
module.exports = {
  forbidden: [
    ...folders.map((folder, floor) => {
      const allowed = folders.slice(0, floor + 1).filter((lower) => !floors[folder].includes(lower));
      return {
        name: `floor-of-${folder}`,
        comment: `src/${folder} may import only from ${allowed.join(', ')}`,
        severity: 'error',
        from: { path: within(folder), pathNot: TEST },
        to: { path: '^src/', pathNot: [within(...allowed), ...(TOP.includes(folder) ? [IMAGE_FACTS] : [])] },
      };
    }),
    ...trialFloors.map((folder, floor) => ({
      name: `floor-of-${folder}`,
      comment: `src/${folder} may import only the lower folders of src/trials`,
      severity: 'error',
      from: { path: within(folder), pathNot: TEST },
      to: { path: within('trials'), pathNot: within(...trialFloors.slice(0, floor + 1)) },
    })),
    {
      name: 'known-folders-of-trials',
      comment: 'every file of src/trials lives on one of its floors',
      severity: 'error',
      from: { path: within('trials'), pathNot: within(...trialFloors) },
      to: {},
    },
    {
      name: 'copies-only-from-with-copy',
      comment: 'call withCopy, which fits, fills and closes a copy in the same way for every question',
      severity: 'error',
      from: { path: '^src/', pathNot: [TEST, '^src/trials/copy/with-copy\\.ts$'] },
      to: { path: '^src/trials/copy/(trial-cluster|copy-cluster)\\.ts$', dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'deploy-without-guesses',
      comment: 'a deployment has only what the user has stated: no search, no template, no example and no assumption',
      severity: 'error',
      from: { path: within('deploy'), pathNot: TEST },
      to: {
        path: '^src/(stack/project/|stack/compose/(placeholders|rendering)|trials/(complete|analysis|compare)/)',
        pathNot: [
          '^src/stack/project/(disk|nearest-file|project-file|types)\\.ts$',
          '^src/trials/analysis/(analysis|on-copy)\\.ts$',
        ],
      },
    },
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
      name: 'proxies-only-as-guests',
      comment: 'a cluster receives the proxies as guests, so only the imitations import them',
      severity: 'error',
      from: { path: '^src/', pathNot: [TEST, OUTER, within('proxies')] },
      to: { path: within('proxies') },
    },
    {
      name: 'guests-without-circles',
      comment: 'the proxies, guests, tools of a machine and tutorials form no circle of imports, not even of types',
      severity: 'error',
      from: { path: within('proxies', 'imitations/guests', 'imitations/machine-tools', 'imitations/tutorials') },
      to: { circular: true },
    },
    {
      name: 'known-folders',
      comment: 'every source file lives in a listed folder',
      severity: 'error',
      from: { path: '^src/', pathNot: within(...folders) },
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
      comment: 'the core runs without Node: built-ins only in listeners, client, tutorials, program and extension',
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
      comment: 'packages that need Node stay out of the guests, and of everything below the engine',
      severity: 'error',
      from: { path: '^src/(api|formats|simulation/(?!engine/)[a-z]+|proxies|imitations/guests)/', pathNot: TEST },
      to: { path: 'node_modules/(dns-packet|@types/node|@leichtgewicht/ip-codec)/' },
    },
    {
      name: 'only-declared-packages',
      comment: 'what is shipped imports only packages that package.json names; the bundler puts them in',
      severity: 'error',
      from: { path: '^src/', pathNot: TEST },
      to: {
        dependencyTypes: ['npm-optional', 'npm-no-pkg', 'npm-unknown', 'npm-peer'],
        // The source imports only koffi's types. It loads the package at run time, if that is installed.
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
    parser: 'tsc',
    skipAnalysisNotInRules: true,
    tsPreCompilationDeps: true,
    doNotFollow: { path: 'node_modules' },
    // The languages' modules run inside the simulation, and import each other by names that Node can't resolve.
    exclude: { path: '^(dist|out|src/imitations/guests/languages/[a-z]+/modules)/' },
    enhancedResolveOptions: {
      extensions: ['.ts', '.js', '.json'],
      exportsFields: ['exports'],
      conditionNames: ['import', 'node', 'types', 'default'],
      mainFields: ['module', 'main', 'types'],
    },
    progress: { type: 'none' },
  },
};
