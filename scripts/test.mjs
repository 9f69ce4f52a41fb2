// Runs the parts of the tests, and ends in one line `N passed, N failed, N skipped`.
//   node scripts/test.mjs                      the quick suite, for each commit; a file's path says its suite
//   node scripts/test.mjs long                 the long suite
//   node scripts/test.mjs all                  both, and the walks that only a release needs
//   node scripts/test.mjs PART [FILTER...]     one part of all suites, with what it needs; the filter goes to its runner
// A part that fails does not keep the next ones from running. A part that runs no test has failed. A part that this machine
// cannot run is skipped; in CI it has failed.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { counts, files, node, root } from './lib.mjs';
import '../test/own-environment.mjs';
import { provideComparisons, provideEditor } from './test/needs.mjs';
import { strayErrorsFile } from './test/stray-errors.mjs';
import { runsInSuite, suiteOfUnitFile, suiteOfWalk, unitFiles, walkFiles } from './test/suites.mjs';

const [asked = 'quick', ...filters] = process.argv.slice(2);
const only = ['quick', 'long', 'all'].includes(asked) ? undefined : asked;
process.env.TEST_SUITE = asked === 'quick' || asked === 'long' ? asked : '';
// The bundler and the compiler are written in Go, and are faster when they collect garbage less often.
process.env.GOGC ??= '400';

/** Converts the exit code of a step without tests, such as a build, to one passed or failed test. */
const asTest = ({ code }) => (code === 0 ? { passed: 1, failed: 0 } : { passed: 0, failed: 1 });

/** The result of a part that this machine can't run. `skipped` has a reason for each skipped test. */
function lacking(reason) {
  console.log(reason);
  return process.env.CI ? { passed: 0, failed: 1 } : { passed: 0, failed: 0, skipped: [reason] };
}

/** Returns the counts that a program printed at its end. A nonzero exit code counts as at least one failure. */
function asCounted({ code, output }) {
  const found = counts(output) ?? { passed: 0, failed: 0 };
  if (code !== 0 && found.failed === 0) found.failed = 1; // The program broke off.
  const failures = [...output.matchAll(/^ *FAILED (.*)/gm)].map(([, title]) => title);
  return { ...found, failures, flaky: output.match(/^flaky: .*/gm) ?? [] };
}

const counted = async (args) => asCounted(await node(args, { capture: true }));

/** Runs a program that may run beside others, and prints its output only when it ends. */
async function countedBeside(args) {
  if (only) return counted(args);
  const ended = await node(args, { quiet: true });
  console.log(`\n== ${args.join(' ')}\n${ended.output}`);
  return asCounted(ended);
}
const build = async () => asTest(await node(['build.mjs', '--quiet']));

/** An error outside any test depends on when a process ends, so its file gets a second try. A second error counts. */
async function unit() {
  const first = await runVitest(filters);
  const { strays = [], failures = [] } = first;
  if (strays.length === 0 || failures.length > strays.length) return first;

  const named = strays.map(({ file }) => file);
  const second = await runVitest(named.every(Boolean) ? named : filters);
  if (second.failed > 0) return first;
  return {
    ...first,
    failed: 0,
    flaky: failures.map((failure) => `flaky: the second try had no such error: ${failure}`),
  };
}

async function runVitest(chosen) {
  const report = path.join(root, 'out/unit.json');
  fs.rmSync(report, { force: true });
  const reporters = ['minimal', 'json', './scripts/test/stray-errors.mjs'].map((name) => `--reporter=${name}`);
  const options = [...reporters, `--outputFile.json=${report}`];
  const { code } = await node(['node_modules/vitest/vitest.mjs', 'run', ...options, ...chosen], { isPatient: true });
  if (!fs.existsSync(report)) return { passed: 0, failed: 1 };
  const { numPassedTests, numFailedTests, testResults } = JSON.parse(fs.readFileSync(report, 'utf8'));
  // A file that fails to load has no failed test, so it counts as one failure.
  const broken = testResults.filter(
    ({ status, assertionResults }) => status === 'failed' && !assertionResults.some((test) => test.status === 'failed'),
  );
  const failed = numFailedTests + broken.length;
  // The title of a test or of its suite gives the reason, as in "(needs dig)".
  const skipped = testResults.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter(({ status }) => status !== 'passed' && status !== 'failed')
      .map(({ fullName }) => /\((needs .*?)\)/.exec(fullName)?.[1] ?? `see ${path.relative(root, name)}`),
  );
  const failures = testResults
    .filter(({ status }) => status === 'failed')
    .map(({ name, message, assertionResults }) => {
      const test = assertionResults.find(({ status }) => status === 'failed');
      const cause = test ? `${test.title}: ${test.failureMessages[0]}` : message;
      return `${path.relative(root, name)}: ${cause.split('\n')[0]}`;
    });
  const strays = JSON.parse(fs.readFileSync(strayErrorsFile, 'utf8'));
  if (code !== 0 && failures.length + strays.length === 0) strays.push({ text: `Vitest ended with ${code}` });
  failures.push(...strays.map(({ file = 'no file', text }) => `${file}, outside a test: ${text}`));
  return { failures, strays, passed: numPassedTests, failed: code !== 0 && failed === 0 ? 1 : failed, skipped };
}

async function install() {
  if (spawnSync('git', ['--version']).status === 0) return countedBeside(['test/install.mjs']);
  return lacking('The part "install" needs git.');
}

/** Each of these programs uses one processor, so two run at a time. */
async function conformance() {
  const total = { passed: 0, failed: 0 };
  const waiting = conformanceFiles().filter(
    (file) => filters.length === 0 || filters.some((one) => file.includes(one)),
  );

  async function lane() {
    for (let file = waiting.shift(); file; file = waiting.shift()) {
      const { passed, failed } = await countedBeside([file]);
      if (passed + failed === 0) console.log(`${file} ran no test`);
      total.passed += passed;
      total.failed += passed + failed === 0 ? 1 : failed;
    }
  }
  await Promise.all([lane(), lane()]);
  return total;
}

