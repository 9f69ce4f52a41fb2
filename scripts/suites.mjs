// Says which tests belong to `npm test` (the suite "quick") and which to `npm run test:long`. Each test belongs to one of them.
import { files } from './lib.mjs';

/** The imitations that no longer grow. */
const frozen = /^src\/(?:guests\/(?:servers|languages)|machine-tools|tutorials)\//;

/** These tests of frozen parts run in the quick suite, so that a change of the core that breaks them all shows early. */
const frozenSample = [
  'src/guests/languages/node/one-liners.test.ts',
  'src/guests/servers/postgres/postgres.test.ts',
  'src/guests/servers/redis/redis.test.ts',
  'src/guests/servers/start-checks.test.ts',
  'src/machine-tools/reboot.test.ts',
  'src/tutorials/node-names.test.ts',
];

/** These fill a stated limit, or compare with other programs. */
const slow =
  /^(?:src\/engine\/past\/timeline-store\.test\.ts|src\/stack\/checks\/growth\.test\.ts|test\/conformance\/)/;

const mainWalks = ['first-minute', 'dns', 'stacks', 'real-swarm', 'talk', 'doctor', 'journeys'];

/** The suite that runs. Undefined stands for both, and is what a single part or a chosen file gets. */
export const currentSuite = () => process.env.TEST_SUITE || undefined;

export const runsInSuite = (suite) => (currentSuite() ?? suite) === suite;

export const suiteOfWalk = (name) => (mainWalks.includes(name) ? 'quick' : 'long');

export function suiteOfUnitFile(file) {
  return slow.test(file) || (frozen.test(file) && !frozenSample.includes(file)) ? 'long' : 'quick';
}

/** Lists the files that Vitest runs. The host tests have a runner of their own. */
export function unitFiles() {
  const isTest = (file) => file.endsWith('.test.ts') && !file.startsWith('test/host/');
  return [...files('src', isTest), ...files('test', isTest)];
}

export function walkNames() {
  return files('test/ui').flatMap((file) => /([^/]+)\.walk\.mjs$/.exec(file)?.[1] ?? []);
}
