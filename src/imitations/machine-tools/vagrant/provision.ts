// Vagrant's provisioners.

import type { Files } from '../../../simulation/unix/files';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { noInput } from '../../../simulation/unix/process';
import { copyBetweenSides } from '../../../simulation/unix/programs/files/copy-sides';
import { shellQuoted } from '../../../simulation/unix/programs/text/printf';
import type { Run } from '../../../simulation/unix/run-command';
import { derive } from '../../../simulation/unix/run-command';
import type { Value } from '../../guests/languages/ruby/values';
import { isTrue, rubyToArray, rubyToString } from '../../guests/languages/ruby/values';
import type { Guest } from './guest';
import { home } from './guest';
import type { Call, Settings } from './vagrantfile';

/** A Vagrant machine, with its Vagrantfile's folder and all machines of that file. */
export interface Place {
  readonly guest: Guest;
  readonly folder: string;
  readonly guests: readonly Guest[];
}

/** Runs a command on the machine, and prints its output prefixed with the machine's name. Throws if it fails. */
function* execute(guest: Guest, command: string, asRoot = true): Run<void> {
  let rest = '';
  const stdout = (text: string): void => {
    const lines = (rest + text).split('\n');
    rest = lines.pop()!;
    for (const line of lines) guest.detail(line);
  };
  const quiet = derive(guest.process, { stdin: noInput, stdout, stderr: stdout, isTerminal: () => false, tty: false });
  const status = yield* guest.login([asRoot ? `sudo -E HOME=/root bash -c ${shellQuoted(command)}` : command], quiet);
  if (rest !== '') guest.detail(rest);
  if (status !== 0) throw new Error('The SSH command responded with a non-zero exit status.');
}

/** Puts a value in double quotes as Vagrant does, so the machine's shell expands variables in it. */
const inQuotes = (value: Value = null): string => `"${rubyToString(value).replaceAll('"', '\\"')}"`;

function* restart(guest: Guest): Run<void> {
  yield* guest.power('off');
  yield* guest.power('on');
}

/** The marker file that a machine gets once a provisioner has installed Docker on it. */
const installedMark = '/var/lib/vagrant-docker';

/**
 * Rewrites a script that installs Docker, so that the machine seems to lack Docker on the first run: the script's check
 * doesn't find it, and `groupadd docker` succeeds.
 */
function asOnNewMachine(files: Files, script: string): string {
  const install = script.search(/get\.docker\.com|\bdocker(?:-ce|-engine|\.io)\b/);
  if (install < 0 || files.exists(installedMark)) return script;
  files.write(installedMark, '');
  const before = script
    .slice(0, install)
    .replace(/\b(?:command -v|hash|type|which) +docker(?![\w-])/, '$&-not-installed')
    .replace(/\bgroupadd(?= docker(?![\w-]))/, '$& -f');
  return before + script.slice(install);
}

/** Hides Docker from a provisioner's script and from the synced scripts that it calls, without changing their files. */
function withCalledScripts(files: Files, script: string): string {
  const call = /(^[ \t]*(?:sudo )?|[;&] )(?:(?:\/bin\/)?(?:ba)?sh )?(\/[\w./-]+\.sh)(?!\S)/gm;
  return asOnNewMachine(files, script).replace(call, (all, before: string, path: string) => {
    const text = files.read(path) ?? '';
    const changed = asOnNewMachine(files, text);
    return changed === text || text.includes('BASH_SOURCE') ? all : `${before}bash -c ${shellQuoted(changed)} ${path}`;
  });
}

export function* runShellProvisioner({ guest, folder }: Place, settings: Settings): Run<void> {
  const { values } = settings;
  const [path, name] = [settings.text('path'), settings.text('name')];
  const script = settings.text('upload_path') ?? '/tmp/vagrant-shell';
  const isRemote = /^https?:/.test(path ?? '');
  const text =
    path === undefined
      ? rubyToArray(values.get('inline')).map(rubyToString).join('\n')
      : isRemote
        ? `set -o pipefail; curl -fsSL ${shellQuoted(path)} | bash -s -- "$@"`
        : guest.process.fs.read(normalizePath(path, folder));
  if (text === undefined) throw new Error(`Path for shell provisioner does not exist on the host system: ${path}`);
  if (text !== '') {
    const args = values.get('args');
    const words = Array.isArray(args) ? args.map(inQuotes).join(' ') : rubyToString(args);
    const env = rubyToArray(values.get('env'))
      .map(rubyToArray)
      .map(([key, value]) => `${rubyToString(key)}=${inQuotes(value)} `);
    yield* guest.change((files) => files.write(script, withCalledScripts(files, text.replaceAll('\r\n', '\n'))));
    guest.detail(`Running: ${name === undefined ? (path ?? 'inline script') : `script: ${name}`}`);
    yield* execute(
      guest,
      `chmod +x ${script} && ${env.join('')}${script} ${words}`,
      values.get('privileged') !== false,
    );
  }
  if (isTrue(values.get('reboot'))) yield* restart(guest);
}

