// Runs the chosen unit tests in Vitest, and prints the lines that scripts/test.mjs reads. It takes the same arguments.
import path from 'node:path';
import { createVitest } from 'vitest/node';
import { root } from '../lib.mjs';
import { readChoice, testFiles } from './suites.mjs';

const toProjectPath = (file) => path.relative(root, file).replaceAll(path.sep, '/');
const firstLine = (error) => String(error?.message).split('\n')[0];

async function runFiles(chosen) {
  const vitest = await createVitest({ root, watch: false, reporters: ['minimal'] });
  try {
    await vitest.standalone();
    const all = await vitest.globTestSpecifications();
    const specifications = all.filter(({ moduleId }) => chosen.includes(toProjectPath(moduleId)));
    if (specifications.length !== chosen.length) throw new Error('vitest.config.mjs must give each file one project.');
    return await vitest.runTestSpecifications(specifications);
  } finally {
    await vitest.close();
  }
}

/** A file that fails to load, or whose hook fails, has no failed test. It counts as one failure. */
function listFailures(module) {
  const file = toProjectPath(module.moduleId);
  const failed = [...module.children.allTests('failed')];
  if (failed.length === 0 && !module.ok()) return [`${file}: ${module.errors().map(firstLine).join('; ')}`];
  return failed.map((test) => `${file}: ${test.name}: ${firstLine(test.result().errors[0])}`);
}

/** An error outside any test depends on when a process ends, so its file gets a second try. */
async function passesAgain(strays) {
  if (strays.some((error) => !error.VITEST_TEST_PATH)) return false;

  const again = await runFiles([...new Set(strays.map((error) => toProjectPath(error.VITEST_TEST_PATH)))]);
  return again.unhandledErrors.length === 0 && again.testModules.every((module) => module.ok());
}

const choice = readChoice(process.argv.slice(2));
const chosen = testFiles.unit.filter(choice.includes).filter(choice.isInShard);
const { testModules, unhandledErrors } = await runFiles(chosen);

const failures = testModules.flatMap(listFailures);
const strays = unhandledErrors.map(
  (error) => `${error.VITEST_TEST_PATH ?? 'no file'}, outside a test: ${firstLine(error)}`,
);
if (strays.length > 0 && (await passesAgain(unhandledErrors)))
  for (const stray of strays) console.log(`flaky: the second try had no such error: ${stray}`);
else failures.push(...strays);

const testsIn = (state) => testModules.flatMap((module) => [...module.children.allTests(state)]);
// The title of a test or of its suite gives the reason, as in "(needs dig)".
for (const { fullName, module } of testsIn('skipped'))
  console.log(`SKIPPED ${/\((needs .*?)\)/.exec(fullName)?.[1] ?? `see ${toProjectPath(module.moduleId)}`}`);
for (const failure of failures) console.log(`FAILED ${failure}`);
console.log(`${testsIn('passed').length} passed, ${failures.length} failed`);
// Exits only when the pipe has taken all lines.
process.stdout.write('', () => process.exit(failures.length > 0 ? 1 : 0));
