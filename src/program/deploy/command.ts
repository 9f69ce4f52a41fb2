// `swarmscope deploy`: reads the command line, opens the swarm, and deploys or rolls back until a signal comes.
import os from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { OwnRecord } from '../../deploy/recording';
import type { RollbackTarget } from '../../deploy/rollback';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import type { SwarmSettings } from '../../stack/project/types';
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
import { deployStacks } from './deploy-stacks';
import { loadStacks } from './plan';
import { readStatedRequest, readStatedStack, refuseEmptyArguments } from './request';
import { rollBack } from './rollback';
import type { Run, Values } from './run';
import { clearProgress, rollbackCommand } from './run';

export async function deploy(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('deploy', args);
  if (values.help) return printHelp('deploy');

  useShellLibrary();
  return catchFailure(async () => {
    refuseEmptyArguments(values, positionals);
    const to = readTarget(values);
    if (to === undefined) {
      const request = await readStatedRequest(values, positionals);
      const loaded = await loadStacks(request, values);
      return await withRun(values, request.settings, (run) => deployStacks(run, loaded));
    }

    const { stack, settings } = await readStatedStack(values, positionals);
    // A rollback sends the logins if the releases have, so only the option itself overrides that.
    const own = { ...settings, 'with-registry-auth': settings['with-registry-auth'] || undefined };
    const isAgreed = values.yes === true;
    return withRun(values, own, (run) => rollBack(run, { stack, to, gate: run.gate, urls: run.urls, isAgreed }));
  }, describeError);
}

const releaseNumber = /^[1-9]\d{0,8}$/;

/** A script may run `--rollback` after a deployment that has sent nothing, so only a person can take back a good release with it. */
function readTarget({ rollback, to, yes }: Values): RollbackTarget | undefined {
  if (!rollback && to !== undefined) throw new UsageError('--to needs --rollback');
  if (!rollback) return undefined;
  if (to === undefined) return yes ? 'before-failure' : 'previous';
  if (to === 'previous') return to;
  if (!releaseNumber.test(to)) throw new UsageError(`--to must be the number of a release, or previous, not '${to}'`);
  return Number(to);
}

function withRun(given: Values, { context, ...settings }: SwarmSettings, act: (run: Run) => Promise<number>) {
  const stated = Object.entries({ ...settings, context: given.host === undefined ? context : undefined });
  const values: Values = { ...Object.fromEntries(stated.filter(([, value]) => value !== undefined)), ...given };
  const limits = {
    timeout: parseDurationOption(values.timeout, '--timeout') ?? 10 * 60_000,
    minUptime: parseDurationOption(values['min-uptime'], '--min-uptime'),
    gracePeriod: parseDurationOption(values['grace-period'], '--grace-period'),
  };
  const urls = [...new Set(values.url)].map(parseSiteUrl);
  const options = { values, limits, urls, gate: readGate(values), ignored: readIgnoredCodes(values.ignore) };

  const stop = new AbortController();
  return withWritableSwarm(values, (client) =>
    runUntilSignal({ ...options, client, judgements: [], signal: stop.signal, open: new Set() }, stop, act),
  );
}

/** The milliseconds in which an interrupted run tries to tell other runs that it has stopped sending. */
const farewellTime = 2_000;

async function runUntilSignal(run: Run, stop: AbortController, act: (run: Run) => Promise<number>): Promise<number> {
  async function onSignal(signal: NodeJS.Signals) {
    stop.abort();
    clearProgress();
    const open = [...run.open];
    printError(`interrupted. ${open.map((own) => describeOpen(run, own)).join('\n') || 'No release is unfinished.'}`);

    const sending = open.filter(({ record }) => record.result === 'sending');
    await Promise.race([Promise.all(sending.map((own) => own.note('unfinished'))), sleep(farewellTime)]);
    process.exit(128 + os.constants.signals[signal]);
  }

  using _signals = handleStopSignals(onSignal, 'once');
  const status = await act(run);
  for (const value of status === 0 ? idleAcceptances(run.judgements, run.gate.accept) : [])
    printError(`--accept ${value} matches no problem`);
  return status;
}

function describeOpen(run: Run, { record: { stack, result, restores } }: OwnRecord): string {
  const command = rollbackCommand(run, stack);
  if (result === 'sending' || result === 'unfinished')
    return restores === undefined
      ? `${stack} is partly deployed. Deploy it again, or take it back with: ${command}`
      : `The rollback of ${stack} is unfinished. To finish it, run: ${command}`;

  const way = restores === undefined ? ` To take it back, run: ${rollbackCommand(run, stack, 'previous')}` : '';
  return `${stack} is sent, and the swarm goes on.${way}`;
}