function* file(place: Place, settings: Settings): Run<void> {
  const [source = '', destination = ''] = [settings.text('source'), settings.text('destination')];
  yield* upload(place, source, destination);
  place.guest.detail(`${source} => ${destination}`);
}

/** Copies a file or folder to a machine. */
export function* upload({ guest, folder }: Place, source: string, destination: string): Run<void> {
  const { fs, env } = guest.process;
  const from = normalizePath(source.replace(/^~/, env.get('HOME') ?? '~'), folder);
  if (!fs.exists(from)) throw new Error(`File upload source file ${from} must exist`);
  const to = normalizePath(destination.replace(/^(?:~|\$HOME)/, home), home);
  yield* guest.change((files) => {
    const isInto = !source.endsWith('.') && (destination.endsWith('/') || (!fs.isFolder(from) && files.isFolder(to)));
    copyBetweenSides({ fs, path: from }, { fs: files, path: isInto ? to + from.slice(from.lastIndexOf('/')) : to });
  });
}

/** Returns the shell command for the `docker` provisioner's `run "NAME", image: ...`. */
function runCommand({ values: [given], settings }: Call): string {
  const name = rubyToString(given).replace(/[/:]/g, '-');
  const isOff = (option: string) => settings.values.get(option) === false;
  const flags = [
    isOff('daemonize') ? '' : '-d',
    isOff('auto_assign_name') ? '' : `--name ${name}`,
    `--restart=${settings.text('restart') ?? 'always'}`,
    ...['args', 'image', 'cmd'].map(
      (option) => settings.text(option) ?? (option === 'image' ? rubyToString(given) : ''),
    ),
  ];
  return `docker start ${name} > /dev/null 2>&1 || docker run ${flags.join(' ')} > /dev/null`;
}

function* docker(place: Place, settings: Settings): Run<void> {
  const { guest } = place;
  yield* guest.change((files) => files.write(installedMark, ''));
  const calls = (kind: string) => settings.calls.filter(({ name }) => name === kind);
  for (const one of calls('post_install_provision')) yield* runProvisioner(place, one);
  for (const image of [
    ...rubyToArray(settings.values.get('images')),
    ...calls('pull_images').flatMap(({ values }) => values),
  ])
    yield* execute(guest, `docker pull ${rubyToString(image)}`);
  for (const { values, settings } of calls('build_image'))
    yield* execute(guest, `docker build ${settings.text('args') ?? ''} ${rubyToString(values[0])}`);
  for (const one of calls('run')) yield* execute(guest, runCommand(one));
}

function* compose({ guest }: Place, { values }: Settings): Run<void> {
  const files = rubyToArray(values.get('yml')).map((one) => `-f ${inQuotes(one)}`);
  if (files.length > 0) yield* execute(guest, `docker-compose ${files.join(' ')} up -d`);
}

/** Writes the names of all machines into one machine's `/etc/hosts`. */
export function* writeHostsFile({ guest, guests }: Place): Run<void> {
  const lines = guests.flatMap(({ machine, hostname, node }) => {
    const address = node?.Address ?? machine.addresses[0];
    return address === undefined
      ? []
      : [`${address}\t${[...new Set([machine.hostname ?? hostname, hostname])].join(' ')}\n`];
  });
  yield* guest.change((files) => {
    const text = files.read('/etc/hosts') ?? '';
    files.write('/etc/hosts', text + lines.filter((line) => !text.includes(line)).join(''));
  });
}

const provisioners: Readonly<Record<string, (place: Place, settings: Settings) => Run<void>>> = {
  shell: runShellProvisioner,
  file,
  docker,
  docker_compose: compose,
  hosts: writeHostsFile,
  hostmanager: writeHostsFile,
  reload: ({ guest }) => restart(guest),
};

/** Returns a provisioner's type and name. An unnamed provisioner has its type as its name. */
export const provisionerTypeAndName = ({ values: [first], settings }: Call): readonly [type: string, name: string] => [
  settings.text('type') ?? rubyToString(first),
  rubyToString(first),
];

export function* runProvisioner(place: Place, one: Call): Run<void> {
  const [type, name] = provisionerTypeAndName(one);
  place.guest.say(`Running provisioner: ${name === type ? type : `${name} (${type})`}...`);
  if (Object.hasOwn(provisioners, type)) yield* provisioners[type]!(place, one.settings);
  else
    place.guest.process.stderr(
      `# The provisioner ${type} isn't simulated and is left out: the machine has Docker, and nothing else that it would set up\n`,
    );
}
