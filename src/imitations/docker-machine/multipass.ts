import type { LabNode } from '../../api';
import { isRefusal } from '../../client/transport';
import { optionValue } from '../../simulation/unix/option-value';
import type { HostProcess, HostProgram } from '../../terminal/host-process';
import { isOn } from '../../terminal/shell/engines';
import {
  keepNotes,
  listedMachines,
  MachineError,
  machineStateText,
  machines,
  notesOf,
  parseMachineSize,
} from './machines';
import type { Instance } from './multipass-lists';
import { instancesText } from './multipass-lists';
import { boot, switchPowerCleanly } from './power';
import { releases } from './ubuntu';

/** Matches the multipass options whose value is the next argument. */
const valued =
  /^(?:-[cdmnt]|--(?:time|cpus|disk|memory|mem|name|network|cloud-init|timeout|mount|working-directory|format))$/;

/** Returns a command's arguments without its options and their values. */
const operandsOf = (words: readonly string[]): string[] =>
  words.filter((word, index) => !word.startsWith('-') && !valued.test(words[index - 1] ?? ''));

/** Returns the machines that multipass lists, which excludes those that docker-machine created. */
const instances = async (process: HostProcess): Promise<readonly LabNode[]> =>
  (await listedMachines(process)).filter((node) => (notesOf(node).driver ?? 'multipass') === 'multipass');

/** The state in which `delete` and `suspend` leave a machine. A deleted machine exists until `purge`. */
const states: Readonly<Record<string, string>> = { delete: 'Deleted', suspend: 'Suspended' };

const isDeleted = (node: LabNode): boolean => notesOf(node).state === states.delete;

/** Returns the Ubuntu version and code name that the arguments of `multipass launch` ask for. */
export function releaseOf(words: readonly string[]): readonly [version: string, name: string] {
  const image = operandsOf(words).at(-1)?.replace(/^\w+:/, '') ?? '';
  const all = Object.entries(releases);
  return all.find(([version, name]) => [version, name.split(' ')[0]!.toLowerCase()].includes(image)) ?? all.at(-1)!;
}

function described(node: LabNode): Instance {
  const { release = '24.04', cpus, state: reason } = notesOf(node);
  const state = (!isOn(node) && reason) || machineStateText(node);
  return { name: node.Hostname, state, ipv4: isOn(node) ? [node.Address] : [], release: `Ubuntu ${release} LTS`, cpus };
}

/** The settings that `multipass get` prints. */
const settings = new Map([
  ['client.primary-name', 'primary'],
  ['local.driver', 'qemu'],
]);

/** The power changes that each multipass command applies to its machines, in order. */
const powers: Readonly<Record<string, readonly ('on' | 'off' | 'remove')[]>> = {
  start: ['on'],
  stop: ['off'],
  suspend: ['off'],
  restart: ['off', 'on'],
  delete: ['off'],
  purge: ['remove'],
  recover: [],
};

/**
 * The program `multipass`, which tutorials use to create machines. It manages the same simulated machines as
 * docker-machine. The shell itself handles `multipass exec`.
 */
export const multipass: HostProgram = async (process) => {
  const [command = 'help', ...words] = process.args;
  try {
    return await run(process, command, words);
  } catch (error) {
    if (!(error instanceof MachineError) && !isRefusal(error)) throw error;
    process.stderr.write(`${command} failed: ${error.message}\n`);
    return 2;
  }
};

