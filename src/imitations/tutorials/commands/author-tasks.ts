import { parseHost } from '../../../terminal/docker/hosts';
import type { HostProcess } from '../../../terminal/host-process';
import { sayGuess } from '../notes';
import { isRemoval } from './removals';

/**
 * Matches the name of a task's container, which may follow `container:` and may be followed by a path:
 * `web.1.7k2wfu4gr6yn1pj9h3bt52x46:/etc`, `web.1.<ID>`.
 */
const ofTask =
  /(?<=^|^(?:--\w+=)?container:)([\w.-]+)\.(\d+|[0-9a-z]{25})\.([0-9a-z]{25}|[0-9a-z]{12}|<[^>]+>|x{3,})(?=:|$)/;

/**
 * Returns a client for a manager of the command's swarm, with the services and tasks, which workers can't list, and the
 * local node ID and containers. Returns undefined outside a swarm.
 */
async function managerOf({ engine, env }: HostProcess) {
  const own = engine(parseHost(env.DOCKER_HOST ?? ''));
  const { ControlAvailable, NodeID, RemoteManagers } = (await own.system.info()).Swarm;
  if (!RemoteManagers?.[0]) return undefined;
  const manager = ControlAvailable ? own : engine(`tcp://${RemoteManagers[0].Addr.replace(/:\d+$/, '')}:2375`);
  return {
    manager,
    here: NodeID,
    containers: await own.containers.list(),
    services: await manager.services.list(),
    tasks: await manager.tasks.list(),
  };
}

/**
 * Replaces the author's task containers in a command with this swarm's containers of the same service and slot. If the
 * first one is on another machine, the command is sent there, because the author must have logged in there.
 */
export async function withOwnTask(process: HostProcess): Promise<HostProcess> {
  const { env } = process;
  if (!process.args.some((word) => ofTask.test(word))) return process;
  if (isRemoval(['docker', ...process.args])) return process;
  const swarm = await managerOf(process).catch(() => undefined);
  if (!swarm) return process;
  const { manager, here, containers, services, tasks } = swarm;
  const args = [...process.args];
  let place: HostProcess['env'] | undefined;
  for (const [at, word] of args.entries()) {
    const [given, name, slot, id] = ofTask.exec(word) ?? [];
    if (given === undefined) {
      // A command for a local container stays on this machine: `docker exec db ping web.1.<ID>`.
      if (
        !place &&
        containers.some(({ Id, Names }) => (word.length > 2 && Id.startsWith(word)) || Names.includes(`/${word}`))
      )
        place = env;
      continue;
    }
    const service = services.find(({ Spec }) => Spec.Name === name);
    // A task on a node that is down stays in the running state, so check its desired state too.
    const running = tasks.filter(
      ({ ServiceID, Status, DesiredState }) =>
        ServiceID === service?.ID && Status.State === 'running' && DesiredState === 'running',
    );
    // The containers of a global service have a node ID instead of the slot number.
    const task = service?.Spec.Mode?.Global
      ? (running.find(({ NodeID }) => NodeID === here) ?? running[0])
      : running.find(({ Slot }) => Slot === Number(slot));
    if (!task?.NodeID || tasks.some(({ ID }) => ID === id)) {
      place ??= env;
      continue;
    }
    const own = `${name}.${task.Slot || task.NodeID}.${task.ID}`;
    const { Hostname } = (await manager.nodes.inspect(task.NodeID)).Description;
    sayGuess({ process }, `# ${given} is a container of the script's author: here it is ${own} on ${Hostname}\n`);
    args[at] = word.replace(given, own);
    place ??= task.NodeID === here ? env : { ...env, DOCKER_HOST: `tcp://${Hostname}:2375` };
  }
  return { ...process, args, env: place ?? env };
}
