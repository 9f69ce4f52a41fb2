// Runs the walks through the workbench: every test/ui/*.walk.mjs.
//   node test/ui/run.mjs [PART OF A FILE NAME...]
// A walk exports `options` (see Workbench.open) and a default function that gets the workbench and `step`:
//   export default async function walk(workbench, step) { await step('opens the trees', async () => {...}); }
// scripts/test/suites.mjs names the walks of `npm test`.
// `Place` is what it goes through, where that isn't the workbench.
// A workbench takes longer to start than many walks take. So a walk may name another one in `follows`, and then gets the
// window of that one, with a new swarm. Where that one isn't chosen, it follows the one before that. Where none is left, or
// that one failed, it gets a server and a browser of its own.
// Each step counts as a test. When one fails, a picture and the logs are kept in out/shots/<walk>/, and the rest of the
// walk is left out, since steps build on each other.
// Two walks go side by side, since most of their time is waiting; UI_LANES changes that. What a walk prints comes at its end.
// A walk that fails beside another runs again alone, since a slow machine loses a key or a message now and then. If it passes
// then, it counts as passed, and a line that starts with `flaky:` names it.
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { runsInSuite, suiteOfWalk, walkNames } from '../../scripts/test/suites.mjs';
import { exitOnSignals, installHost, repo } from '../host/host.mjs';
import { runWalk } from './run-walk.mjs';

const chosen = process.argv.slice(2);
const lanes = Number(process.env.UI_LANES ?? 2);

exitOnSignals();
installHost();
const found = await Promise.all(
  walkNames().map(async (name) => {
    const file = path.join(repo, `test/ui/${name}.walk.mjs`);
    return { ...(await import(pathToFileURL(file))), name, size: fs.statSync(file).size };
  }),
);
const walks = found.filter(({ name }) =>
  chosen.length > 0 ? chosen.some((part) => `${name}.walk.mjs`.includes(part)) : runsInSuite(suiteOfWalk(name)),
);
/** Returns the chosen walk whose window this one gets. */
function predecessorOf({ follows }) {
  const named = found.find(({ name }) => name === follows);
  return !named || walks.includes(named) ? named : predecessorOf(named);
}
/** A walk with those that follow it. */
const routeOf = (walk) => [walk, ...walks.filter((next) => predecessorOf(next) === walk).flatMap(routeOf)];
const sizeOf = (route) => route.reduce((total, { size }) => total + size, 0);
// The longest files first: those take the most time, and no lane stands idle while the other one ends a long route.
const waiting = walks
  .filter((walk) => !predecessorOf(walk))
  .map(routeOf)
  .sort((a, b) => sizeOf(b) - sizeOf(a));
if (waiting.flat().length < walks.length) throw new Error('Some walks follow each other in a circle.');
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
  // Another name keeps the pictures and logs of the failure.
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
