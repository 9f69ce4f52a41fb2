// Imitates `vagrant`, which many projects use to create their swarm's machines.
import { messageOf } from '../../../api/errors';
import type { Process, Program } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { moreInput } from '../../../simulation/unix/input';
import { Expression } from '../../../simulation/unix/library/expression';
import { optionValue } from '../../../simulation/unix/option-value';
import { BrokenPipe } from '../../../simulation/unix/pipe';
import { formattedTime } from '../../../simulation/unix/programs/system/date';
import type { Run } from '../../../simulation/unix/run-command';
import { call, derive } from '../../../simulation/unix/run-command';
import { ownMachine } from '../../shell-tools/own-machine';
import { endReboots } from '../../shell-tools/reboot';
import { Guest, home } from './guest';
import type { Place } from './provision';
import { provisionerTypeAndName, runProvisioner, upload, writeHostsFile } from './provision';
import { trigger } from './triggers';
import { projectOf, version } from './vagrantfile';

/** The marker file that shows that a machine's provisioners have run. */
const provisionedFile = '/var/lib/vagrant/provisioned';

/** Vagrant options that take the next argument as their value. */
const valued = /^(?:-c|--command|--provider|--provision-with|--host|--name|--box-version|--output)$/;

/** Runs the provisioners that are due. With `isForced`, also reruns those that have run before. */
function* provision(place: Place, words: readonly string[], isForced: boolean): Run<void> {
  const { guest } = place;
  const chosen = optionValue(words, '--provision-with')?.split(',');
  if (guest.machine.managesHosts) yield* writeHostsFile(place);
  const hasRun = yield* guest.change((files) => files.exists(provisionedFile));
  const isDue = !words.includes('--no-provision') && (isForced || !hasRun || chosen !== undefined);
  if (isDue) yield* guest.change((files) => files.write(provisionedFile, ''));
  else if (hasRun) guest.say('Machine already provisioned. Run `vagrant provision` or use the `--provision` flag.');
  for (const one of guest.machine.provisioners) {
    const when = one.settings.text('run');
    const isMeant = chosen
      ? provisionerTypeAndName(one).some((name) => chosen.includes(name))
      : when === 'always' || (isDue && when !== 'never');
    if (isMeant) yield* runProvisioner(place, one);
  }
}

function* up(place: Place, words: readonly string[]): Run<void> {
  const { guest } = place;
  const { name, box } = guest.machine;
  if (box === undefined) throw new Error(`There are errors in the configuration of ${name}: A box must be specified.`);
  if (guest.isSaved) {
    yield* guest.save(false, place.guests);
    guest.say('Machine booted and ready!');
  }
  if (guest.isRunning) yield* guest.connect();
  else {
    yield* guest.node ? guest.power('on') : guest.create();
    yield* guest.boot();
  }
  yield* provision(place, words, words.includes('--provision'));
}

function* answerOf({ stdin }: Process): Run<string> {
  for (;;) {
    const text = stdin.take();
    if (text !== '') return text;
    if (stdin.ended) throw new Error('\nVagrant got no answer: vagrant destroy -f asks for none');
    yield moreInput(stdin);
  }
}

function* halt({ guest }: Place): Run<void> {
  if (guest.node) yield* endReboots(guest.process, [guest.node.Hostname]);
  yield* guest.find();
  if (!guest.isRunning && !guest.isSaved) return;
  guest.say(guest.isSaved ? 'Discarding saved state of VM...' : 'Attempting graceful shutdown of VM...');
  yield* guest.power('off');
}

/** The Vagrant commands that run for each machine in turn. Only `up` accepts a machine that isn't created yet. */
const commands: Readonly<Record<string, (place: Place, words: readonly string[]) => Run<void>>> = {
  up,
  halt,
  *suspend({ guest, guests }) {
    if (guest.isRunning) yield* guest.save(true, guests);
  },
  *resume(place, words) {
    const { isRunning, isSaved, machine } = place.guest;
    if (!isRunning && !isSaved)
      throw new Error(`${machine.name} is in the 'poweroff' state. Run \`vagrant up\` first.`);
    yield* up(place, words);
  },
  *reload(place, words) {
    yield* halt(place);
    yield* up(place, words);
  },
  *provision(place, words) {
    if (!place.guest.isRunning)
      return place.guest.say('VM is not currently running. Please, first bring it up with `vagrant up`.');
    yield* place.guest.connect();
    yield* provision(place, words, true);
  },
  rsync: ({ guest }) => guest.connect(),
  hostmanager: writeHostsFile,
  *destroy({ guest }, words) {
    const { process, machine } = guest;
    if (!words.some((word) => /^(?:-f|--force)$/.test(word))) {
      process.stdout(`    ${machine.name}: Are you sure you want to destroy the '${machine.name}' VM? [y/N] `);
      if (!/^y/i.test(yield* answerOf(process))) return guest.say(`The VM '${machine.name}' will not be destroyed.`);
    }
    guest.say('Destroying VM and associated drives...');
    yield* guest.power('remove');
  },
  // Prints the machine's own address. The real command prints a forwarded port on the host.
  *'ssh-config'({ guest: { process, machine, node } }) {
    process.stdout(`Host ${machine.name}\n  HostName ${node!.Address}\n  User vagrant\n  Port 22\n\n`);
    yield* [];
  },
};