async function run(process: HostProcess, command: string, words: readonly string[]): Promise<number> {
  const { stdout } = process;
  const names = operandsOf(words);
  const { lab } = process.engine();
  const chosen = async (isAll: boolean): Promise<readonly LabNode[]> => {
    if (isAll) return instances(process);
    const all = await machines(process);
    const wanted = names.length > 0 ? names : ['primary'];
    const missing = wanted.filter((name) => !all.some(({ Hostname }) => Hostname === name));
    const lines = missing.map((name) => `\ninstance "${name}" does not exist`).join('');
    if (lines) throw new MachineError(`The following errors occurred:${lines}`);
    return wanted.flatMap((name) => all.filter(({ Hostname }) => Hostname === name));
  };
  const refuse = (text: string): number => {
    process.stderr.write(`${text}\n`);
    return 1;
  };
  switch (command) {
    case 'launch': {
      const name = optionValue(words, '-n', '--name') ?? 'primary';
      if ((await machines(process)).some(({ Hostname }) => Hostname === name))
        throw new MachineError(`instance "${name}" already exists`);
      if (!/^[a-z](?:[a-z\d-]*[a-z\d])?$/i.test(name))
        throw new MachineError(`Invalid arguments supplied\nInvalid instance name supplied: ${name}`);
      // The `docker` blueprint has more CPUs and memory by default.
      const [cpus, memory] = names.includes('docker') ? ['2', '4g'] : ['1', '1g'];
      const size = parseMachineSize(
        optionValue(words, '-c', '--cpus') ?? cpus,
        optionValue(words, '-m', '--memory', '--mem') ?? memory,
      );
      await lab.addNode({ name, join: false, ...size });
      await keepNotes(process, name, { driver: 'multipass', release: releaseOf(words)[0], ...size });
      stdout.write(`Launched: ${name}\n`);
      return 0;
    }
    case 'info':
    case 'list':
    case 'ls': {
      const isList = command !== 'info';
      const all = (await chosen(isList || names.length === 0)).map(described);
      const text = instancesText(all, optionValue(words, '--format') ?? 'table', isList);
      if (text === undefined) return refuse('Invalid format type given.');
      stdout.write(text);
      return 0;
    }
    case 'get':
      if (!settings.has(names[0] ?? '')) return refuse(`multipass: the setting ${names[0]} isn't simulated`);
      stdout.write(`${settings.get(names[0]!)}\n`);
      return 0;
    case 'find':
      stdout.write(
        'Image                       Aliases           Version          Description\n' +
          '22.04                       jammy             20250508         Ubuntu 22.04 LTS\n' +
          '24.04                       noble,lts         20250516         Ubuntu 24.04 LTS\n',
      );
      return 0;
    case 'networks':
      if ((optionValue(words, '--format') ?? 'table') !== 'table')
        return refuse('multipass: the simulation lists networks only as a table');
      stdout.write('Name   Type       Description\neth0   ethernet   Ethernet device\n');
      return 0;
    case '--version':
    case 'version':
      stdout.write('multipass   1.15.1\nmultipassd  1.15.1\n');
      return 0;
    case 'set':
      if (/^local\.[^.]+\.(?:cpus|memory)=/.test(names[0] ?? ''))
        process.stderr.write('# A simulated machine keeps its size: give --cpus and --memory to multipass launch\n');
      return 0;
    // These commands have no effect on simulated machines.
    case 'umount':
    case 'unmount':
    case 'wait-ready':
      return 0;
  }
  const power = Object.hasOwn(powers, command) ? powers[command] : undefined;
  if (!power) return refuse(`multipass: ${command} isn't simulated`);
  const isAll = words.includes('--all');
  if (command === 'delete' && !isAll && names.length === 0) return refuse('Name argument or --all is required');
  const purges = command === 'purge' || (command === 'delete' && words.some((word) => /^(?:-p|--purge)$/.test(word)));
  for (const node of command === 'purge' ? (await machines(process)).filter(isDeleted) : await chosen(isAll)) {
    const [name, notes] = [node.Hostname, notesOf(node)];
    if (isDeleted(node) && !purges && command !== 'recover') {
      if (isAll || !power.includes('on')) continue;
      throw new MachineError(`instance "${name}" is deleted`);
    }
    for (const to of purges ? powers.purge! : power) await switchPowerCleanly(lab, name, to);
    if (!purges && notes.state !== states[command])
      await keepNotes(process, name, { ...notes, state: states[command] });
  }
  if (power.includes('on')) await boot(process);
  return 0;
}
