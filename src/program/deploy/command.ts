// `swarmscope deploy`: reads once, plans, asks, saves what runs, sends what it planned, waits, and can roll back.
import os from 'node:os';
import { messageOf } from '../../api/errors';
import { english } from '../../formats/message';
import { defaultGate } from '../../problems/gate';
import { revertedChange } from '../../rules/updates/reverted-change';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import type { History } from '../../trials/deploy/history';
import { describeUnfinished, servicesOfStack } from '../../trials/deploy/send';
import { SharedReading } from '../../trials/doctor/shared-reading';
import { idleAcceptances } from '../../trials/judge/acceptance';
import type { DeploymentInputs } from '../../trials/run/prepared/deployment';
import { prepareDeployment } from '../../trials/run/prepared/deployment';
import { parseDurationOption, stackArguments } from '../arguments';
import { askSite, parseSiteUrl } from '../doctor-sites';
import { readIgnoredCodes } from '../explain/codes';
import { readGate } from '../gate';
import { openForTrial } from '../open';
import { printHelp } from '../options/help';
import { readCommandLine } from '../options/read';
import { withWritableSwarm } from '../real-swarm';
import { isUsageError, printError, UsageError } from '../usage';
import { getConsent } from './consent';
import { planDeployments } from './plan';
import { rollBack } from './rollback';
import type { Run, Values } from './run';
import { canAsk, openHistory, rollbackCommand, swarmName, tell } from './run';
import { clearProgress, deployWithOutput, exitStatuses } from './send';

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export async function deploy(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('deploy', args);
  if (values.help) return printHelp('deploy');

  const settings = readSettings(values);
  useShellLibrary();
  try {
    return await withWritableSwarm(values, (client) =>
      runUntilSignal({ ...settings, client, judgements: [], afterInterruption: 'Nothing was sent.' }, positionals),
    );
  } catch (error) {
    if (isUsageError(error)) throw error;
    printError(messageOf(error));
    return 2;
  }
}

/** Throws UsageError. */
function readSettings(values: Values) {
  if ((values.context ?? values.host) === undefined)
    throw new UsageError('deploy writes only to a swarm that you name: add --context NAME or --host ADDRESS');

  const limits = {
    timeout: parseDurationOption(values.timeout, '--timeout') ?? 10 * 60_000,
    minUptime: parseDurationOption(values['min-uptime'], '--min-uptime'),
    gracePeriod: parseDurationOption(values['grace-period'], '--grace-period'),
  };
  const urls = [...new Set(values.url)].map(parseSiteUrl);
  return { values, limits, urls, gate: readGate(values), ignored: readIgnoredCodes(values.ignore) };
}

/** The saved state is whole at every moment, so a signal needs no cleaning up. */
async function runUntilSignal(run: Run, paths: readonly string[]): Promise<number> {
  const stop = (signal: (typeof signals)[number]) => {
    clearProgress();
    printError(`interrupted. ${run.afterInterruption}`);
    process.exit(128 + os.constants.signals[signal]);
  };

  for (const signal of signals) process.on(signal, stop);
  try {
    const status = await (run.values.rollback ? rollBackLatest(run, paths) : deployAll(run, paths));
    // A hotfix is only a note, which no gate stops.
    const accepted = run.gate.accept.filter((value) => value.split(':')[0] !== revertedChange.code);
    for (const value of status === 0 ? idleAcceptances(run.judgements, accepted) : [])
      printError(`--accept ${value} matches no problem`);
    return status;
  } finally {
    for (const signal of signals) process.off(signal, stop);
  }
}

