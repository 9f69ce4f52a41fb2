// Says which tests belong to `npm test` (the suite "quick"), which to `npm run test:long`, and which only to
// `npm run test:all` (the suite "release"). A file's path decides.
import { files } from '../lib.mjs';

/** These folders hold the frozen imitations, the shell with its tools, and the comparisons with real programs. */
const longFolders = ['src/imitations/', 'src/simulation/unix/', 'test/conformance/'];

export function suiteOfUnitFile(file) {
  const isLong = file.endsWith('.long.test.ts') || longFolders.some((folder) => file.startsWith(folder));
  return isLong ? 'long' : 'quick';
}

export const suiteOfWalk = (file) =>
  ['quick', 'release'].find((suite) => file.startsWith(`test/ui/${suite}/`)) ?? 'long';

/** Without `TEST_SUITE` all suites run, as for a single part or a chosen file. */
export const runsInSuite = (suite) => (process.env.TEST_SUITE || suite) === suite;

/** Lists the files that Vitest runs. The host tests have a runner of their own. */
export function unitFiles() {
  const isTest = (file) => file.endsWith('.test.ts') && !file.startsWith('test/host/');
  return [...files('src', isTest), ...files('test', isTest)];
}

export const walkFiles = () => files('test/ui', (file) => file.endsWith('.walk.mjs'));
