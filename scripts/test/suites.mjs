// Says which tests belong to `npm test` (the suite "quick") and which to `npm run test:long`. Each test belongs to one of them.
import { files } from '../lib.mjs';

/** The path prefixes of the tests of frozen imitations. */
const frozen = [
  ...['src/imitations/', 'src/proxies/certificates'],
  // The programs of well-known images
  ...['base-images', 'catalogue', 'changed-images', 'demo-images', 'image-', 'server-output'].map(
    (name) => `src/simulation/daemon/images/${name}`,
  ),
  ...['application-dockerfiles', 'static-sites'].map((name) => `src/simulation/daemon/build/${name}`),
  ...['files-and-processes', 'processes/entry-scripts', 'processes/service-commands', 'processes/several-servers'].map(
    (name) => `src/simulation/daemon/containers/${name}`,
  ),
  // Whole scripts that run with the guesses about tutorials
  ...['src/terminal/shell/scripts', 'src/terminal/docker/swarm-commands'],
];

/** These tests of frozen parts run in the quick suite, so that a change of the core that breaks them all shows early. */
const frozenSample = [
  'src/simulation/daemon/images/demo-images',
  'src/imitations/guests/languages/runtime/',
  'src/imitations/guests/servers/postgres/',
  'src/imitations/guests/servers/redis/redis',
  'src/imitations/machine-tools/reboot',
  'src/imitations/tutorials/node-names',
];

/** The path prefixes of slow tests that go beyond unit cases. Their code also has unit tests in the quick suite. */
const exhaustive = [
  // Comparisons with other programs
  ...['test/conformance/', 'src/simulation/unix/shell/bash-recordings'],
  // Limits of size and time
  ...[
    'src/simulation/unix/limit',
    'src/simulation/unix/programs/large-inputs',
    'src/terminal/shell/busy-loops',
    'src/rules/check/growth',
  ],
  ...['src/simulation/engine/past/timeline-store', 'src/simulation/engine/past/replica-pool'],
  // Random searches, and runs over all examples and fixtures
  ...['src/simulation/daemon/programs/shell/fuzz', 'src/simulation/engine/state/state.property', 'src/program/restore'],
  ...['test/invariants', 'test/quick-fixes', 'test/examples', 'src/program/try-lesson'],
];

/** The folders whose tests are slow, each with the prefixes of the sample that stays in the quick suite. */
const sampled = {
  'src/client/': ['in-process', 'convergence', 'node/http-', 'node/programs'],
  'src/extension/': ['manifest/', 'stack-files/', 'stacks/deploy'],
  'src/proxies/': ['nginx/settings', 'backends'],
  'src/program/': ['check/', 'options/', 'plan.', 'base-inventions', 'base-planted', 'convert-', 'doctor.', 'main.'],
  'src/simulation/engine/dns/': ['recorded-lookups'],
  'src/simulation/engine/journal/': ['journal'],
  'src/simulation/engine/lab/': ['faults'],
  'src/simulation/engine/listeners/': ['http-listener'],
  'src/simulation/engine/past/': ['store-log'],
  'src/simulation/daemon/': ['guest', 'vxlan', 'agent/'],
  'src/simulation/engine/state/': ['state.test'],
  'src/simulation/unix/programs/': ['tool-options'],
  'src/terminal/': ['docker/recorded-errors', 'aliases/', 'session/'],
  'src/trials/analysis/': ['analyse', 'ties', 'influence'],
  'src/trials/complete/': ['fitting/complete-stack'],
  'src/trials/connections/': ['causes', 'port-sources', 'label-routes'],
  'src/trials/doctor/': ['wait'],
  'src/trials/exercises/': ['lesson'],
  'src/trials/plan/': ['plan.', 'harm', 'outages'],
  'src/trials/run/': ['change/try-change'],
};

/** The path prefixes of single tests that take several seconds. */
const slow = [
  'test/golden',
  'test/one-answer',
  'test/underlines',
  'test/parsers',
  'src/observation/fixes',
  'src/views/connections/live-connections',
  'src/views/dns/follow',
  'src/diagnosis/probe/probe',
  'src/trials/copy/closed-copies',
  'src/stack/fixes/fix-all',
  'src/stack/export/export',
  'src/simulation/swarm/scheduler/scheduler.property',
  'src/simulation/swarm/orchestrator/property',
];

/** The walks of the quick suite. They share one window, because a workbench takes long to start. */
const mainWalks = ['doctor', 'journeys'];

/** Returns the running suite. Undefined means both, as for a single part or a chosen file. */
export const currentSuite = () => process.env.TEST_SUITE || undefined;

export const runsInSuite = (suite) => (currentSuite() ?? suite) === suite;

export const suiteOfWalk = (file) => (file.startsWith('test/ui/quick/') ? 'quick' : 'long');

export function suiteOfUnitFile(file) {
  const isIn = (paths) => paths.some((start) => file.startsWith(start));
  if (isIn(frozenSample)) return 'quick';

  const isLeftOut = ([folder, sample]) => file.startsWith(folder) && !isIn(sample.map((start) => folder + start));
  return isIn([...exhaustive, ...frozen, ...slow]) || Object.entries(sampled).some(isLeftOut) ? 'long' : 'quick';
}

/** Lists the files that Vitest runs. The host tests have a runner of their own. */
export function unitFiles() {
  const isTest = (file) => file.endsWith('.test.ts') && !file.startsWith('test/host/');
  return [...files('src', isTest), ...files('test', isTest)];
}

/** Lists the walks. */
export const walkFiles = () => files('test/ui', (file) => file.endsWith('.walk.mjs'));
