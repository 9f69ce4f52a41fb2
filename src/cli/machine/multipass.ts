import type { LabNode } from '../../api';
import { isRefusal } from '../../client/transport';
import { optionValue } from '../../unix/option-value';
import type { HostProcess, HostProgram } from '../host-process';
import { isOn } from '../shell/engines';
import { listed, MachineError, machines, madeBy, sizeOf, stateOf } from './machines';
import { boot, switchInOrder } from './power';

const release = 'Ubuntu 24.04 LTS';

/** Options that have a value in the next word. */
const valued =
  /^(?:-[cdmn]|--(?:cpus|disk|memory|mem|name|network|cloud-init|timeout|mount|working-directory|format))$/;

/** The words of a command without its options. */
const operandsOf = (words: readonly string[]): string[] =>
  words.filter((word, index) => !word.startsWith('-') && !valued.test(words[index - 1] ?? ''));

/** The machines that lists show, without those that docker-machine made. */
const instances = async (process: HostProcess): Promise<readonly LabNode[]> =>
  (await listed(process)).filter(({ Hostname }) => (madeBy(process).get(Hostname) ?? 'multipass') === 'multipass');

const deletedMachines = new WeakMap<object, Set<string>>();

/** Names the machines that are deleted. They stay, switched off, until `purge`. */
function deletedOf(process: HostProcess): Set<string> {
  const { transport } = process.engine();
  const names = deletedMachines.get(transport) ?? new Set<string>();
  deletedMachines.set(transport, names);
  return names;
}

/** A machine as multipass tells of it to other programs. */
const described = (node: LabNode, deleted: ReadonlySet<string>) => ({
  name: node.Hostname,
  state: deleted.has(node.Hostname) ? 'Deleted' : stateOf(node),
  ipv4: isOn(node) ? [node.Address] : [],
  release,
});

/** `multipass info` and `list`, as a table or for other programs. */
function shown(all: readonly ReturnType<typeof described>[], format: string | undefined, isList: boolean): string {
  const lines = (rows: readonly string[]): string => rows.map((row) => `${row}\n`).join('');
  if (format === 'json') {
    const known = isList
      ? { list: all }
      : { errors: [], info: Object.fromEntries(all.map(({ name, ...one }) => [name, one])) };
    return `${JSON.stringify(known, undefined, 4)}\n`;
  }
  if (format === 'csv')
    return lines([
      'Name,State,IPv4,IPv6,Release',
      ...all.map((one) => `${one.name},${one.state},${one.ipv4.join()},,${release}`),
    ]);
  if (all.length === 0) return 'No instances found.\n';
  const row = (name: string, state: string, address: string, image: string): string =>
    name.padEnd(24) + state.padEnd(18) + address.padEnd(17) + image;
  if (isList)
    return lines([
      row('Name', 'State', 'IPv4', 'Image'),
      ...all.map((one) => row(one.name, one.state, one.ipv4[0] ?? '--', release)),
    ]);
  return all
    .map(({ name, state, ipv4 }) =>
      lines([
        `Name:           ${name}`,
        `State:          ${state}`,
        `IPv4:           ${ipv4[0] ?? '--'}`,
        `Release:        ${release}`,
      ]),
    )
    .join('\n');
}

/** Changes that each command makes to the power of its machines. */
const powers: Readonly<Record<string, readonly ('on' | 'off' | 'remove')[]>> = {
  start: ['on'],
  stop: ['off'],
  suspend: ['off'],
  restart: ['off', 'on'],
  delete: ['off'],
  purge: ['remove'],
  recover: [],
};

/** `multipass`, with which tutorials make their machines: here they are those of docker-machine. `exec` is the shell's. */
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
    return (names.length > 0 ? names : ['primary']).map((name) => {
      const found = all.find(({ Hostname }) => Hostname === name);
      if (!found) throw new MachineError(`instance "${name}" does not exist`);
      return found;
    });
  };
  const deleted = deletedOf(process);
  switch (command) {
    case 'launch': {
      const name = optionValue(words, '-n', '--name') ?? 'primary';
      if ((await machines(process)).some(({ Hostname }) => Hostname === name))
        throw new MachineError(`instance "${name}" already exists`);
      const size = sizeOf(optionValue(words, '-c', '--cpus'), optionValue(words, '-m', '--memory', '--mem'));
      await lab.addNode({ name, join: false, ...size });
      madeBy(process).set(name, 'multipass');
      stdout.write(`Launched: ${name}\n`);
      return 0;
    }
    case 'info':
    case 'list':
    case 'ls': {
      const isList = command !== 'info';
      const all = (await chosen(isList || names.length === 0)).map((node) => described(node, deleted));
      stdout.write(shown(all, optionValue(words, '--format'), isList));
      return 0;
    }
    case 'find':
      stdout.write(
        'Image                       Aliases           Version          Description\n' +
          '22.04                       jammy             20250508         Ubuntu 22.04 LTS\n' +
          '24.04                       noble,lts         20250516         Ubuntu 24.04 LTS\n',
      );
      return 0;
    case '--version':
    case 'version':
      stdout.write('multipass   1.15.1\nmultipassd  1.15.1\n');
      return 0;
    // These change nothing on simulated machines.
    case 'set':
    case 'umount':
    case 'unmount':
    case 'wait-ready':
      return 0;
  }
  const power = Object.hasOwn(powers, command) ? powers[command] : undefined;
  if (!power) {
    process.stderr.write(`multipass: ${command} isn't simulated\n`);
    return 1;
  }
  const isAll = words.includes('--all');
  const purges = command === 'purge' || (command === 'delete' && words.some((word) => /^(?:-p|--purge)$/.test(word)));
  for (const name of command === 'purge' ? [...deleted] : (await chosen(isAll)).map(({ Hostname }) => Hostname)) {
    if (deleted.has(name) && power.includes('on')) {
      if (isAll) continue;
      throw new MachineError(`instance "${name}" is deleted`);
    }
    for (const to of purges ? powers.purge! : power) await switchInOrder(lab, name, to);
    if (purges || command === 'recover') deleted.delete(name);
    else if (command === 'delete') deleted.add(name);
  }
  if (power.includes('on')) await boot(process);
  return 0;
}