const others = ['init', 'scp', 'ssh', 'status', 'upload', 'validate'];
const usage = `Usage: vagrant COMMAND [MACHINE...]\nCommands: ${[...Object.keys(commands), ...others].sort().join(', ')}\n`;

const state = ({ node, isRunning, isSaved }: Guest): string =>
  isSaved ? 'saved' : isRunning ? 'running' : node ? 'poweroff' : 'not created';

/** Returns a machine's lines of `vagrant status --machine-readable`, without the long descriptions. */
function facts(guest: Guest): string {
  const start = `${formattedTime(guest.process.sim.now, '%s')},${guest.machine.name}`;
  const told = ['metadata,provider,virtualbox', 'provider-name,virtualbox', `state,${state(guest).replace(' ', '_')}`];
  return [...told, `state-human-short,${state(guest)}`].map((line) => `${start},${line}\n`).join('');
}

function status(guests: readonly Guest[], words: readonly string[]): string {
  if (words.includes('--machine-readable')) return guests.map(facts).join('');
  const width = Math.max(25, ...guests.map(({ machine }) => machine.name.length));
  const rows = guests.map((guest) => `${guest.machine.name.padEnd(width)} ${state(guest)} (virtualbox)\n`);
  return `Current machine states:\n\n${rows.join('')}\n`;
}

/** Selects machines by name or by a regex such as `/node[1-3]/`. Selects all if no name is given. */
function chosenBy(names: readonly string[], guests: readonly Guest[]): readonly Guest[] {
  const fitting = names.map((name) => {
    const pattern = /^\/(.+)\/$/.exec(name)?.[1];
    const found = guests.filter(({ machine }) =>
      pattern ? Expression.of(pattern).test(machine.name) : machine.name === name,
    );
    if (found.length === 0)
      throw new Error(`The machine with the name '${name}' was not found configured for this Vagrant environment.`);
    return found;
  });
  return names.length === 0 ? guests : fitting.flat();
}

/** Returns the machine that a single-machine command targets. Throws if it is ambiguous or not running. */
function targetOf(chosen: readonly Guest[]): Guest {
  const guest = chosen.length === 1 ? chosen[0] : chosen.find(({ machine }) => machine.isPrimary);
  if (!guest) throw new Error('This command requires a specific VM name to target in a multi-VM environment.');
  if (!guest.isRunning)
    throw new Error(
      `VM must be ${guest.node ? 'running to open SSH connection' : 'created before running this command'}. Run \`vagrant up\` first.`,
    );
  return guest;
}

function* login(chosen: readonly Guest[], command: readonly string[]): Run {
  const guest = targetOf(chosen);
  yield* guest.connect();
  return yield* guest.login(command);
}

/** Imitates the plugin command `vagrant scp FROM TO`, where one side is `[MACHINE]:PATH`. */
function scp(process: Process, words: readonly string[], guests: readonly Guest[]): Run {
  const sides = words.map((word) => {
    const [, name, path] = /^([^/:]*):(.*)/s.exec(word) ?? [];
    if (path === undefined) return word;
    const { node } = targetOf(chosenBy(name ? [name] : [], guests));
    return `vagrant@${node!.Address}:${normalizePath(path.replace(/^~\/?/, ''), home)}`;
  });
  return call(derive(process, { argv: ['scp', '-r', ...sides] }));
}

function said(output: (text: string) => void, text: string): 0 {
  output(text);
  return 0;
}

