/** The systemctl commands that start, stop, reload, enable and mask units. */

import { emptyBackupNote, restoredMark, socketMark, startMark, unitMark } from '../../../formats/paths';
import { second } from '../../../simulation/runtime';
import type { Process } from '../../../simulation/unix';
import { sleep } from '../../../simulation/unix';
import { journalOf, logHead } from '../../../simulation/unix/log-file';
import { enginePid } from '../../../simulation/unix/programs/network/listeners';
import type { Run } from '../../../simulation/unix/run-command';
import { derive, finish } from '../../../simulation/unix/run-command';
import { syncLoginFiles } from '../../../terminal/shell/login-disks';
import { engineStartError } from '../../shell-tools/engine-start';
import { setLink, switchEngine } from '../../shell-tools/own-machine';
import { signalEngine } from '../docker-processes';
import { applyFilter } from '../firewall/packet-filter';
import { mount } from '../storage/nfs';
import type { ServiceCommand, ServiceState } from './service-state';
import { hasSystemd, hasUnit, isEngine, isMasked, isServiceRunning, systemServices } from './service-state';
import { startTimer } from './timers';
import {
  effectiveUnitPath,
  failedMark,
  isActive,
  linkLine,
  linkUnit,
  reloadUnit,
  startUnit,
  stopUnit,
  unitFileName,
  unitInstallLinks,
} from './units';

/** Maps the verbs that start or stop a service to their basic action. */
const changes: Readonly<Record<string, string>> = {
  start: 'start',
  stop: 'stop',
  restart: 'restart',
  'try-restart': 'restart',
  'reload-or-restart': 'restart',
};

const failedJob = (unit: string): string =>
  `Job for ${unit}.service failed because the control process exited with error code.\n` +
  `See "systemctl status ${unit}.service" and "journalctl -xeu ${unit}.service" for details.\n`;

/** Runs `systemctl reload`, which stops at the first unit that is inactive or fails. The engine gets SIGHUP last. */
export function* reloadServices(process: Process, { names, namesEngine }: ServiceState): Run {
  const { stderr } = process;
  for (const unit of names.filter((one) => !isEngine(one))) {
    const isStopped = !isServiceRunning(process, unit);
    if (!isStopped && (yield* reloadUnit(process, unit))) continue;
    stderr(isStopped ? `${unit}.service is not active, cannot reload.\n` : failedJob(unit).replace(/ because.*/, '.'));
    return 1;
  }
  if (namesEngine) yield* signalEngine(process, 1);
  return 0;
}

/** Records that units are enabled, disabled, masked or unmasked. */
function updateMarks(process: Process, { verb, isQuiet }: ServiceCommand, marked: readonly string[]): void {
  const { fs, stderr } = process;
  for (const unit of marked) {
    const mark = unitMark(unit, verb.endsWith('mask') ? 'masked' : 'disabled');
    const target = { docker: 'multi-user', 'docker.socket': 'sockets' }[unit];
    const link = `/etc/systemd/system/${target}.target.wants/${unitFileName(unit)}`;
    // Prints the link message only for a packaged unit. For an engine unit that a script wrote, `linkUnit` creates the
    // link and prints the message.
    const isOfPackage = target && hasSystemd(process) && unitInstallLinks(process, unit).length === 0;
    if (isOfPackage && !isQuiet && verb === (fs.exists(mark) ? 'enable' : 'disable'))
      stderr(linkLine(link, effectiveUnitPath(process, unit), verb === 'enable'));
    if (/^(?:disable|mask)$/.test(verb)) fs.write(mark, '');
    if (/^(?:(?:re)?enable|preset|unmask)$/.test(verb)) fs.remove(mark);
  }
}