/** Lists the programs in test/conformance that end in `N passed, N failed`. They share the files `lib*.mjs`. */
const conformanceFiles = () => files('test/conformance', (file) => /^test\/conformance\/(?!lib)[^/]+\.mjs$/.test(file));

// The parts, in the order in which they run. `needs` names the parts to run first when this one runs alone. `machine`
// means that it needs Chromium and the extension host. With `beside`, the next parts start without waiting for it.
// `suite` is the only suite that has the part.
const parts = {
  // Lint takes the processor time in which other parts wait.
  lint: { run: () => countedBeside(['scripts/test/lint.mjs', '--in-background']), beside: true, suite: 'quick' },
  build: { run: build, suite: 'long' },
  licences: { run: () => counted(['test/licences.mjs']), needs: ['build'], suite: 'long' },
  // Packaging replaces the development build, so the later parts of a whole run load the code that users get.
  package: { run: async () => asTest(await node(['scripts/release/package.mjs'])) },
  conformance: { run: conformance, needs: ['build'], beside: true, suite: 'long' },
  // Installs the program as users do, from a package and from a git address.
  install: { run: install, beside: true, suite: 'long' },
  // The long suite's walks would leave these tests too little processor time.
  unit: { run: unit, beside: asked === 'quick' },
  // Replays recordings of real engines, if SWARMSCOPE_ORACLE names their folder. The default ones depend least on the
  // machine's speed.
  replay: {
    async run() {
      const args = ['scripts/replay.mjs', ...(filters.length > 0 ? filters : ['01', '30', '42'])];
      const result = await countedBeside(args);
      // The recorded client waits in real time, so a slow machine may cause one failure. A second one counts.
      if (result.failed === 0) return result;
      const second = await countedBeside(args);
      return second.failed > 0 ? second : { ...second, flaky: ['flaky: the replay passed on its second try'] };
    },
    beside: true,
    exists: () => Boolean(process.env.SWARMSCOPE_ORACLE),
    suite: 'long',
  },
  host: {
    run: () => countedBeside(['test/runTest.mjs', ...filters]),
    suite: 'quick',
    needs: ['build'],
    machine: true,
    beside: true,
  },
  ui: { run: () => counted(['test/ui/run.mjs', ...filters]), needs: ['package'], machine: true },
};
if (only && !parts[only]) {
  console.error(`There is no part ${only}; there are ${Object.keys(parts).join(', ')}.`);
  process.exit(2);
}

const isInSuite = (name) => !parts[name].suite || runsInSuite(parts[name].suite);
const chosen = only ? [...(parts[only].needs ?? []), only] : Object.keys(parts).filter(isInSuite);
if (!only || process.env.CI) process.env.UI_SHOTS ??= '0';
// Lint needs none of the downloads, so it runs beside them.
const linted = chosen.includes('lint') ? runPart('lint') : undefined;
await provideComparisons();
const editor = chosen.some((name) => parts[name].machine) ? provideEditor() : undefined;

async function runPart(name) {
  const { run, exists, machine } = parts[name];
  if (exists && !exists()) {
    console.log(`\n== ${name}: nothing to run`);
    return [];
  }
  console.log(`\n== ${name}`);
  const began = Date.now();
  const missing = machine && (await editor);
  let result;
  if (missing) {
    result = lacking(missing);
  } else {
    result = await run().catch((error) => {
      console.error(error);
      return { passed: 0, failed: 1 };
    });
  }
  if (result.passed + result.failed + (result.skipped?.length ?? 0) === 0) {
    console.log(`${name} ran no test`);
    result.failed = 1;
  }
  return [{ name, ...result, seconds: (Date.now() - began) / 1000 }];
}

const running = [];
for (const name of chosen) {
  const part = name === 'lint' ? linted : runPart(name);
  running.push(part);
  if (!parts[name].beside) await part;
}
const results = (await Promise.all(running)).flat();

console.log('');
for (const { name, passed, failed, skipped = [], seconds } of results) {
  const counts = `${String(passed).padStart(5)} passed ${String(failed).padStart(4)} failed ${String(skipped.length).padStart(4)} skipped`;
  console.log(`${name.padEnd(12)} ${counts} ${`${seconds.toFixed(0)} s`.padStart(6)}`);
}
const reasons = results.flatMap(({ skipped = [] }) => skipped);
for (const reason of new Set(reasons))
  console.log(`${reasons.filter((one) => one === reason).length} skipped: ${reason}`);
for (const line of results.flatMap(({ flaky = [] }) => flaky)) console.log(line);
for (const { name, failures = [] } of results.filter(({ failed }) => failed > 0))
  console.log(`failed: ${name}: ${[...new Set(failures)].join('; ') || 'see above'}`);
if (asked === 'quick') {
  const longFiles = unitFiles().filter((file) => suiteOfUnitFile(file) === 'long').length;
  const longWalks = walkFiles().filter((file) => suiteOfWalk(file) === 'long').length;
  const longParts = Object.keys(parts).filter((name) => parts[name].suite === 'long' && name !== 'build');
  console.log(
    `npm run test:long has ${longFiles} more test files, ${longWalks} more walks, and ${longParts.join(', ')}.`,
  );
}
const sum = (key) => results.reduce((total, result) => total + (result[key] ?? 0), 0);
console.log(`${sum('passed')} passed, ${sum('failed')} failed, ${reasons.length} skipped`);
process.exit(sum('failed') > 0 || sum('passed') === 0 ? 1 : 0);