/** Imitates `vagrant init [BOX]`. The generated Vagrantfile lacks the real one's comments. */
function init({ fs, cwd, stdout }: Process, box: string, words: readonly string[]): number {
  const name = optionValue(words, '--output') ?? 'Vagrantfile';
  const release = optionValue(words, '--box-version');
  const settings = [`box = "${box}"`, ...(release ? [`box_version = "${release}"`] : [])];
  const text = `Vagrant.configure("2") do |config|\n${settings.map((one) => `  config.vm.${one}\n`).join('')}end\n`;
  if (name === '-') return said(stdout, text);
  const path = normalizePath(name, cwd);
  if (fs.exists(path) && !words.some((word) => /^(?:-f|--force)$/.test(word)))
    throw new Error('`Vagrantfile` already exists in this directory. Remove it before\nrunning `vagrant init`.');
  fs.write(path, text);
  return said(stdout, 'A `Vagrantfile` has been placed in this directory.\n');
}

function* run(process: Process): Run {
  const [, verb = '', ...given] = process.argv;
  const end = given.includes('--') ? given.indexOf('--') : given.length;
  const words = given.slice(0, end);
  const names = words.filter((word, at) => !word.startsWith('-') && !valued.test(words[at - 1] ?? ''));
  if (/^(?:-v|--version|version)$/.test(verb)) return said(process.stdout, `Vagrant ${version}\n`);
  if (verb === 'box' || verb === 'plugin')
    return said(process.stderr, `# The simulation needs no ${verb} of Vagrant\n`);
  if (verb === '' || [verb, ...words].some((word) => /^(?:-h|--help|help)$/.test(word)))
    return said(process.stdout, usage);
  const each = Object.hasOwn(commands, verb) ? commands[verb] : undefined;
  if (!each && !others.includes(verb)) throw new Error(`vagrant ${verb} isn't simulated\n${usage.trimEnd()}`);
  if (verb === 'init') return init(process, names[0] ?? 'base', words);
  const host = yield* ownMachine(process);
  if (!host) throw new Error('This engine is a real one: vagrant makes machines of a simulated swarm alone');
  const project = yield* projectOf(process);
  const guests = project?.machines.map((machine) => new Guest(process, machine, host)) ?? [];
  for (const guest of guests) yield* guest.find();
  if (verb === 'ssh') {
    const line = optionValue(words, '-c', '--command');
    const command = line === undefined ? given.slice(end + 1) : [line];
    if (guests.some(({ node }) => node)) return yield* login(chosenBy(names, guests), command);
    // No Vagrant machine exists, so this falls back to plain ssh: the script expects machines that an earlier script
    // created.
    const name = names[0] ?? guests[0]?.machine.name ?? 'default';
    return yield* call(derive(process, { argv: ['ssh', `vagrant@${name}`, ...command] }));
  }
  if (!project)
    throw new Error(
      'A Vagrant environment or target machine is required to run this command: no Vagrantfile is at or above this folder.',
    );
  if (verb === 'scp') return yield* scp(process, names, guests);
  if (verb === 'upload') {
    const [source = '', destination = source.replace(/^.*\//, ''), name] = names;
    const guest = targetOf(chosenBy(name ? [name] : [], guests));
    process.stdout(`Uploading ${source} to ${destination}\n`);
    yield* upload({ guest, guests, folder: process.cwd }, source, destination);
    return said(
      process.stdout,
      `Upload has completed successfully!\n\n  Source: ${source}\n  Destination: ${destination}\n`,
    );
  }
  const chosen = chosenBy(names, guests).filter(
    ({ machine }) => verb !== 'up' || names.length > 0 || machine.startsAlone,
  );
  if (!each)
    return said(process.stdout, verb === 'status' ? status(chosen, words) : 'Vagrantfile validated successfully.\n');
  if (verb === 'up')
    for (const { machine } of chosen)
      process.stdout(`Bringing machine '${machine.name}' up with 'virtualbox' provider...\n`);
  for (const guest of verb === 'halt' || verb === 'destroy' ? chosen.toReversed() : chosen) {
    const place = { guest, guests, folder: project.folder };
    if (!guest.node && verb !== 'up') {
      guest.say('VM not created. Moving on...');
      continue;
    }
    yield* trigger(place, 'before', verb);
    yield* each(place, words);
    yield* trigger(place, 'after', verb);
  }
  return 0;
}

export const vagrant: Program = function* (process) {
  try {
    return yield* run(process);
  } catch (error) {
    if (!(error instanceof Error) || error instanceof BrokenPipe) throw error;
    process.stderr(`${messageOf(error)}\n`);
    return 1;
  }
};
