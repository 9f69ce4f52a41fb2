import type { LabNode } from '../../api';
import { isRefusal } from '../../client/transport';
import { contentOf } from '../../formats/octets';
import { Template, TemplateError } from '../../formats/template';
import { optionValue } from '../../simulation/unix/option-value';
import type { HostProcess, HostProgram } from '../../terminal/host-process';
import { hasAddress, isOn } from '../../terminal/shell/engines';
import {
  createFlagsWithoutValue,
  machineCommands,
  machineHelp,
  notSimulated,
  sshUserOf,
  withoutGlobals,
} from './commands';
import { environmentText } from './environment';
import { list } from './list';
import {
  driverOf,
  inspectedMachine,
  isActive,
  isToolCreated,
  keepNotes,
  MachineError,
  machine,
  machineEngineUrl,
  machineStateText,
  machines,
  missingMachineError,
  notesOf,
  optionPairs,
  parseMachineSize,
  usedMachine,
} from './machines';
import { boot, switchPowerCleanly } from './power';

/** Returns the folder that holds a machine's keys. In a simulation, `~/.docker` isn't the user's real folder. */
const storeOf = ({ env }: HostProcess, { Hostname }: Pick<LabNode, 'Hostname'>): string =>
  `${env.HOME ?? ''}/.docker/machine/machines/${Hostname}`;

const standIn = (kind: string): string => `-----BEGIN ${kind}-----\nU3dhcm1zY29wZQ==\n-----END ${kind}-----\n`;

/** Dummy versions of the files that docker reads with DOCKER_TLS_VERIFY. Simulated engines don't check them. */
const keyFiles = Object.entries({
  'ca.pem': standIn('CERTIFICATE'),
  'cert.pem': standIn('CERTIFICATE'),
  'key.pem': standIn('RSA PRIVATE KEY'),
});

async function writeCertificates({ files }: HostProcess, folder: string): Promise<void> {
  for (const [name, text] of keyFiles) {
    if (await files.kind(`${folder}/${name}`)) continue;
    await files.makeFolder(folder);
    await files.write(`${folder}/${name}`, text);
  }
}

/**
 * Removes only the dummy certificates, and their folder if it is then empty. A script may have pointed `HOME` at a
 * folder with real keys.
 */
async function removeCertificates({ files }: HostProcess, folder: string): Promise<void> {
  if (!(await files.kind(folder))) return;
  for (const [name, text] of keyFiles)
    if ((await files.read(`${folder}/${name}`).then(contentOf, String)) === text)
      await files.remove(`${folder}/${name}`);
  if ((await files.list(folder)).length === 0) await files.remove(folder);
}

function environment(process: HostProcess, words: readonly string[]): Promise<number> {
  const shell = optionValue(words, '--shell') || 'bash';
  const [name] = words.filter((word, index) => !word.startsWith('-') && words[index - 1] !== '--shell');
  const print = (node?: LabNode): number => {
    const noProxy =
      node && words.includes('--no-proxy') ? [process.env.NO_PROXY || [], node.Address].flat().join() : undefined;
    const own = node && { name: node.Hostname, url: machineEngineUrl(node), folder: storeOf(process, node) };
    process.stdout.write(environmentText(own, shell, noProxy));
    return 0;
  };
  if (words.includes('-u') || words.includes('--unset')) return Promise.resolve(print());
  return usedMachine(process, name).then(async (node) => {
    if (node.power === 'off') throw new MachineError(`Error checking TLS connection: Host is not running`);
    await writeCertificates(process, storeOf(process, node));
    return print(node);
  });
}

/** Picks the machine names out of the arguments of `create` or `inspect`, skipping options and their values. */
function names(words: readonly string[]): string[] {
  return words.filter((word, index) => {
    const before = words[index - 1] ?? '';
    return (
      !word.startsWith('-') && (!before.startsWith('-') || before.includes('=') || createFlagsWithoutValue.has(before))
    );
  });
}

/** Returns true if docker-machine knows a machine of this name: one that it created, or a node of the swarm. */
async function exists(process: HostProcess, name: string): Promise<boolean> {
  const found = (await machines(process)).find(({ Hostname }) => Hostname === name);
  return found !== undefined && (found.ID !== undefined || isToolCreated(found));
}