/** Updates the units' links, and starts or stops all units but the engine. Returns false if one fails to start. */
function* switchUnits(
  process: Process,
  { verb, units, isQuiet }: ServiceCommand,
  names: readonly string[],
  change: string | undefined,
): Run<boolean> {
  const { fs, stderr } = process;
  let hasFailed = false;
  for (const unit of names) {
    const lines = /^(?:re)?enable$|^disable$/.test(verb)
      ? linkUnit(process, units.includes(`${unit}.socket`) ? `${unit}.socket` : unit, verb !== 'disable')
      : '';
    if (!isQuiet) stderr(lines);
    // Records the start time only for packaged units. Units that a script wrote record their own.
    const isOfPackage = !isEngine(unit) && isActive(process, unit) === undefined;
    if (isOfPackage && (change === 'restart' || (change === 'start' && !isServiceRunning(process, unit))))
      fs.write(startMark(unit), `${process.sim.now}`);
    if (change === 'stop' && !isEngine(unit)) fs.write(unitMark(unit, 'stopped'), '');
    else if (change !== undefined) fs.remove(unitMark(unit, 'stopped'));
    if (unit === 'ufw') yield* applyFilter(process);
    if (change === undefined || isEngine(unit)) continue;
    if (change !== 'stop' && !systemServices.test(unit) && !hasUnit(process, unit))
      stderr(`# The simulation doesn't have ${unit}, and takes the service as running\n`);
    if (change !== 'start') yield* stopUnit(process, unit);
    if (change !== 'stop' && unit.endsWith('.timer')) startTimer(process, unit);
    if (change === 'stop' || (yield* startUnit(process, unit))) continue;
    stderr(failedJob(unit));
    hasFailed = true;
  }
  return !hasFailed;
}

/** Starts, stops or restarts the Docker engine. A failed start goes to the journal, with its reason. */
function* changeEngine(process: Process, change: string, isOn: boolean): Run {
  const { fs, stderr } = process;
  const why = change === 'stop' ? undefined : yield* engineStartError(process);
  if (isOn) yield* switchEngine(process, ['stopped']);
  if (change !== 'stop' && why === undefined) {
    yield* switchEngine(process, ['on']);
    // The command returns once the engine is ready, which is after its node has rejoined the swarm.
    yield sleep(process.sim, 3.5 * second);
  }
  if (change !== 'stop') yield* syncLoginFiles(process);
  if (change !== 'stop' && fs.remove(restoredMark)) stderr(emptyBackupNote);
  if (change !== 'stop') for (const file of [journalOf('docker'), failedMark('docker')]) fs.remove(file);
  if (why === undefined) return 0;
  fs.write(failedMark('docker'), '');
  const at = logHead(process.sim.now, process.hostname);
  const last = 'systemd[1]: Failed to start docker.service - Docker Application Container Engine.';
  fs.write(journalOf('docker'), `${at} dockerd[${enginePid}]: failed to start daemon: ${why}\n${at} ${last}\n`);
  stderr(`${failedJob('docker')}# The engine doesn't start: ${why}\n`);
  return 1;
}

/** Runs a verb that starts, stops, enables or masks units. Any other verb succeeds and changes no unit. */
export function* changeServices(process: Process, command: ServiceCommand, state: ServiceState): Run {
  const { fs, stderr } = process;
  const { verb, args, isQuiet } = command;
  const { names, marked, namesEngine, namesSocket, isOn } = state;
  const change =
    changes[verb] ?? (args.includes('--now') ? { enable: 'start', disable: 'stop', mask: 'stop' }[verb] : undefined);
  const masked = /^(?:re)?start$/.test(change ?? '') ? marked.find((unit) => isMasked(process, unit)) : undefined;
  if (masked !== undefined) {
    stderr(`Failed to ${change} ${unitFileName(masked)}: Unit ${unitFileName(masked)} is masked.\n`);
    return 1;
  }
  updateMarks(process, command, marked);
  if (!(yield* switchUnits(process, command, names, change))) return 1;
  if (change === undefined) return 0;
  if (change !== 'stop' && names.includes('remote-fs.target'))
    yield* finish(mount, derive(process, { argv: ['mount', '-a'] }));
  if (names.some((unit) => /^network(?:ing)?$/.test(unit))) yield* setLink(process, change !== 'stop');
  if (!namesEngine) return 0;
  if (isOn || namesSocket || change !== 'stop') fs.remove(socketMark);
  if (change === 'stop' && isOn && !namesSocket && hasSystemd(process)) {
    fs.write(socketMark, '');
    if (!isQuiet) stderr('Warning: Stopping docker.service, but it can still be activated by:\n  docker.socket\n');
  }
  if (change === (isOn ? 'start' : 'stop')) return 0;
  return state.hasMachine ? yield* changeEngine(process, change, isOn) : 1;
}