async function deployAll(run: Run, paths: readonly string[]): Promise<number> {
  const { values, gate } = run;
  const { plans, services, deployments } = await planDeployments(run, paths);
  const stacks = deployments.map(({ stack }) => stack);
  run.judgements.push(...plans.flatMap(({ judgements }) => judgements));
  for (const stack of stacks) await tellUnfinished(run, await openHistory(run, stack));

  const question = `Deploy ${stacks.join(', ')} to ${swarmName(run)}?`;
  if (!(await getConsent(run, { plans, services, gate, question, isAgreed: values.yes === true }))) {
    tell('Nothing was sent.');
    return 1;
  }

  // A site that is down may need all of the stacks, so only the last wait asks for it.
  const upBefore = stacks.length > 1 ? await findWorkingSites(run.urls) : [];
  const reading = stacks.length > 1 ? new SharedReading(performance) : undefined;
  for (const [index, deployment] of deployments.entries()) {
    const rest = stacks.slice(index + 1);
    const status = await deployOne(run, deployment, rest.length > 0 ? upBefore : run.urls, reading).catch((error) => {
      printError(messageOf(error));
      return 1;
    });
    if (status === 0) continue;

    if (index > 0) tell(`These stacks were deployed before, and stay: ${stacks.slice(0, index).join(', ')}.`);
    if (rest.length > 0) tell(`These stacks were not deployed: ${rest.join(', ')}.`);
    return status;
  }
  return 0;
}

async function findWorkingSites(urls: readonly URL[]): Promise<URL[]> {
  const answers = await Promise.all(urls.map((url) => askSite(url)));
  return urls.filter((_, index) => Number(answers[index]) < 400);
}

/** A stack is prepared only now, because it may need the networks of an earlier one. It rests on the plan's specs. */
async function deployOne(
  run: Run,
  inputs: DeploymentInputs,
  urls: readonly URL[],
  reading?: SharedReading,
): Promise<number> {
  const { client, values } = run;
  const { stack } = inputs;
  const history = await openHistory(run, stack);
  const change = await prepareDeployment(client, inputs);

  const { applied, saved, outcome } = await deployWithOutput(run, { history, change, urls, reading });
  const status = exitStatuses[outcome];
  if (status === 0) return 0;
  if (!saved) {
    tell(`The deployment has changed nothing in ${stack}, so there is nothing to take back.`);
    return status;
  }

  // A conflict means that another client is changing the stack. An unchecked result doesn't count as a failure either.
  const hasFailed = status === 1 && applied.conflicts.length === 0;
  const isAgreed = hasFailed && values['failure-action'] === 'rollback';
  const advice = [`To take the deployment of ${stack} back, run:`, `  ${rollbackCommand(run, stack)}`];
  if (!isAgreed && !canAsk(run)) {
    tell(...advice);
    return status;
  }

  // The values of --accept apply only to the deployment, so the rollback gets the default gate.
  await rollBack(run, { history, state: saved, gate: defaultGate, isAgreed, urls }).catch((error) => {
    printError(messageOf(error));
    tell(...advice);
  });
  return status;
}

async function tellUnfinished({ client }: Run, history: History): Promise<void> {
  const { stack } = history;
  const state = await history.latest();
  const message = state && describeUnfinished(stack, state, await servicesOfStack(client, stack));
  if (message) tell(english(message));
}

async function rollBackLatest(run: Run, paths: readonly string[]): Promise<number> {
  const { values, gate, urls } = run;
  const stacks = await findStackNames(values, paths);

  const saved = [];
  for (const stack of new Set(stacks)) {
    const history = await openHistory(run, stack);
    const state = await history.latest();
    if (state) saved.push({ history, state });
  }

  const [only, another] = saved;
  if (another)
    throw new UsageError(`choose the stack with --stack: ${saved.map(({ history }) => history.stack).join(', ')}`);
  if (!only)
    throw new Error(
      `this machine has no saved state of ${stacks.join(' or ')} on ${swarmName(run)}. Check the name with --stack, or deploy the earlier files`,
    );

  await tellUnfinished(run, only.history);
  return rollBack(run, { ...only, gate, urls, isAgreed: values.yes === true });
}

/** With its name, a stack needs no files, which may be broken or gone. */
async function findStackNames(values: Values, paths: readonly string[]): Promise<string[]> {
  const { stack } = stackArguments(values, paths);
  if (stack !== undefined) return [stack];

  const opened = await openForTrial(values, paths).catch(() => undefined);
  const names = opened?.stacks.flatMap(({ name }) => name ?? []) ?? [];
  if (names.length === 0) throw new UsageError('name the stack to roll back with --stack NAME');
  return names;
}
