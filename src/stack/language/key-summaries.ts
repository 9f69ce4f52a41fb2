import type { Message } from '../checks/file-problem';
import { say } from '../checks/file-problem';
import { keyNote } from './key-notes';

/** Short summaries for the stack file keys that need no longer explanation. `*` matches any name. */
const summaries: Readonly<Record<string, Message>> = {
  version: say('Version of the file format. If you omit it, Docker uses the newest version.'),
  services: say('Services of the stack: each has an image, and runs as one or more tasks.'),
  networks: say('Networks on which the services find each other.'),
  volumes: say('Volumes that keep data after a container ends.'),
  secrets: say('Passwords and keys that services read from files.'),
  configs: say('Configuration files that the swarm hands to its services.'),
  'services.*.image': say('Image of the containers. Each node pulls it from the registry.'),
  'services.*.command': say('Overrides the image’s default command (CMD).'),
  'services.*.entrypoint': say('Overrides the image’s entrypoint, the executable that the container runs.'),
  'services.*.environment': say('Environment variables of the containers.'),
  'services.*.env_file': say('Files with more environment variables.'),
  'services.*.deploy': say('Number of tasks, their placement, updates and restarts.'),
  'services.*.volumes': say('Volumes and folders to mount in the containers.'),
  'services.*.working_dir': say('Working directory of the container’s process.'),
  'services.*.user': say('User that the container’s process runs as.'),
  'services.*.init': say('Runs a small init process that forwards signals and cleans up after child processes.'),
  'services.*.read_only': say('Keeps the container from writing to its own file system.'),
  'services.*.tmpfs': say('In-memory folders (tmpfs), which are empty at each start.'),
  'services.*.tty': say('Allocates a terminal (TTY) for the container.'),
  'services.*.stdin_open': say('Keeps the standard input open.'),
  'services.*.stop_signal': say('Signal that asks the process to stop; SIGTERM by default.'),
  'services.*.sysctls': say('Kernel parameters inside the containers.'),
  'services.*.ulimits': say('Limits for the processes, such as open files.'),
  'services.*.cap_add': say('Linux capabilities to add to the containers.'),
  'services.*.cap_drop': say('Linux capabilities to remove from the containers.'),
  'services.*.dns': say('DNS servers for names that the swarm doesn’t know.'),
  'services.*.dns_search': say('DNS search domains, which are appended to short host names.'),
  'services.*.extra_hosts': say('Additional entries for the container’s /etc/hosts.'),
  'services.*.logging': say('Log driver of the containers, and its options.'),
  'services.*.logging.driver': say('Log driver, such as json-file or syslog.'),
  'services.*.logging.options': say('Options of the log driver.'),
  'services.*.isolation': say('Isolation of containers on Windows.'),
  'services.*.credential_spec': say('Credentials of a Windows service account.'),
  'services.*.credential_spec.file': say('File with the credentials of a Windows service account.'),
  'services.*.credential_spec.registry': say('Windows registry key with the credentials of a service account.'),
  'services.*.credential_spec.config': say('Config with the credentials of a Windows service account.'),
  'services.*.healthcheck.test': say('Health check command. The container is healthy when the command exits with 0.'),
  'services.*.healthcheck.interval': say('Time between two health checks; 30 seconds by default.'),
  'services.*.healthcheck.timeout': say('Time after which a health check times out; 30 seconds by default.'),
  'services.*.healthcheck.retries': say(
    'Number of failed health checks in a row that make a container unhealthy; 3 by default.',
  ),
  'services.*.healthcheck.start_interval': say('Time between two health checks during the start period.'),
  'services.*.healthcheck.disable': say('Turns off the health check of the image.'),
  'services.*.deploy.update_config': say('How the swarm rolls out an update: order, speed and failure handling.'),
  'services.*.deploy.rollback_config': say('How the swarm rolls back an update: order, speed and failure handling.'),
  'services.*.deploy.resources': say('Memory and CPUs that tasks reserve, and their limits.'),
  'services.*.deploy.placement': say('Nodes on which tasks may run.'),
  'services.*.deploy.placement.preferences.spread': say(
    'Node label to spread by. Each value of the label gets an equal number of tasks.',
  ),
  'services.*.deploy.resources.limits.cpus': say('Maximum number of CPUs for a task, such as 0.5.'),
  'services.*.deploy.resources.limits.memory': say(
    'Maximum memory for a task, such as 256M. The kernel kills a task that needs more.',
  ),
  'services.*.deploy.resources.limits.pids': say('Maximum number of processes in a container.'),
  'services.*.deploy.resources.reservations.cpus': say('CPUs that a node must have free for each task.'),
  'services.*.deploy.resources.reservations.memory': say('Memory that a node must have free for each task.'),
  'services.*.deploy.resources.reservations.generic_resources': say('Other resources that nodes offer, such as GPUs.'),
  'services.*.ports.target': say('Port inside the container.'),
  'services.*.ports.published': say('Port that is published on the nodes.'),
  'services.*.ports.protocol': say('Protocol of the port: tcp or udp.'),
  'services.*.ports.mode': say(
    '"ingress" opens the port on every node. "host" opens it only on the nodes that run a task.',
  ),
  'services.*.networks.*.aliases': say('Additional DNS names of the service on this network.'),
  'services.*.volumes.type': say('Type of the mount: "volume", "bind" (a folder of the node) or "tmpfs" (memory).'),
  'services.*.volumes.source': say('Source of the mount: a volume name, or a path on the node.'),
  'services.*.volumes.target': say('Path of the mount in the container.'),
  'services.*.volumes.read_only': say('Makes the mount read-only.'),
  'services.*.secrets.source': say('Name of the secret, as declared at the top level of this file.'),
  'services.*.secrets.target': say('Name of the file under /run/secrets.'),
  'services.*.configs.source': say('Name of the config, as declared at the top level of this file.'),
  'services.*.configs.target': say('Path of the file in the container.'),
  'services.*.configs.uid': say('Numeric user ID of the file’s owner.'),
  'services.*.configs.gid': say('Numeric ID of the file’s group.'),
  'services.*.configs.mode': say('Permissions of the file, such as 0440.'),
  'networks.*.driver': say('Network driver. The default, "overlay", spans all nodes.'),
  'networks.*.driver_opts': say('Options of the driver, such as encrypted: "".'),
  'networks.*.attachable': say('Lets standalone containers join the network.'),
  'networks.*.internal': say('Cuts the network off from the outside world.'),
  'networks.*.ipam': say('IP address settings of the network.'),
  'networks.*.ipam.config': say('Subnets of the network.'),
  'networks.*.ipam.config.subnet': say('Subnet, such as 10.0.9.0/24.'),
  '*.*.name': say('Exact name in the swarm. Docker doesn’t add the stack’s name as a prefix.'),
  '*.*.external': say('Uses an existing object. The stack neither creates nor removes it.'),
  '*.*.labels': say('Labels that you and your tools can use to find the object.'),
  '*.*.file': say('File with the contents of the secret or config, relative to this stack file.'),
  '*.*.template_driver': say(
    'Template driver. With "golang", Docker fills in placeholders such as {{.Node.Hostname}}.',
  ),
  'volumes.*.driver': say('Volume driver. The default, "local", stores the data separately on each node.'),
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