/** Picks a new machine's address: the requested one if it is free, or else the first free one in VirtualBox's range. */
function freeAddress(there: readonly LabNode[], words: readonly string[]): { readonly address?: string } {
  const given = optionValue(words, '--generic-ip-address');
  const network = /^(?:\d+\.){3}/.exec(optionValue(words, '--virtualbox-hostonly-cidr') ?? '')?.[0] ?? '192.168.99.';
  const usual = Array.from({ length: 155 }, (_, index) => `${network}${100 + index}`);
  const address = [...(given === undefined ? [] : [given]), ...usual].find(
    (one) => !there.some((node) => hasAddress(node, one)),
  );
  return address === undefined ? {} : { address };
}

/** Matches `-f` and `--force`. Go's flags may have one dash or two. */
const isForce = (word: string): boolean => /^--?f(?:orce)?$/.test(word);

/** Converts the `--engine-*` options of `docker-machine create` into dockerd flags. */
const engineFlags = (words: readonly string[]): string[] =>
  ['insecure-registry', 'registry-mirror', 'opt'].flatMap((option) =>
    optionPairs(words, `--engine-${option}`).map(
      ([name, value]) => `--${option === 'opt' ? `${name} ${value}` : `${option} ${name}`}`,
    ),
  );

async function create(process: HostProcess, words: readonly string[]): Promise<number> {
  // Driver flags contain a hyphen, so any other single-word flag is unknown.
  const unknown = words.find((word) => /^--?(?!(?:d|driver|h|help|swarm)$)[a-z]+$/.test(word));
  if (unknown) throw new MachineError(`flag provided but not defined: ${unknown.replace('--', '-')}`);
  const { env } = process;
  const driver = optionValue(words, '--driver', '-d') ?? (env.MACHINE_DRIVER || 'virtualbox');
  // Any well-formed driver name is accepted, since plugins can add drivers.
  if (!/^[a-z][\w-]*$/.test(driver))
    throw new MachineError(
      `Driver "${driver}" not found. Do you have the plugin binary "docker-machine-driver-${driver}" accessible in your PATH?`,
    );
  const [name, ...others] = names(words);
  if (name === undefined) throw new MachineError('Error: No machine name specified');
  if (others.length > 0) throw new MachineError(`Invalid command line. Found extra arguments [${others.join(' ')}]`);
  if (!/^[a-zA-Z0-9][a-zA-Z0-9.-]*$/.test(name))
    throw new MachineError(
      `Error creating machine: Invalid hostname specified. Allowed hostname chars are: 0-9a-zA-Z . -`,
    );
  if (await exists(process, name)) throw new MachineError(`Docker machine "${name}" already exists`);
  const there = await machines(process);
  process.stdout.write('Running pre-create checks...\nCreating machine...\n');
  const genericResources = optionPairs(words, '--engine-opt').flatMap(([option, value]) => {
    const [kind, count] = option === 'node-generic-resource' ? value.split('=') : [];
    return kind && Number(count) > 0 ? [{ DiscreteResourceSpec: { Kind: kind, Value: Number(count) } }] : [];
  });
  const given = optionPairs(words, '--engine-label');
  const labels = { ...Object.fromEntries(given), provider: driver };
  const isLocal = /^(?:hyperv|virtualbox)$/.test(driver);
  const cpus = optionValue(words, `--${driver}-cpu-count`) ?? (env.VIRTUALBOX_CPU_COUNT || '1');
  const memory = optionValue(words, `--${driver}-memory`) ?? (env.VIRTUALBOX_MEMORY_SIZE || '1024');
  const size = isLocal ? parseMachineSize(cpus, `${memory}m`) : {};
  const { lab } = process.engine();
  const place = { ...freeAddress(there, words), ...(driver === 'virtualbox' && { hasNat: true }) };
  if (!there.some(({ Hostname }) => Hostname === name))
    await lab.addNode({ name, join: false, labels, genericResources, ...size, ...place });
  const user = sshUserOf(driver, words, env);
  await keepNotes(process, name, { driver, user, labels: given.map((pair) => pair.join('=')), ...size });
  await writeCertificates(process, storeOf(process, { Hostname: name }));
  const flags = engineFlags(words);
  if (flags.length > 0) await lab.storeFiles(name, { '/etc/default/docker': `DOCKER_OPTS="${flags.join(' ')}"\n` });
  process.stdout.write(
    `(${name}) It is a simulated machine, and in no swarm yet.\nWaiting for machine to be running, this may take a few minutes...\n` +
      `Detecting operating system of created instance...\n${reached}${certificates}` +
      'Checking connection to Docker...\nDocker is up and running!\n' +
      `To see how to connect your Docker Client to the Docker Engine running on this virtual machine, run: docker-machine env ${name}\n`,
  );
  return 0;
}

