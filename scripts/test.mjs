// Runs the tests, part after part, and ends in one line `N passed, N failed, N skipped`.
//   node scripts/test.mjs                      all parts, without the long tests
//   node scripts/test.mjs all                  the same with them; LONG_TESTS=1 adds them to one part
//   node scripts/test.mjs PART [FILTER...]     one part, with what it needs; the filter goes to its runner
// A part that fails does not keep the next ones from running. A part that has test files but runs none of their tests
// has failed; a part that has no test file is left out, with a word about it. A part that this machine cannot run is
// skipped; in CI it has failed.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { condaNode } from './conda-node.mjs';
import { counts, files, node, root, run, runsLongTests } from './lib.mjs';
import '../test/state-folder.mjs';
import { provideComparisons, provideEditor } from './needs.mjs';

const filters = process.argv.slice(3);
if (process.argv[2] === 'all') process.env.LONG_TESTS = '1';
const only = process.argv[2] === 'all' ? undefined : process.argv[2];
// The bundler and the compiler are written in Go, and are faster when they collect garbage less often.
process.env.GOGC ??= '400';

/** One result for a step that has no tests of its own, such as a build. */
const asTest = ({ code }) => (code === 0 ? { passed: 1, failed: 0 } : { passed: 0, failed: 1 });

/** The result of a part that this machine can't run. `skipped` has a reason for each skipped test. */
function lacking(reason) {
  console.log(reason);
  return process.env.CI ? { passed: 0, failed: 1 } : { passed: 0, failed: 0, skipped: [reason] };
}

/** The counts that a program printed at its end, which must agree with its exit code. */
function asCounted({ code, output }) {
  const found = counts(output) ?? { passed: 0, failed: 0 };
  if (code !== 0 && found.failed === 0) found.failed = 1; // broke off
  return { ...found, flaky: output.match(/^flaky: .*/gm) ?? [] };
}

const counted = async (args) => asCounted(await node(args, { capture: true }));

/** The same for a program that may run beside others: then it prints at its end. */
async function countedBeside(args) {
  if (only) return counted(args);
  const ended = await node(args, { quiet: true });
  console.log(`\n== ${args.join(' ')}\n${ended.output}`);
  return asCounted(ended);
}
const build = async () => asTest(await node(['build.mjs']));

async function unit(program = process.execPath, chosen = filters) {
  const report = path.join(root, 'out/unit.json');
  fs.rmSync(report, { force: true });
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
  const { code } = await run(program, ['node_modules/vitest/vitest.mjs', 'run', ...reporters, ...chosen]);
  if (!fs.existsSync(report)) return { passed: 0, failed: 1 };
  const { numPassedTests, numFailedTests, testResults } = JSON.parse(fs.readFileSync(report, 'utf8'));
  // A file that could not even be loaded has failed without a test in it that did.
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
  return { passed: numPassedTests, failed: code !== 0 && failed === 0 ? 1 : failed, skipped };
}

/** The tests of sockets on the newest Node, whose HTTP server differs from that of the oldest. */
async function newest() {
  const program = process.env.NEWEST_NODE ?? (await condaNode(26));
  const sockets = [
    'listeners/http-',
    'listeners/dns-',
    'listeners/udp',
    'listeners/buildkit',
    'node/real-engine',
    'node/http-',
  ];
  if (program) return unit(program, filters.length > 0 ? filters : sockets);
  return lacking('The part "newest" needs micromamba to install Node 26, or the path of that program in NEWEST_NODE.');
}

async function install() {
  if (spawnSync('git', ['--version']).status === 0) return countedBeside(['test/install.mjs']);
  return lacking('The part "install" needs git.');
}

async function conformance() {
  const total = { passed: 0, failed: 0 };
  for (const file of conformanceFiles()) {
    if (filters.length > 0 && !filters.some((filter) => file.includes(filter))) continue;
    console.log(`\n${file}`);
    const result = await counted([file]);
    if (result.passed + result.failed === 0) {
      console.log(`${file} ran no test`);
      result.failed = 1;
    }
    total.passed += result.passed;
    total.failed += result.failed;
  }
  return total;
}

/** Programs in test/conformance that end in `N passed, N failed`; `lib*.mjs` is what they share. */
const conformanceFiles = () => files('test/conformance', (file) => /^test\/conformance\/(?!lib)[^/]+\.mjs$/.test(file));
const hasExtension = () => fs.existsSync(path.join(root, 'src/extension/extension.ts'));
const hasHostTests = () => hasExtension() && files('test/host', (file) => file.endsWith('.test.ts')).length > 0;
const hasWalks = () => hasExtension() && files('test/ui', (file) => file.endsWith('.walk.mjs')).length > 0;

// In the order in which they run. `needs`: parts to run first when this one is asked for alone. `machine`: needs
// Chromium and the extension host. `beside`: it leaves a processor free, so the parts after it run beside it.
const parts = {
  lint: { run: () => counted(['scripts/lint.mjs']) },
  build: { run: build },
  conformance: { run: conformance, exists: () => conformanceFiles().length > 0, needs: ['build'] },
  // It replaces that build, so the hosts of a whole run load what users get.
  package: { run: async () => asTest(await node(['scripts/package.mjs'])), exists: hasExtension },
  // The program as users install it, by a package and by a git address. It takes the time in which unit tests wait.
  install: { run: install, beside: true },
  unit: { run: unit, exists: () => files('src', (file) => file.endsWith('.test.ts')).length > 0 },
  // Recordings of real engines, where a folder of them is named: those whose outcome hangs least on the machine's speed.
  replay: {
    async run() {
      const args = ['scripts/replay.mjs', ...(filters.length > 0 ? filters : ['01', '30', '42'])];
      const result = await countedBeside(args);
      // The recorded client waits by the wall: once may be the machine's fault, twice is ours.
      if (result.failed === 0) return result;
      const second = await countedBeside(args);
      return second.failed > 0 ? second : { ...second, flaky: ['flaky: the replay passed on its second try'] };
    },
    beside: true,
    exists: () => Boolean(process.env.SWARMSCOPE_ORACLE),
  },
  oldest: {
    run: () => countedBeside(['test/runTest.mjs', '--oldest']),
    exists: () => hasHostTests() && (only === 'oldest' || runsLongTests()),
    needs: ['build'],
    machine: true,
    beside: true,
  },
  host: {
    run: () => countedBeside(['test/runTest.mjs', ...filters]),
    exists: hasHostTests,
    needs: ['build'],
    machine: true,
    beside: true,
  },
  newest: { run: newest },
  ui: { run: () => counted(['test/ui/run.mjs', ...filters]), exists: hasWalks, needs: ['package'], machine: true },
};
if (only && !parts[only]) {
  console.error(`There is no part ${only}; there are ${Object.keys(parts).join(', ')}.`);
  process.exit(2);
}

const chosen = only ? [...(parts[only].needs ?? []), only] : Object.keys(parts);
if (!only || process.env.CI) process.env.UI_SHOTS ??= '0';
// Lint needs none of the downloads, so it runs beside them.
const linted = chosen.includes('lint') ? runPart('lint') : undefined;
await provideComparisons();
const editor = chosen.some((name) => parts[name].machine && parts[name].exists()) ? provideEditor() : undefined;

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
const sum = (key) => results.reduce((total, result) => total + (result[key] ?? 0), 0);
console.log(`${sum('passed')} passed, ${sum('failed')} failed, ${reasons.length} skipped`);
process.exit(sum('failed') > 0 || sum('passed') === 0 ? 1 : 0);
