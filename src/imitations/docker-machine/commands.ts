import { optionValue } from '../../simulation/unix/option-value';

/** The commands of docker-machine 0.16.2 that are simulated. */
export const machineCommands: Readonly<Record<string, string>> = {
  active: 'Name the machine that DOCKER_HOST leads to',
  config: "Print docker's flags for a machine",
  create: 'Add a machine with an engine',
  env: 'Print the variables that point docker at a machine',
  inspect: "Print a machine's full record",
  ip: "Print a machine's address",
  kill: "Cut a machine's power",
  ls: 'Show each machine with its state',
  provision: "Set a machine's engine up again",
  'regenerate-certs': 'Give a machine new certificates',
  restart: 'Reboot a machine',
  rm: 'Delete a machine with its disk',
  scp: 'Carry files to or from a machine',
  ssh: 'Open a shell on a machine, or run one line there',
  start: 'Switch a machine on',
  status: 'Say whether a machine runs',
  stop: 'Shut a machine down',
  upgrade: 'Give a machine the newest engine',
  url: "Print the address of a machine's engine",
  version: "Print this program's release, or that of a machine's engine",
  help: 'Show this text',
};

/** The commands of the real docker-machine that aren't simulated. */
export const notSimulated = new Set(['mount']);

const lines = Object.entries(machineCommands)
  .map(([name, text]) => `  ${name.padEnd(18)}${text}\n`)
  .join('');

export const machineHelp = `Usage: docker-machine [OPTIONS] COMMAND [arg...]

Work with machines that have an engine.

Commands:
${lines}
The machines are those of the simulated swarm.
Run 'docker-machine COMMAND --help' for more information on a command.
`;

/** The options of `docker-machine create` and its drivers that take no value. */
export const createFlagsWithoutValue: ReadonlySet<string> = new Set(
  `swarm swarm-experimental swarm-master
  amazonec2-insecure-transport amazonec2-monitoring amazonec2-private-address-only amazonec2-request-spot-instance
  amazonec2-use-ebs-optimized-instance amazonec2-use-private-address azure-no-public-ip azure-static-public-ip azure-use-private-ip
  digitalocean-backups digitalocean-ipv6 digitalocean-monitoring digitalocean-private-networking google-preemptible
  google-use-existing google-use-internal-ip google-use-internal-ip-only hetzner-disable-public hetzner-disable-public-ipv4
  hetzner-disable-public-ipv6 hetzner-use-private-network hyperv-disable-dynamic-memory linode-create-private-ip
  openstack-config-drive openstack-insecure openstack-nova-network parallels-no-share softlayer-local-disk
  softlayer-private-net-only virtualbox-host-dns-resolver virtualbox-no-dns-proxy virtualbox-no-share virtualbox-no-vtx-check
  vmwarefusion-no-share xhyve-experimental-nfs-share xhyve-qcow2 xhyve-virtio-9p`
    .split(/\s+/)
    .map((name) => `--${name}`),
);

/**
 * Strips docker-machine's global options from the front of the arguments. They only affect its logging and where it
 * stores data.
 */
export function withoutGlobals(words: readonly string[]): readonly string[] {
  const [option = ''] = words;
  if (/^(?:-D|--debug|--native-ssh|--[a-z-]+=.*)$/.test(option)) return withoutGlobals(words.slice(1));
  const hasValue = /^(?:-s|--(?:storage-path|tls-[a-z-]+|github-api-token|bugsnag-api-token))$/.test(option);
  return hasValue ? withoutGlobals(words.slice(2)) : words;
}

/** The default SSH user of each driver that doesn't use boot2docker, and the environment variable that overrides it. */
const logins: ReadonlyMap<string, readonly [user: string, variable: string]> = new Map([
  ['amazonec2', ['ubuntu', 'AWS_SSH_USER']],
  ['azure', ['docker-user', 'AZURE_SSH_USER']],
  ['digitalocean', ['root', 'DIGITALOCEAN_SSH_USER']],
  ['generic', ['root', 'GENERIC_SSH_USER']],
  ['google', ['docker-user', 'GOOGLE_USERNAME']],
  ['openstack', ['root', 'OS_SSH_USER']],
]);

/** Returns the user that `docker-machine ssh` logs in as, on a machine created with these arguments. */
export function sshUserOf(
  driver: string,
  words: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): string {
  const [user = 'docker', variable = ''] = logins.get(driver) ?? [];
  return optionValue(words, `--${driver}-ssh-user`, '--google-username') || env[variable] || user;
}