/** Returns true if the next input line is `y` or `yes`. Only the first line counts, since `yes |` sends many. */
async function agrees({ stdin }: HostProcess): Promise<boolean> {
  const [line = ''] = new TextDecoder().decode(await stdin.read()).split('\n');
  return /^y(?:es)?$/i.test(line.trim());
}

async function remove(process: HostProcess, words: readonly string[]): Promise<number> {
  const wanted = words.filter((word) => !word.startsWith('-'));
  if (wanted.length === 0) throw new MachineError('Error: Expected to get one or more machine names as arguments');
  const { stdout, stderr } = process;
  stdout.write(
    `About to remove ${wanted.join(', ')}\nWARNING: This action will delete both local reference and remote instance.\n`,
  );
  if (!words.some((word) => word === '-y' || isForce(word))) {
    stdout.write('Are you sure? (y/n): ');
    if (!(await agrees(process))) return 0;
  }
  const isForced = words.some(isForce);
  let status = 0;
  for (const name of wanted) {
    if (!(await exists(process, name))) {
      stderr.write(`Error removing host "${name}": ${missingMachineError(name).message}\n`);
      if (isForced) stderr.write(`Can't remove "${name}"\n`);
      else status = 1;
      continue;
    }
    await process.engine().lab.power(name, 'remove');
    await removeCertificates(process, storeOf(process, { Hostname: name }));
    stdout.write(`Successfully removed ${name}\n`);
  }
  return status;
}

/** Looks up all machines that a command names, so that a wrong name fails before any machine is changed. */
async function usedMachines(process: HostProcess, words: readonly string[], find = usedMachine): Promise<LabNode[]> {
  const found: LabNode[] = [];
  for (const name of words.length === 0 ? [undefined] : words) found.push(await find(process, name));
  return found;
}

const reached = 'Waiting for SSH to be available...\nDetecting the provisioner...\n';
const certificates =
  'Copying certs to the local machine directory...\nCopying certs to the remote machine...\nSetting Docker configuration on the remote daemon...\n';

function power(to: readonly ('on' | 'off')[], doing: string, done: string) {
  return async (process: HostProcess, words: readonly string[]): Promise<number> => {
    const { stdout, stderr } = process;
    let status = 0;
    for (const [at, node] of (await usedMachines(process, words)).entries()) {
      const name = words[at] ?? 'default';
      stdout.write(`${doing} "${name}"...\n`);
      // Report "already running" or "already stopped" only for machines that docker-machine created. A script that
      // starts an earlier script's machines expects them to be off.
      if (to.every((state) => (state === 'on') === isOn(node)) && isToolCreated(node)) {
        stderr.write(`Machine "${name}" is already ${machineStateText(node).toLowerCase()}.\n`);
        status = 1;
        continue;
      }
      const { lab } = process.engine();
      for (const state of to)
        await (done === 'killed' ? lab.power(node.Hostname, state) : switchPowerCleanly(lab, node.Hostname, state));
      if (to.includes('on')) await boot(process);
      if (to.length === 1) stdout.write(`Machine "${name}" was ${done}.\n`);
      if (to.includes('on')) stdout.write(reached);
    }
    const hint = 'machines may have new IP addresses. You may need to re-run the `docker-machine env` command.';
    if (status === 0 && to.includes('on')) stdout.write(`${to.length === 1 ? 'Started' : 'Restarted'} ${hint}\n`);
    return status;
  };
}

/** Builds a command that only prints `text` for each machine, since simulated machines need no provisioning. */
function provision(text: string) {
  return async (process: HostProcess, words: readonly string[]): Promise<number> => {
    for (const name of words.filter((word) => !word.startsWith('-'))) {
      await usedMachine(process, name);
      process.stdout.write(text);
    }
    return 0;
  };
}

/**
 * Builds a command that prints one line per named machine. If `stopped` is given, it is the error for a machine that
 * isn't running.
 */
function each(line: (node: LabNode) => string, stopped?: string) {
  return async (process: HostProcess, words: readonly string[]): Promise<number> => {
    const all = await usedMachines(process, words, stopped ? usedMachine : machine);
    const able = all.filter((node) => !stopped || isOn(node));
    for (const node of able) process.stdout.write(`${line(node)}\n`);
    if (able.length < all.length) throw new MachineError(stopped);
    return 0;
  };
}

