// Carries out a run on a swarm of either kind, and records the facts after each step.
import { outsideCommand } from '../lib/engine.mjs';
import { tryRun } from '../lib/machine.mjs';
import { describeContainers, describeResult, describeSwarm, hasMovingTask } from './facts.mjs';
import { listNames, lookUp } from './lookups.mjs';
import { request } from './swarms.mjs';

const second = 1_000;
/** The seconds that gossip and heartbeats need after a fault. Gossip repairs its tables every 30 seconds. */
const faultTime = { stop: 20, start: 15, block: 25, heal: 35 };
/** The seconds without a change after which a swarm has settled. An update ends five seconds after its last task. */
const quietTime = { usual: 2, updating: 10, stuck: 25 };
const longestStep = 120;
/** A repetition waits this many seconds longer at a step that differed, in case the first look came too early. */
const extraTime = 10;

const faultLine = /^lab (?:(?:stop|start) swarm-[23]|block swarm-[123] 7946|heal)$/;
const commandLine = /^(?:@([123]) )?((?:echo '.*' \| )?docker .*)$/;

export const isStep = (line) => faultLine.test(line) || commandLine.test(line);

const get = async (socket, url) => JSON.parse(await request(socket, 'GET', `/v1.51${url}`));

async function readState({ sockets: [manager] }) {
  const urls = ['/services?status=true', '/tasks', '/networks', '/nodes'];
  const [services, tasks, networks, nodes] = await Promise.all(urls.map((url) => get(manager, url)));
  tasks.sort((a, b) => Date.parse(a.CreatedAt) - Date.parse(b.CreatedAt));
  return { services, tasks, networks, nodes };
}

async function readContainers({ sockets }, stopped) {
  const read = async (socket, at) => {
    const node = `swarm-${at + 1}`;
    const containers = stopped.has(node) ? [] : await get(socket, '/containers/json?all=1');
    return containers.map((container) => ({ ...container, node, socket }));
  };
  return (await Promise.all(sockets.map(read))).flat();
}

async function runCommand({ sockets, folder }, line) {
  const [, node = 1, command] = commandLine.exec(line);
  const docker = outsideCommand('usr/bin/docker').map((word) => `'${word.replaceAll("'", "'\\''")}'`);
  const env = { PATH: process.env.PATH, DOCKER_CONFIG: folder, DOCKER_HOST: `unix://${sockets[node - 1]}` };
  const script = `docker() { ${docker.join(' ')} "$@"; }; ${command}`;
  return describeResult(await tryRun(['sh', '-c', script], { env, cwd: folder, timeout: longestStep * second }));
}

async function injectFault(swarm, line, stopped) {
  const [, verb, ...args] = line.split(' ');
  await swarm.lab(verb, ...args);
  if (verb === 'stop') stopped.add(args[0]);
  if (verb === 'start') stopped.delete(args[0]);

  await swarm.wait(faultTime[verb] * second);
  return {};
}

const listOpenUpdates = ({ services }) =>
  services
    .filter(({ UpdateStatus }) => /^(?:updating|rollback_started)$/.test(UpdateStatus?.State))
    .map(({ ID, Version }) => `${ID} ${Version.Index}`);

/** Waits until the swarm is quiet. `stuckUpdates` were open before the step, and get no time of their own. */
async function settle(swarm, stopped, stuckUpdates) {
  const lags = ({ Description, Status }) => Status.State !== (stopped.has(Description.Hostname) ? 'down' : 'ready');
  let last;
  let quiet = 0;

  for (let waited = 0; waited < longestStep; waited++) {
    const state = await readState(swarm);
    const facts = JSON.stringify(Object.entries(describeSwarm(state)).sort());
    quiet = facts === last ? quiet + 1 : 0;
    last = facts;

    const isBusy = hasMovingTask(state) || state.nodes.some(lags);
    const isUpdating = listOpenUpdates(state).some((update) => !stuckUpdates.includes(update));
    if (quiet >= quietTime[isBusy ? 'stuck' : isUpdating ? 'updating' : 'usual']) return;
    await swarm.wait(second);
  }
}

/** Reads a settled swarm's facts. It adds the step's new names to `names`, and looks all of them up. */
async function observe(swarm, stopped, names, line) {
  const state = await readState(swarm);
  const containers = await readContainers(swarm, stopped);
  for (const name of listNames(line, state)) names.add(name);

  const { answers, askers } = await lookUp(state, containers, names);
  return { facts: { ...describeSwarm(state), ...describeContainers(containers), ...answers }, askers };
}

/**
 * Carries out the lines on a new swarm, and returns `{ facts, askers }` for each. `doubted` has the indexes of the
 * steps that get extra time.
 */
export async function record(swarm, lines, doubted = []) {
  const steps = [];
  const names = new Set();
  const stopped = new Set();

  try {
    for (const [index, line] of lines.entries()) {
      const changesNodes = faultLine.test(line) || line.startsWith('docker node');
      const stuckUpdates = changesNodes ? [] : listOpenUpdates(await readState(swarm));
      const result = faultLine.test(line) ? await injectFault(swarm, line, stopped) : await runCommand(swarm, line);
      if (doubted.includes(index)) await swarm.wait(extraTime * second);

      const look = async () => {
        await settle(swarm, stopped, stuckUpdates);
        return observe(swarm, stopped, names, line);
      };
      // A container may stop just before its lookups, as when an update with a delay goes on.
      const { facts, askers } = await look().catch(look);
      steps.push({ facts: { ...result, ...facts }, askers });
    }
    return steps;
  } finally {
    swarm.remove();
  }
}
