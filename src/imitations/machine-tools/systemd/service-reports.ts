/** The output of the systemctl commands that list and describe units. */

import type { Process } from '../../../simulation/unix';
import { journalOf } from '../../../simulation/unix/log-file';
import { optionValue } from '../../../simulation/unix/option-value';
import type { Run } from '../../../simulation/unix/run-command';
import { engineCommand } from '../../shell-tools/engine-start';
import { ownMachine } from '../../shell-tools/own-machine';
import { dockerd } from '../docker-processes';
import { shownProperties } from '../system-facts';
import { engineJournal } from './journal';
import type { ServiceCommand, ServiceState } from './service-state';
import { hasUnit, isEngine, isServiceEnabled, isServiceRunning } from './service-state';
import { listTimers, timeWithDistance, triggerLines } from './timers';
import { serviceProperties } from './unit-properties';
import {
  activeSince,
  dropInsOf,
  effectiveUnitPath,
  failedMark,
  scriptWrittenUnits,
  subStateOf,
  unitDescription,
  unitFileName,
  writtenUnitPath,
} from './units';

/** Returns the services that systemctl lists: the standard ones and those that a script wrote. */
export function listedServices(process: Process): readonly string[] {
  const own = scriptWrittenUnits(process, '.service');
  return [...new Set(['containerd.service', 'cron.service', 'docker.service', 'ssh.service', ...own])].sort();
}

/** Runs `systemctl list-units`, `list-unit-files` or `list-timers`, optionally filtered by patterns. */
export function* listUnits(process: Process, verb: string, patterns: readonly string[]): Run {
  const { argv, stdout } = process;
  const isEngineOn = (yield* ownMachine(process))?.power === 'on';
  const fits = (unit: string) =>
    patterns.length === 0 || patterns.some((one) => unit.startsWith(one.replace(/\*.*/, '')));
  if (verb === 'list-timers') {
    listTimers(process, fits);
    return 0;
  }
  const wantsFailed = argv.some((word) => /failed$/.test(word));
  const rows = listedServices(process)
    .filter(fits)
    .flatMap((unit) => {
      const name = unit.replace(/\.service$/, '');
      if (verb === 'list-unit-files')
        return `${unit.padEnd(28)} ${isServiceEnabled(process, name) ? 'enabled ' : 'disabled'} enabled\n`;
      if (process.fs.exists(failedMark(name)))
        return `● ${unit.padEnd(26)} loaded failed failed  ${unitDescription(process, name)}\n`;
      const isOn = isEngine(name) ? isEngineOn : isServiceRunning(process, name);
      return isOn && !wantsFailed
        ? `  ${unit.padEnd(26)} loaded active ${subStateOf(process, name).padEnd(7)} ${unitDescription(process, name)}\n`
        : [];
    });
  const [head, kind] =
    verb === 'list-units'
      ? [`${'  UNIT'.padEnd(28)} LOAD   ACTIVE SUB     DESCRIPTION`, 'loaded units']
      : [`${'UNIT FILE'.padEnd(28)} STATE    PRESET`, 'unit files'];
  stdout(argv.includes('--no-legend') ? rows.join('') : `${head}\n${rows.join('')}\n${rows.length} ${kind} listed.\n`);
  return verb === 'list-unit-files' && rows.length === 0 ? 1 : 0;
}

/** Returns a unit's `ActiveState`: `active`, `failed` or `inactive`. */
export const activeStateOf = ({ isOn, isFailed }: ServiceState): string =>
  isOn ? 'active' : isFailed ? 'failed' : 'inactive';

/** Runs `systemctl show` for one unit, which needn't exist. */
export function showUnit(process: Process, { args, stdout }: ServiceCommand, state: ServiceState): number {
  const { names, marked, isFound, namesEngine, isOn, isFailed, enabled } = state;
  const properties = {
    ...serviceProperties(process, marked[0]!),
    ...(!isOn && { MemoryCurrent: '[not set]' }),
    ...(isFailed && { Result: 'exit-code', ExecMainStatus: '' }),
    // Only the engine has a known PID.
    ...(isOn && { MainPID: namesEngine ? `${dockerd.pid}` : '' }),
    Id: unitFileName(marked[0]!),
    Description: unitDescription(process, names[0]!),
    LoadState: !isFound ? 'not-found' : enabled === 'masked' ? enabled : 'loaded',
    ActiveState: activeStateOf(state),
    SubState: isOn ? subStateOf(process, names[0]!) : isFailed ? 'failed' : 'dead',
    FragmentPath: isFound ? effectiveUnitPath(process, marked[0]!) : '',
    DropInPaths: dropInsOf(process, marked[0]!).join(' '),
    UnitFileState: isFound ? enabled : '',
    ...(!isFound && { Type: '' }),
  };
  const options = args.flatMap((word) => (word === '-P' ? ['--value', '-p'] : word));
  stdout(shownProperties(options, properties));
  return 0;
}

/** Runs `systemctl status` for one unit. */
export function showUnitStatus(
  process: Process,
  { args, stdout }: ServiceCommand,
  { names, namesEngine, isOn, isFailed, enabled }: ServiceState,
): number {
  const unit = names[0]!;
  const [sign, state] = isFailed ? ['×', 'failed (Result: exit-code)'] : ['○', 'inactive (dead)'];
  stdout(
    `${isOn ? '●' : sign} ${unitFileName(unit)} - ${unitDescription(process, unit)}\n` +
      `     Loaded: loaded (${hasUnit(process, unit) ? writtenUnitPath(process, unit) : `/lib/systemd/system/${unitFileName(unit)}`}; ${enabled}; preset: enabled)\n     Active: ${isOn ? `active (${subStateOf(process, unit)}) since ${timeWithDistance(activeSince(process, unit), process.sim.now)}` : state}\n`,
  );
  if (unit.endsWith('.timer')) stdout(triggerLines(process, unit));
  if (unit === 'docker') stdout('TriggeredBy: ● docker.socket\n       Docs: https://docs.docker.com\n');
  if (unit === 'docker' && isOn)
    stdout(
      `   Main PID: ${dockerd.pid} (dockerd)\n     CGroup: /system.slice/docker.service\n             └─${dockerd.pid} ${engineCommand(process).join(' ')}\n`,
    );
  const lines = process.fs.read(journalOf(unit))?.match(/.+/g) ?? (namesEngine && isOn ? engineJournal(process) : []);
  const count = Number(optionValue(args, '-n', '--lines') ?? 10);
  if (count > 0 && lines.length > 0) stdout(`\n${lines.slice(-count).join('\n')}\n`);
  return isOn ? 0 : 3;
}
