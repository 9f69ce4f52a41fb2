// Runs the tests, and ends in one line `N passed, N failed, N skipped`.
//   node scripts/test.mjs [--suite quick|long|all] [--shard I/N] [PATH...]
// `npm test` runs the suite "quick", and `npm run test:all` runs all. "long" is all that `npm test` leaves out.
// Each part is a program that ends in `N passed, N failed`. One that fails doesn't keep the next ones from running, and
// one that runs no test has failed. A part that this machine can't run is skipped; in CI it has failed.
import '../test/own-environment.mjs';
import { sumBy } from 'es-toolkit/math';
import { counts, node } from './lib.mjs';
import { provideComparisons, provideEditor } from './test/needs.mjs';
import { readChoice, testFiles } from './test/suites.mjs';

const args = process.argv.slice(2);
const choice = readChoice(args);
const { unit, host, walks, programs, licences, replay } = Object.fromEntries(
  Object.entries(testFiles).map(([runner, all]) => {
    const chosen = all.filter(choice.includes);
    // Walks that share a window stay in one shard, so their runner divides them.
    return [runner, runner === 'walks' ? chosen : chosen.filter(choice.isInShard)];
  }),
);
const needsPackage = programs.length + walks.length > 0;
const needsBuild = host.length + licences.length > 0;

// The bundler and the compiler are written in Go, and are faster when they collect garbage less often.
process.env.GOGC ??= '400';
if (choice.paths.length === 0) process.env.UI_SHOTS ??= '0';

const results = [];
const linesAfter = (start, output) => output.match(new RegExp(`(?<=^ *${start} ).*`, 'gm')) ?? [];

/** Runs a program, and returns its result. Several run at once, so only a `capture` shows its output before it ends. */
async function runPart(name, words, options = { quiet: true, isPatient: true }) {
  const began = Date.now();
  const { code, output } = await node(words, options);
  if (options.quiet) console.log(`\n== ${name}\n${output}`);

  // A build has no counts, and is one test. Any other program without counts has broken off.
  const { passed, failed } = counts(output) ?? { passed: options.isBuild && code === 0 ? 1 : 0, failed: 0 };
  return {
    name,
    passed,
    failed: failed || Number(code !== 0 || passed + linesAfter('SKIPPED', output).length === 0),
    skipped: linesAfter('SKIPPED', output),
    failures: linesAfter('FAILED', output),
    flaky: linesAfter('flaky:', output),
    seconds: (Date.now() - began) / 1000,
  };
}

const record = async (...part) => results.push(await runPart(...part));
const build = (name, ...words) => record(name, words, { quiet: true, isBuild: true });

/** Each of these programs uses one processor, so two of these loops share them. */
async function runPrograms() {
  for (let file = programs.shift(); file; file = programs.shift()) await record(file, [file]);
}

/** The recorded client waits in real time, so a slow machine may cause one failure. A second one counts. */
async function runReplay() {
  // These recordings depend least on the machine's speed.
  const attempt = () => runPart('replay', [...replay, '01', '30', '42'], { quiet: true });
  const first = await attempt();
  const last = first.failed > 0 ? await attempt() : first;
  if (first.failed > 0 && last.failed === 0) last.flaky.push('the replay passed on its second try');
  results.push(last);
}

async function runInEditor(name, words, options) {
  const reason = await editor;
  if (!reason) return record(name, words, options);

  const outcome = process.env.CI ? { failed: 1, failures: [reason] } : { failed: 0, skipped: [reason] };
  return results.push({ name, passed: 0, seconds: 0, skipped: [], failures: [], flaky: [], ...outcome });
}

// Lint needs none of the downloads, so it runs beside them.
const linted = choice.suite !== 'long' && record('lint', ['scripts/test/lint.mjs', ...choice.paths]);
if (choice.suite !== 'quick') await provideComparisons();
const editor = host.length + walks.length > 0 && provideEditor({ withLogs: walks.length > 0 });

if (needsBuild) await build('build', 'build.mjs', '--quiet');
if (licences.length > 0) await record('licences', licences);
// Packaging replaces the development build, so the later parts load the code that users get.
if (needsPackage) await build('package', 'scripts/release/package.mjs');

await Promise.all([
  linted,
  unit.length > 0 && record('unit', ['scripts/test/unit.mjs', ...args], { capture: true, isPatient: true }),
  host.length > 0 && runInEditor('host', ['test/runTest.mjs'], { quiet: true }),
  runPrograms(),
  runPrograms(),
]);
await Promise.all([
  replay.length > 0 && runReplay(),
  walks.length > 0 && runInEditor('walks', ['test/ui/run.mjs', ...args], { capture: true }),
]);

const format = ({ passed, failed, skipped }) => `${passed} passed, ${failed} failed, ${skipped.length} skipped`;
const total = {
  passed: sumBy(results, ({ passed }) => passed),
  failed: sumBy(results, ({ failed }) => failed),
  skipped: results.flatMap(({ skipped }) => skipped),
};

for (const result of results)
  console.log(`${result.name.padEnd(40)} ${format(result)}, ${result.seconds.toFixed(0)} s`);
for (const [reason, { length }] of Map.groupBy(total.skipped, String)) console.log(`${length} skipped: ${reason}`);
for (const line of results.flatMap(({ flaky }) => flaky)) console.log(`flaky: ${line}`);
for (const { name, failures } of results.filter(({ failed }) => failed > 0))
  console.log(`failed: ${name}: ${[...new Set(failures)].join('; ') || 'see above'}`);

const named = readChoice([...args, '--suite=all']);
const leftOut = Object.values(testFiles)
  .flat()
  .filter((file) => named.includes(file) && !choice.includes(file));
if (choice.suite === 'quick' && leftOut.length > 0)
  console.log(`npm run test:all has ${leftOut.length} more of these test files.`);
console.log(format(total));
process.exitCode = total.failed > 0 || total.passed === 0 ? 1 : 0;
