// `swarmscope deploy`: reads the command line, opens the swarm, and deploys or rolls back until a signal comes.
import os from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { deploy as deployStacks } from '../../deploy/deploy';
import type { Ownership } from '../../deploy/ownership';
import { rollBack } from '../../deploy/roll-back';
import { defaultTimeout, statusOf } from '../../deploy/run';
import { removeTrials } from '../../deploy/trial/trials';
import type { RollbackTarget } from '../../deploy/way-back';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import type { SwarmSettings } from '../../stack/project/types';
import type { ReleaseRecord } from '../../stack/releases/record';
import { idleAcceptances } from '../../trials/judge/acceptance';
import { parseDurationOption } from '../arguments';
import { parseSiteUrl } from '../doctor-sites';
import { describeError } from '../engine-error';
import { readIgnoredCodes } from '../explain/codes';
import { readGate } from '../gate';
import { printHelp } from '../options/help';
import { readCommandLine } from '../options/read';
import { withWritableSwarm } from '../real-swarm';
import { handleStopSignals } from '../signals';
import { catchFailure, printError, UsageError } from '../usage';
import { sumUp } from './endings';
import { printJson } from './json';
import { loadStacks, makeDeployRequest } from './plan';
import { readStatedRequest, readStatedStack, refuseEmptyArguments } from './request';
import type { Run, Values } from './run';
import { clearProgress, rollbackCommand, tell } from './run';
import { makeSurface } from './surface';

export async function deploy(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('deploy', args);
  if (values.help) return printHelp('deploy');

  useShellLibrary();
  return catchFailure(async () => {
    refuseEmptyArguments(values, positionals);
    const to = readTarget(values);
    if (to === undefined) return deployFiles(values, positionals);

    const { stack, settings } = await readStatedStack(values, positionals);
    // A rollback sends the logins if the releases have, so only the option itself overrides that.
    const own = { ...settings, 'with-registry-auth': settings['with-registry-auth'] || undefined };
    return withRun(values, own, async (run) => {
      const ending = await rollBack({ ...run.settings, stack, to }, makeSurface(run));
      if (ending.reason && !ending.target) tell(describeOtherTargets(to));

      const status = statusOf([ending]);
      printJson(run, [stack], [ending], status);
      return status;
    });
  }, describeError);
}

async function deployFiles(values: Values, positionals: readonly string[]): Promise<number> {
  const request = await readStatedRequest(values, positionals);
  const loaded = await loadStacks(request, values);
  let isEdited = false;

  const status = await withRun(values, request.settings, async (run) => {
    const own = await makeDeployRequest(run, loaded);
    const stacks = [...own.stacks.keys()];
    const endings = await deployStacks(own, makeSurface(run, stacks.length));
    isEdited = run.hasEditedFiles === true;
    if (isEdited) return 1;

    const result = sumUp(run, stacks, endings);
    printJson(run, stacks, endings, result);
    return result;
  });
  return isEdited ? deployFiles(values, positionals) : status;
}

const describeOtherTargets = (to: RollbackTarget): string =>
  to === 'automatic'
    ? 'To take it back anyway, add --to previous.'
    : 'To choose a release, run swarmscope history, and pass its number with --to.';

const releaseNumber = /^[1-9]\d{0,8}$/;

/** A script may run `--rollback` after a deployment that has sent nothing, so only a person can take back a good release with it. */
function readTarget({ rollback, to, yes }: Values): RollbackTarget | undefined {
  if (!rollback && to !== undefined) throw new UsageError('--to needs --rollback');
  if (!rollback) return undefined;
  if (to === undefined) return yes ? 'automatic' : 'previous';
  if (to === 'previous') return to;
  if (!releaseNumber.test(to)) throw new UsageError(`--to must be the number of a release, or previous, not '${to}'`);
  return { number: Number(to) };
}

type Notes = Pick<Run, 'judgements' | 'owned' | 'printed' | 'rollbackPlans'>;

function withRun(given: Values, { context, ...settings }: SwarmSettings, act: (run: Run) => Promise<number>) {
  const stated = Object.entries({ ...settings, context: given.host === undefined ? context : undefined });
  const values: Values = { ...Object.fromEntries(stated.filter(([, value]) => value !== undefined)), ...given };
  const gate = readGate(values);
  const own = {
    gate,
    consent: values.yes ? 'given' : 'ask',
    timeout: parseDurationOption(values.timeout, '--timeout') ?? defaultTimeout,
    minUptime: parseDurationOption(values['min-uptime'], '--min-uptime'),
    gracePeriod: parseDurationOption(values['grace-period'], '--grace-period'),
    urls: [...new Set(values.url)].map(parseSiteUrl),
    detaches: values.detach,
    trial: values.trial,
    withRegistryAuth: values['with-registry-auth'],
  } as const;
  const options = { values, gate, settings: own, ignored: readIgnoredCodes(values.ignore) };
  const notes: Notes = { judgements: [], owned: new Map(), printed: new Set(), rollbackPlans: new Map() };

  const stop = new AbortController();
  const place = { ...given, statedContexts: context === undefined ? [] : [context] };
  return withWritableSwarm(
    place,
    (client) => runUntilSignal({ ...options, ...notes, client, signal: stop.signal }, stop, act),
    'deploy',
  );
}

/** The milliseconds in which an interrupted run removes its trials, and tells other runs that it has stopped sending. */
const farewellTime = 2_000;

async function runUntilSignal(run: Run, stop: AbortController, act: (run: Run) => Promise<number>): Promise<number> {
  const interruption = Promise.withResolvers<NodeJS.Signals>();
  using _signals = handleStopSignals(interruption.resolve, 'once');

  const end = await Promise.race([act(run), interruption.promise]);
  if (typeof end === 'number') {
    for (const value of end === 0 ? idleAcceptances(run.judgements, run.gate.accept) : [])
      printError(`--accept ${value} matches no problem`);
    return end;
  }

  stop.abort();
  clearProgress();
  const owned = [...run.owned.values()];
  const open = owned.flatMap(({ record }) => (record ? describeOpen(run, record) : []));
  printError(`interrupted. ${open.join('\n') || 'No release is unfinished.'}`);

  const leave = (own: Ownership) => removeTrials(run.client, own.history.stack).finally(() => own.note({}));
  await Promise.race([Promise.allSettled(owned.map(leave)), sleep(farewellTime)]);
  return process.exit(128 + os.constants.signals[end]);
}

function describeOpen(run: Run, { stack, written, restores }: ReleaseRecord): string {
  const command = rollbackCommand(run, stack);
  if (written === 'partly')
    return restores === undefined
      ? `${stack} is partly deployed. Deploy it again, or take it back with: ${command}`
      : `The rollback of ${stack} is unfinished. To finish it, run: ${command}`;

  const way = restores === undefined ? ` To take it back, run: ${rollbackCommand(run, stack, 'previous')}` : '';
  return `${stack} is sent, and the swarm goes on.${way}`;
}
