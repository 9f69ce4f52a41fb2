// Runs the UI tests, which are called walks: every *.walk.mjs below test/ui.
//   node test/ui/run.mjs [--shard I/N] [PATH...]
// A walk exports `options` (see Workbench.open) and a default function that gets the workbench and `step`:
//   export default async function walk(workbench, step) { await step('opens the trees', async () => {...}); }
// A walk that doesn't use the workbench exports another driver class as `Place`.
//
// Starting a workbench takes longer than many walks do. A walk can therefore name another walk in `follows`, to reuse
// that walk's window with a new swarm. If the named walk isn't selected, its own predecessor is used. If there is no
// predecessor, or it failed, the walk gets its own server and browser.
//
// Each step counts as a test. When a step fails, a screenshot and the logs are kept in out/shots/<walk>/, and the rest
// of the walk is skipped, because steps build on each other.
//
// Two walks run in parallel, because they mostly wait; UI_LANES sets that number. A walk prints its output when it ends.
// A walk that fails in parallel is retried alone, because a slow machine sometimes loses a key press or a message. If
// the retry passes, the walk counts as passed, and is reported in a line that starts with `flaky:`.
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { provideFreshPackage } from '../../scripts/test/fresh-package.mjs';
import { readChoice, testFiles } from '../../scripts/test/suites.mjs';
import { exitOnSignals, installHost, repo } from '../host/host.mjs';
import { runWalk } from './run-walk.mjs';

const choice = readChoice(process.argv.slice(2));
const lanes = Number(process.env.UI_LANES ?? 2);

exitOnSignals();
if (!(await provideFreshPackage())) process.exit(1);
await installHost();
const found = await Promise.all(
  testFiles.walks.map(async (relative) => {
    const file = path.join(repo, relative);
    const name = path.basename(file, '.walk.mjs');
    return { ...(await import(pathToFileURL(file))), name, relative, size: fs.statSync(file).size };
  }),
);
const walks = found.filter(({ relative }) => choice.includes(relative));
/** Returns the selected walk whose window the given walk reuses. */
function predecessorOf({ follows }) {
  const named = found.find(({ name }) => name === follows);
  return !named || walks.includes(named) ? named : predecessorOf(named);
}
/** Returns a walk and all walks that reuse its window, in order. */
const routeOf = (walk) => [walk, ...walks.filter((next) => predecessorOf(next) === walk).flatMap(routeOf)];
const sizeOf = (route) => route.reduce((total, { size }) => total + size, 0);
// Starts the largest walks first, as they take longest. Otherwise one lane would be idle while another finishes a long
// walk.
const routes = walks
  .filter((walk) => !predecessorOf(walk))
  .map(routeOf)
  .sort((a, b) => sizeOf(b) - sizeOf(a));
if (routes.flat().length < walks.length) throw new Error('Some walks follow each other in a circle.');
const waiting = routes.filter(choice.isInShard);
const results = [];
const again = [];
const lane = async () => {
  for (let route = waiting.shift(); route; route = waiting.shift()) {
    let given;
    for (const walk of route) {
      const result = await runWalk(walk, { given, keeps: walk !== route.at(-1) });
      given = result.workbench;
      if (result.failed > 0 && lanes > 1) again.push({ walk, failedStep: result.failedStep });
      else results.push(result);
    }
  }
};
await Promise.all(Array.from({ length: lanes }, lane));
const flaky = [];
for (const { walk, failedStep } of again) {
  console.log(`\nonce more, alone: ${walk.name}`);
  // The retry has another name, so that it doesn't overwrite the screenshots and logs of the failure.
  const result = await runWalk({ ...walk, name: `${walk.name}-again` });
  results.push(result);
  if (result.failed === 0)
    flaky.push(
      `flaky: the walk ${walk.name} passed on its second try; the first failed at: ${failedStep ?? 'its start'}`,
    );
}
const sum = (key) => results.reduce((total, result) => total + result[key], 0);
console.log(['', ...flaky, `${sum('passed')} passed, ${sum('failed')} failed`].join('\n'));
process.exit(sum('failed') > 0 || sum('passed') === 0 ? 1 : 0);
