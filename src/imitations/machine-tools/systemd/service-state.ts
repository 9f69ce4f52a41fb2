import { socketMark, unitMark } from '../../../formats/paths';
import type { Process } from '../../../simulation/unix';
import type { Run } from '../../../simulation/unix/run-command';
import { ownMachine } from '../../shell-tools/own-machine';
import { isUnsimulatedPackage } from '../packages/installed';
import { failedMark, isActive, unitInstallLinks, writtenUnitPath } from './units';

/** System services that don't affect a swarm. A machine only records whether they are on. */
export const systemServices =
  /^(?:apparmor|apt-daily.*|chronyd?|containerd|cron|dbus|fail2ban|firewalld|getty@.*|network(?:ing)?|NetworkManager|nfs(?:-(?:kernel-)?server|-common)?|ntp(?:sec)?|rpcbind|rsyslog|sshd?|systemd-.*|ufw|unattended-upgrades|(?:local-fs|multi-user|network(?:-online)?|nfs-client|remote-fs)\.target)$/;

export const isEngine = (unit: string): boolean => unit === 'docker';

export const isAlpine = (fs: Process['fs']): boolean => fs.exists('/etc/alpine-release');

/** Returns true if the machine has systemd. Alpine and docker-machine's machines don't. */
export const hasSystemd = ({ env, fs, user }: Process): boolean =>
  user !== 'docker' && env.get('SUDO_USER') !== 'docker' && !isAlpine(fs);

export const hasUnit = (process: Process, unit: string): boolean =>
  [`/etc/systemd/system/${unit}`, writtenUnitPath(process, unit), writtenUnitPath(process, `${unit}.socket`)].some(
    (path) => process.fs.exists(path),
  );

export const hasService = (process: Process, unit: string): boolean =>
  isEngine(unit) || systemServices.test(unit) || hasUnit(process, unit) || isUnsimulatedPackage(process.fs, unit);

/** Returns true if a service other than the engine is running. */
export const isServiceRunning = (process: Process, unit: string): boolean =>
  isActive(process, unit) ?? !process.fs.exists(unitMark(unit, 'stopped'));

/**
 * Returns true if a service starts at boot. A unit that a script wrote needs `systemctl enable`; packaged units are
 * enabled by default.
 */
export function isServiceEnabled(process: Process, unit: string): boolean {
  const links = isEngine(unit) ? [] : unitInstallLinks(process, unit);
  return links.length > 0
    ? links.some((link) => process.fs.exists(link))
    : !process.fs.exists(unitMark(unit, 'disabled'));
}

export const isMasked = ({ fs }: Process, unit: string): boolean => fs.exists(unitMark(unit, 'masked'));

/** A parsed `systemctl` or `service` command line. */
export interface ServiceCommand {
  readonly verb: string;
  /** The unit names as they were typed. */
  readonly units: readonly string[];
  /** All arguments, including options. */
  readonly args: readonly string[];
  /** The arguments after the first that aren't options. */
  readonly operands: readonly string[];
  readonly isQuiet: boolean;
  /** Prints to stdout, unless `--quiet` is given. */
  readonly stdout: (text: string) => void;
}

/** The state of a command's units before the command runs. */
export interface ServiceState {
  /** The unit names without `.service` or `.socket`. */
  readonly names: readonly string[];
  /** The same names, except that `docker.socket` keeps its suffix, because it has its own marker files. */
  readonly marked: readonly string[];
  /** False if one of the units doesn't exist. */
  readonly isFound: boolean;
  /** True if the Docker engine is among the units. */
  readonly namesEngine: boolean;
  readonly namesSocket: boolean;
  /** True if the engine is among the units and runs on a simulated machine. */
  readonly hasMachine: boolean;
  /** True if the engine runs or, if the engine isn't among the units, the first unit does. */
  readonly isOn: boolean;
  /** True if `docker.socket` is among the units and listens for a stopped engine. */
  readonly isListening: boolean;
  /** True if the first unit has failed. */
  readonly isFailed: boolean;
  /** The first unit's state as `systemctl is-enabled` prints it. */
  readonly enabled: 'masked' | 'enabled' | 'disabled';
}

/** Returns a unit's name without its folder and without `.service` or `.socket`. */
export const serviceNameOf = (unit: string): string => unit.replace(/^.*\/|\.(?:service|socket)$/g, '');

/** Reads the current state of one or more units. */
export function* serviceStateOf(process: Process, units: readonly string[]): Run<ServiceState> {
  const { fs } = process;
  const names = units.map(serviceNameOf);
  const marked = names.map((name, at) => (units[at] === 'docker.socket' ? 'docker.socket' : name));
  const isFound = names.every((name) => hasService(process, name));
  const namesEngine = names.some(isEngine);
  const namesSocket = units.includes('docker.socket');
  const machine = namesEngine ? yield* ownMachine(process) : undefined;
  const isOn = namesEngine ? machine?.power === 'on' : isFound && isServiceRunning(process, names[0]!);
  const first = marked[0]!;
  return {
    names,
    marked,
    isFound,
    namesEngine,
    namesSocket,
    hasMachine: Boolean(machine),
    isOn,
    isListening: namesSocket && fs.exists(socketMark),
    isFailed: !isOn && fs.exists(failedMark(names[0]!)),
    enabled: isMasked(process, first) ? 'masked' : isServiceEnabled(process, first) ? 'enabled' : 'disabled',
  };
}
