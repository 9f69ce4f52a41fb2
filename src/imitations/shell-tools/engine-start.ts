import { defaultProfile, profileFor, profiles } from '../../api';
import { dropIns, liveRestoreRefusal, settingsFile, unitFiles } from '../../simulation/daemon/engine-settings';
import type { Process } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { optionValue } from '../../simulation/unix/option-value';
import type { Run } from '../../simulation/unix/run-command';
import { call, derive } from '../../simulation/unix/run-command';
import { daemonJsonError } from './daemon-json';

/** Returns the `ExecStart` lines of the engine's systemd unit and its drop-ins. */
const startLines = (fs: Process['fs']): readonly string[] =>
  [...unitFiles, ...dropIns(fs)].flatMap(
    (path) => (fs.read(path) ?? '').replace(/\\\n/g, ' ').match(/^ExecStart=.+/gm) ?? [],
  );

/** Returns true if the engine's systemd unit still passes `-H`, as the packaged unit does. */
function hasHostFlag({ fs }: Process): boolean {
  const texts = startLines(fs);
  // boot2docker, the system on docker-machine's machines, has no systemd unit.
  return !fs.isFolder('/var/lib/boot2docker') && texts.length > 0 && texts.every((line) => / -H /.test(line));
}

/** Returns one field of `docker info`, or '' while the engine is down. */
function* info(process: Process, field: string): Run<string> {
  let state = '';
  const stdout = (text: string) => {
    state += text;
  };
  const argv = ['docker', 'info', '--format', `{{.${field}}}`];
  yield* call(derive(process, { argv, stdout, stderr: () => {}, signals: {} }));
  return state.trim();
}

const unconfigured = (file: string, why: string): string =>
  `unable to configure the Docker daemon with file ${file}: ${why}`;

/** Implements `dockerd --validate`, which checks a configuration file. */
export function validateDaemonConfig({ argv, cwd, fs, stderr }: Process): number {
  const given = optionValue(argv, '--config-file');
  const file = given ?? settingsFile;
  const text = fs.read(normalizePath(file, cwd));
  const mistake = text === undefined && given ? `open ${file}: no such file or directory` : daemonJsonError(text ?? '');
  stderr(`${mistake === undefined ? 'configuration OK' : unconfigured(file, mistake)}\n`);
  return mistake === undefined ? 0 : 1;
}

/** Returns the reason why the engine can't start with its machine's configuration, or undefined if it can. */
export function* engineStartError(process: Process): Run<string | undefined> {
  const text = process.fs.read(settingsFile) ?? '';
  const mistake = daemonJsonError(text);
  if (mistake !== undefined) return unconfigured(settingsFile, mistake);
  const settings = JSON.parse(text.trim() || '{}') as Readonly<Record<string, unknown>> | null;
  if (settings?.hosts !== undefined && hasHostFlag(process))
    return `"hosts" is in ${settingsFile}, and -H in its service`;
  if (settings?.['live-restore'] === true && (yield* info(process, 'Swarm.LocalNodeState')) === 'active')
    return liveRestoreRefusal;
  const lost = 'overlay2.override_kernel_check';
  if (settings?.['storage-driver'] === 'overlay2' && String(settings['storage-opts']).includes(lost)) {
    const version = yield* info(process, 'ServerVersion');
    if (!profiles[version ? profileFor(version) : defaultProfile].overridesKernelCheck)
      return `error initializing graphdriver: overlay2: unknown option ${lost}`;
  }
  return undefined;
}

/** Returns the dockerd command line from the engine's current systemd unit. */
export function engineCommand({ fs }: Process): readonly string[] {
  const words = startLines(fs).at(-1)?.slice('ExecStart='.length).match(/\S+/g) ?? ['/usr/bin/dockerd'];
  return words.filter((word) => !word.startsWith('$'));
}

/** Returns the addresses and TCP ports that dockerd's flags and `daemon.json` open for the API and for metrics. */
export function engineListenAddresses(process: Process): { readonly address: string; readonly port: number }[] {
  const text = `${engineCommand(process).join(' ')} ${process.fs.read(settingsFile) ?? ''}`;
  const places = text.matchAll(/(?:(?:-H|--host|"hosts"[^\]]*?")[ =]?tcp:\/\/|metrics-addr["=: ]+)([\d.]*):(\d+)/g);
  return [...places].map(([, address = '', port]) => ({
    address: /^(?:0\.|$)/.test(address) ? '*' : address,
    port: Number(port),
  }));
}
