// Plans and deploys configurations of real proxies, and compares each plan with real requests.
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../../ui/until.mjs';
import { tryRun } from '../lib/machine.mjs';
import { curlOutside } from '../lib/proxy-images.mjs';
import { login } from './edits.mjs';

/** Returns a result for each configuration. A node runs one proxy at a time, because they all publish port 80. */
export async function compareAll(swarm, configurations, report = () => {}) {
  const results = [];
  const compareOn = async ({ name }) => {
    for (const configuration of configurations.filter(({ node }) => node === name)) {
      const result = await compare(swarm, configuration);
      results.push(result);
      report(result);
    }
  };
  await Promise.all(swarm.nodes.map(compareOn));
  return results;
}

export const isDecided = ({ planned }) => planned.result !== 'undecided';
export const isWrong = (result) => isDecided(result) && result.planned.result !== result.real.result;

async function compare(swarm, configuration) {
  const { stack, files } = configuration;
  for (const [name, text] of Object.entries(files)) swarm.write(path.join(stack, name), text);
  const file = path.join(stack, 'stack.yml');

  // The images are on the nodes, and no registry knows them.
  const { out, err } = await swarm.swarmscope('plan', '--stack', stack, '--resolve-image=never', '--format=json', file);
  if (!out) throw new Error(`${stack} has no plan: ${err}`);

  try {
    await swarm.docker('stack', 'deploy', '--detach', '--resolve-image=never', '--compose-file', file, stack);
    return { ...configuration, planned: answerOf(JSON.parse(out)), real: await observe(swarm, configuration) };
  } finally {
    await swarm.tryDocker('stack', 'rm', '--detach=false', stack);
  }
}

/** A plan says "works" only if all its routes work fully. A partial result is no decision. */
export function answerOf({ stack, refusal, failures = [], connections }) {
  if (refusal) throw new Error(refusal);
  if (failures.length > 0) return { result: 'fails', why: failures[0].message };

  const own = connections.filter(({ service }) => service.startsWith(`${stack}_`));
  const because = ({ title, cause }) => `${title}: ${cause}`;
  const broken = own.find(({ result }) => result === 'fails');
  if (broken) return { result: 'fails', why: because(broken) };

  const routes = own.filter(({ kind }) => kind === 'route' || kind === 'upstream');
  if (routes.length === 0) return { result: 'undecided', why: 'The plan lists no route.' };

  const open = routes.find(({ result, isPartial }) => result !== 'works' || isPartial);
  return open ? { result: 'undecided', why: because(open) } : { result: 'works' };
}

/** A proxy gets this many rounds of requests, a second apart, to start and to find its servers. */
const rounds = 20;

/** A success must last this many rounds, because a health check takes a server out only after a while. */
const lastingRounds = 4;

async function observe(swarm, { stack, node, requests }) {
  for (const name of Object.keys(requests)) await swarm.replicas(`${stack}_${name}`, '1/1');
  if (!(await proxyStarts(swarm, `${stack}_proxy`))) return { result: 'fails', why: 'The proxy keeps exiting.' };

  let why;
  let successes = 0;
  for (let round = 0; round < rounds || successes > 0; round++) {
    why = await firstWrongAnswer(swarm, node, requests);
    successes = why ? 0 : successes + 1;
    if (successes === lastingRounds) return { result: 'works' };
    await sleep(1_000);
  }
  return { result: 'fails', why };
}

/** Exits from before this call don't count, because nginx and HAProxy exit until their servers have names. */
async function proxyStarts(swarm, service) {
  const tasksIn = async (state) => {
    const lines = await swarm.docker('service', 'ps', '--format', '{{.ID}} {{.CurrentState}}', service);
    return lines.split('\n').flatMap((line) => (state.test(line) ? line.split(' ')[0] : []));
  };
  const exited = / (?:Failed|Complete) /;
  const runningForSeconds = / Running \d+ seconds/;
  const early = new Set(await tasksIn(exited));

  const outcome = async () => {
    await sleep(1_000);
    if ((await tasksIn(runningForSeconds)).length > 0) return { starts: true };
    return (await tasksIn(exited)).filter((id) => !early.has(id)).length > 2 && { starts: false };
  };
  return (await until(outcome, `${service} to run or to keep exiting`, 180_000)).starts;
}

async function firstWrongAnswer(swarm, node, requests) {
  const options = [
    '--silent',
    '--show-error',
    '--insecure',
    '--location-trusted',
    '--max-redirs',
    '5',
    '--max-time',
    '2',
  ];
  const curl = [
    ...curlOutside(swarm),
    ...options,
    '--user',
    login.plain,
    '--connect-to',
    `::${swarm.node(node).address}:`,
  ];

  for (const [name, url] of Object.entries(requests)) {
    const { out, err } = await tryRun([...curl, '--write-out', ' %{http_code}', url]);
    if (out !== `I am ${name} 200`) return `${url}: ${(err || out).replace(/\s+/g, ' ').slice(-80)}`;
  }
  return undefined;
}

export function describeResult(result) {
  const { number, title, planned, real } = result;
  const line = `${number} ${isWrong(result) ? 'DIFFERS: ' : ''}plan ${planned.result}, real ${real.result}: ${title}`;
  const reasons = planned.result === real.result ? [] : [planned.why, real.why].filter(Boolean);
  return [line, ...reasons].join('\n    ');
}