const commands: Readonly<Record<string, (process: HostProcess, words: readonly string[]) => Promise<number>>> = {
  ls: list,
  ip: each(({ Address }) => Address, 'Error getting IP address: Host is not running'),
  url: each(machineEngineUrl, 'Host is not running'),
  status: each(machineStateText),
  async config(process, [name]) {
    const node = await usedMachine(process, name);
    if (!isOn(node)) throw new MachineError('Error running connection boilerplate: Host is not running');
    const folder = storeOf(process, node);
    await writeCertificates(process, folder);
    const files = `--tlscacert="${folder}/ca.pem"\n--tlscert="${folder}/cert.pem"\n--tlskey="${folder}/key.pem"`;
    process.stdout.write(`--tlsverify\n${files}\n-H=${machineEngineUrl(node)}\n`);
    return 0;
  },
  async inspect(process, words) {
    const format = optionValue(words, '--format', '-f');
    const node = await inspectedMachine(process, names(words)[0]);
    const { Hostname, Address, power: state } = node;
    const StorePath = storeOf(process, node);
    const { labels = [], cpus, memoryBytes, user = 'docker' } = notesOf(node);
    const login = { SSHUser: user, SSHPort: 22, SSHKeyPath: `${StorePath}/id_rsa` };
    const size = memoryBytes && { CPU: cpus, Memory: memoryBytes / 2 ** 20 };
    const known = {
      ConfigVersion: 3,
      Driver: { IPAddress: Address, PrivateIPAddress: Address, MachineName: Hostname, ...login, ...size },
      DriverName: driverOf(node),
      HostOptions: {
        EngineOptions: { Labels: labels, TlsVerify: true },
        AuthOptions: {
          CaCertPath: `${StorePath}/ca.pem`,
          ClientKeyPath: `${StorePath}/key.pem`,
          ClientCertPath: `${StorePath}/cert.pem`,
          StorePath,
        },
      },
      Name: Hostname,
      State: state,
    };
    process.stdout.write(`${format ? new Template(format).execute(known) : JSON.stringify(known, undefined, 4)}\n`);
    return 0;
  },
  env: environment,
  create,
  rm: remove,
  start: power(['on'], 'Starting', 'started'),
  stop: power(['off'], 'Stopping', 'stopped'),
  kill: power(['off'], 'Killing', 'killed'),
  restart: power(['off', 'on'], 'Restarting', 'restarted'),
  provision: provision(reached + certificates),
  upgrade: provision(`${reached}Upgrading docker...\n`),
  async 'regenerate-certs'(process, words) {
    if (!words.some(isForce)) {
      process.stdout.write('Regenerate TLS machine certs?  Warning: this is irreversible. (y/n): ');
      if (!(await agrees(process))) return 0;
    }
    process.stdout.write('Regenerating TLS certificates\n');
    return provision(`${reached}${certificates}`)(process, words);
  },
  async active(process) {
    const found = (await machines(process)).find((node) => isActive(process, node));
    if (!found) throw new MachineError('No active host found');
    process.stdout.write(`${found.Hostname}\n`);
    return 0;
  },
  async version(process, [name]) {
    const engine = name && process.engine(machineEngineUrl(await usedMachine(process, name)));
    const version = engine ? (await engine.system.info()).ServerVersion : 'docker-machine version 0.16.2, simulated';
    process.stdout.write(`${version}\n`);
    return 0;
  },
};

/**
 * The program `docker-machine`, which manages the simulated machines as the talk does (TALK-17). The shell itself
 * handles `docker-machine ssh`.
 */
export const dockerMachine: HostProgram = async (process) => {
  const [name = 'help', ...words] = withoutGlobals(process.args);
  const { stdout, stderr } = process;
  const command = /^(?:-v|--version)$/.test(name) ? 'version' : name;
  const run = Object.hasOwn(commands, command) ? commands[command] : undefined;
  if (['help', '-h', '--help'].includes(name)) {
    stdout.write(machineHelp);
    return 0;
  }
  if (run && words.some((word) => word === '-h' || word === '--help')) {
    stdout.write(`Usage: docker-machine ${name} [OPTIONS] [arg...]\n\n${machineCommands[name]}\n`);
    return 0;
  }
  if (!run) {
    const why = notSimulated.has(name) ? `"${name}" is not simulated` : `"${name}" is not a docker-machine command`;
    stderr.write(`docker-machine: ${why}. See "docker-machine --help".\n`);
    return 1;
  }
  try {
    return await run(process, words);
  } catch (error) {
    if (!(error instanceof MachineError || error instanceof TemplateError) && !isRefusal(error)) throw error;
    stderr.write(`${error.message}\n`);
    return 1;
  }
};
