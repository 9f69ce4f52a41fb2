import type { Message } from '../checks/diagnostic';
import { say } from '../checks/diagnostic';
import { keyNote } from './key-notes';

/** Short summaries for the stack file keys that need no longer explanation. `*` matches any name. */
const summaries: Readonly<Record<string, Message>> = {
  version: say('Version of the file format. The newest one applies without it.'),
  services: say('Services of the stack: each has an image, and runs as one or more tasks.'),
  networks: say('Networks on which the services find each other.'),
  volumes: say('Volumes that keep data after a container ends.'),
  secrets: say('Passwords and keys that services read from files.'),
  configs: say('Configuration files that the swarm hands to its services.'),
  'services.*.image': say('Image of the containers. Each node pulls it from the registry.'),
  'services.*.command': say('Arguments of the program, in place of those of the image.'),
  'services.*.entrypoint': say('Program that the container runs, in place of that of the image.'),
  'services.*.environment': say('Environment variables of the containers.'),
  'services.*.env_file': say('Files with more environment variables.'),
  'services.*.deploy': say('Number of tasks, their placement, updates and restarts.'),
  'services.*.volumes': say('Volumes and folders that the containers see.'),
  'services.*.working_dir': say('Folder in which the program starts.'),
  'services.*.user': say('User that runs the program.'),
  'services.*.init': say('Runs a small init process that forwards signals and cleans up after child processes.'),
  'services.*.read_only': say('Keeps the container from writing to its own file system.'),
  'services.*.tmpfs': say('Folders in memory, which are empty at each start.'),
  'services.*.tty': say('Gives the program a terminal.'),
  'services.*.stdin_open': say('Keeps the standard input open.'),
  'services.*.stop_signal': say('Signal that asks the program to end; SIGTERM by default.'),
  'services.*.sysctls': say('Kernel parameters inside the containers.'),
  'services.*.ulimits': say('Limits for the processes, such as open files.'),
  'services.*.cap_add': say('Rights that the containers get in addition.'),
  'services.*.cap_drop': say('Rights that the containers lose.'),
  'services.*.dns': say('DNS servers for names that the swarm doesn’t know.'),
  'services.*.dns_search': say('Domains that complete short names.'),
  'services.*.extra_hosts': say('More names and addresses for the hosts file.'),
  'services.*.logging': say('Log driver of the containers, and its options.'),
  'services.*.logging.driver': say('Log driver, such as json-file or syslog.'),
  'services.*.logging.options': say('Options of the log driver.'),
  'services.*.isolation': say('Isolation of containers on Windows.'),
  'services.*.credential_spec': say('Credentials of a Windows service account.'),
  'services.*.credential_spec.file': say('File with the credentials.'),
  'services.*.credential_spec.registry': say('Registry key with the credentials.'),
  'services.*.credential_spec.config': say('Config with the credentials.'),
  'services.*.healthcheck.test': say('Command that checks the container. It is healthy when the command ends with 0.'),
  'services.*.healthcheck.interval': say('Time between two checks; 30 seconds by default.'),
  'services.*.healthcheck.timeout': say('Time after which a check has failed; 30 seconds by default.'),
  'services.*.healthcheck.retries': say('Failures in a row that make a container unhealthy; 3 by default.'),
  'services.*.healthcheck.start_interval': say('Time between two checks during the start period.'),
  'services.*.healthcheck.disable': say('Turns off the health check of the image.'),
  'services.*.deploy.update_config': say('Order, speed and safety of updates.'),
  'services.*.deploy.rollback_config': say('Order, speed and safety of rollbacks.'),
  'services.*.deploy.resources': say('Memory and CPUs that tasks reserve, and their limits.'),
  'services.*.deploy.placement': say('Nodes on which tasks may run.'),
  'services.*.deploy.placement.preferences.spread': say('Node label over whose values the tasks are spread.'),
  'services.*.deploy.resources.limits.cpus': say('Maximum number of CPUs for a task, such as 0.5.'),
  'services.*.deploy.resources.limits.memory': say(
    'Maximum memory for a task, such as 256M. The kernel ends a task that needs more.',
  ),
  'services.*.deploy.resources.limits.pids': say('Maximum number of processes in a container.'),
  'services.*.deploy.resources.reservations.cpus': say('CPUs that a node must have free for each task.'),
  'services.*.deploy.resources.reservations.memory': say('Memory that a node must have free for each task.'),
  'services.*.deploy.resources.reservations.generic_resources': say('Other resources that nodes offer, such as GPUs.'),
  'services.*.ports.target': say('Port inside the container.'),
  'services.*.ports.published': say('Port on the nodes.'),
  'services.*.ports.protocol': say('tcp or udp.'),
  'services.*.ports.mode': say('"ingress" opens the port on every node, "host" on the nodes that run a task.'),
  'services.*.networks.*.aliases': say('More names of the service on this network.'),
  'services.*.volumes.type': say('"volume", "bind" (a folder of the node) or "tmpfs" (memory).'),
  'services.*.volumes.source': say('Volume, or folder on the node.'),
  'services.*.volumes.target': say('Folder in the container.'),
  'services.*.volumes.read_only': say('Mounts it read-only.'),
  'services.*.secrets.source': say('Name of the secret in this file.'),
  'services.*.secrets.target': say('Name of the file under /run/secrets.'),
  'services.*.configs.source': say('Name of the config in this file.'),
  'services.*.configs.target': say('Path of the file in the container.'),
  'services.*.configs.uid': say('Owner of the file, as a number.'),
  'services.*.configs.gid': say('Group of the file, as a number.'),
  'services.*.configs.mode': say('Permissions of the file, such as 0440.'),
  'networks.*.driver': say('"overlay" spans all nodes, and is the default.'),
  'networks.*.driver_opts': say('Options of the driver, such as encrypted: "".'),
  'networks.*.attachable': say('Lets containers outside of services join.'),
  'networks.*.internal': say('Cuts the network off from the outside world.'),
  'networks.*.ipam': say('Addresses of the network.'),
  'networks.*.ipam.config': say('Subnets of the network.'),
  'networks.*.ipam.config.subnet': say('Subnet, such as 10.0.9.0/24.'),
  '*.*.name': say('Name in the swarm, without the name of the stack before it.'),
  '*.*.external': say('Uses an existing object. The stack neither creates nor removes it.'),
  '*.*.labels': say('Labels by which people and programs find the object.'),
  '*.*.file': say('File with the contents, relative to this stack file.'),
  '*.*.template_driver': say('"golang" fills in templates such as {{.Node.Hostname}}.'),
  'volumes.*.driver': say('Plugin that keeps the data; "local" keeps it on each node.'),
  'volumes.*.driver_opts': say('Options of the driver.'),
  'secrets.*.driver': say('Plugin that supplies the secret.'),
};

const sections = new Set(['services', 'networks', 'volumes', 'secrets', 'configs']);

/** Explains the key at a path such as `services web deploy replicas`. Returns undefined for user-chosen names. */
export function explainKey(keys: readonly string[]): Message | undefined {
  const [section = '', , ...rest] = keys;
  if (keys.length > 1 && !sections.has(section)) return undefined;
  const note = section === 'services' ? keyNote(rest) : undefined;
  const path = [section, ...(keys.length > 1 ? ['*'] : []), ...rest]
    .join('.')
    .replace(/^(services\.\*\.networks)\.[^.]+\./, '$1.*.');
  return note ?? summaries[path] ?? (section === 'services' ? undefined : summaries[path.replace(/^\w+/, '*')]);
}
