// Counts the requests that visitors lose to bad and good releases of a typical site, before and after the offered edit.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { parse, stringify } from 'yaml';
import { makeSite, startEdge, startVisitors } from './lib/site.mjs';

const fault = (service, FAULT) => ({ [service]: { FAULT } });
const mistakes = {
  'web crashes at its start': fault('web', 'crash'),
  'web crashes after 20 s': fault('web', 'late-crash'),
  'web answers 500 on one page': fault('web', 'page'),
  'web listens on another port': fault('web', 'port'),
  'api calls localhost for its database': fault('api', 'localhost'),
  'api never becomes healthy': fault('api', 'unhealthy'),
  'web exceeds its memory limit': fault('web', 'memory'),
  'the migration fails, and api needs its column': { migrate: { FAULT: 'typo' }, api: { COLUMN: 'price' } },
};

/** Deploys a site, and returns the function that deploys it again with further variables for some services. */
async function openSite(swarm, stack, takesEdit) {
  const path = swarm.write(`${stack}.yml`, stringify(makeSite(stack)));
  const deploy = (...options) => swarm.swarmscope('deploy', '--stack', stack, path, '--show-values', ...options);
  const first = await deploy('--yes');
  assert.equal(first.status, 0, first.out + first.err);

  const visitors = startVisitors(swarm, `${stack}.test`);
  let file = parse(fs.readFileSync(path, 'utf8'));
  function write(variables) {
    const next = structuredClone(file);
    for (const [name, own] of Object.entries(variables)) Object.assign(next.services[name].environment, own);
    fs.writeFileSync(path, stringify(next));
  }

  if (takesEdit) {
    write({ web: { RELEASE: 'edit' }, api: { RELEASE: 'edit' } });
    const edited = await swarm.swarmscopeInTerminal(['e', 'y'], 'deploy', '--stack', stack, path);
    assert.equal(edited.status, 0, edited.out);
    file = parse(fs.readFileSync(path, 'utf8'));
    assert.deepEqual([file.services.web.stop_signal, file.services.api.stop_signal], ['SIGCONT', 'SIGCONT']);
  }
  await visitors.untilCalm(40);

  async function release(name, variables, ...options) {
    write(variables);
    const [before, start] = [visitors.countFailures(), performance.now()];
    const { status, out, err } = await deploy('--yes', '--failure-action', 'rollback', ...options);
    const seconds = Math.round((performance.now() - start) / 1_000);
    if (process.env.VERBOSE) console.log(out + err);

    await visitors.untilCalm().catch((error) => assert.fail(`${error.message}\n${out}${err}`));
    const lost = visitors.countFailures() - before;
    console.log(`    ${stack}: ${name}: status ${status} after ${seconds} s, ${lost} failed requests`);
    return { status, lost, text: out + err };
  }
  return { release, [Symbol.dispose]: visitors[Symbol.dispose] };
}

async function countLossOfMistakes(swarm, stack, takesEdit) {
  using site = await openSite(swarm, stack, takesEdit);
  let sum = 0;
  for (const [name, variables] of Object.entries(mistakes)) {
    const { status, lost, text } = await site.release(name, variables);
    assert.equal(status, 1, `${name}\n${text}`);
    if (lost > 0) assert.match(text, /^ *Visitors: \d+ requests? failed/m);
    sum += lost;
  }
  console.log(`    ${stack}: ${sum} failed requests in all`);
  return sum;
}

async function countLossOfGoodReleases(swarm) {
  using site = await openSite(swarm, 'good', true);
  let sum = 0;
  for (let number = 2; number <= 11; number++) {
    const own = { RELEASE: String(number) };
    const { status, lost, text } = await site.release(`release ${number}`, { web: own, api: own });
    assert.equal(status, 0, text);
    assert.equal(text.match(/has stayed up, and does as well/g)?.length, 2, text);
    sum += lost;
  }

  // Its time shows what the trials add.
  const last = { RELEASE: 'last' };
  await site.release('a release without a trial', { web: last, api: last }, '--trial=false');
  return sum;
}

export default async function test(swarm, step) {
  await startEdge(swarm);

  // The sites share only the proxy, and mostly wait, so they run side by side.
  const [plain, safe, good] = await Promise.allSettled([
    countLossOfMistakes(swarm, 'plain', false),
    countLossOfMistakes(swarm, 'safe', true),
    countLossOfGoodReleases(swarm),
  ]);
  const atMost = (limit, { value, reason }) => assert.ok(value <= limit, reason ?? `${value} requests failed`);

  await step('eight mistakes cost at most 200 requests', () => atMost(200, plain));
  await step('after the offered edit, they cost at most 25', () => atMost(25, safe));
  await step('ten good releases pass their trials, and cost none', () => atMost(0, good));
  await step('no trial is left', async () => assert.doesNotMatch(await swarm.docker('service', 'ls'), /-trial-/));
}
