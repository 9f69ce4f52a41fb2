// What the causes of a refused connection share.
import type { Service, Task } from '../../api';
import { say } from '../../formats/message';
import { minute } from '../../observation/ends';
import type { Observation } from '../../observation/observation';
import { byID, isRunning, nodeNameOf, tasksByService, timeInState } from '../../observation/observation';
import { shortList } from '../../observation/swarm-problem';
import type { ComposeService } from '../../stack/compose/types';
import type { Undecided } from '../connection-symptom';

/** Returns the parts of a running service that decide its ports, as a stack file has them. */
export function toPortSettings({ Spec, Endpoint }: Service): ComposeService {
  const { Image, Command, Args, Env = [], Configs = [], Mounts = [] } = Spec.TaskTemplate.ContainerSpec ?? {};
  return {
    image: Image,
    entrypoint: Command,
    command: Args,
    environment: Object.fromEntries(Env.map((variable) => [variable, ''])),
    configs: Configs.map(({ ConfigName, File }) => ({ source: ConfigName, target: File?.Name })),
    volumes: Mounts.map(({ Type = 'volume', Target }) => ({ type: Type, target: Target })),
    ports: Endpoint?.Ports?.map(({ PublishedPort, TargetPort }) => ({ published: PublishedPort, target: TargetPort })),
  };
}

/** Many images have no tools, so the command borrows the container's network. */
export const runBeside = ({ Status }: Task, command: string): string =>
  `docker run --rm --network container:${Status.ContainerStatus?.ContainerID?.slice(0, 12) ?? 'CONTAINER'} busybox ${command}`;

/** For so many milliseconds after its start, a server may not accept connections yet. */
const startTime = minute;

/** Returns the step that shows a server's ports, for a cause that they decide. */
export function listListeners(task: Task, swarm: Observation): Undecided {
  const undecided = say(
    'On {0}, list the server’s addresses and ports with "{1}", or let the network probe do that.',
    nodeNameOf(swarm, task),
    runBeside(task, 'netstat -ltn'),
  );
  return { undecided, server: byID(swarm.services, task.ServiceID)?.Spec.Name };
}

/** Says whether a server accepts connections on a port, if a probe has found its sockets. */
export function judgeSockets({ ID, Spec: { Name } }: Service, port: number, swarm: Observation) {
  const sockets = swarm.listeners?.get(ID);
  if (!sockets) return undefined;

  const listeners = sockets.filter(({ isUdp }) => !isUdp);
  const onPort = listeners.filter((listener) => listener.port === port);
  if (onPort.some(({ isLoopback }) => !isLoopback)) return { state: 'open' } as const;

  // A host and a port in a setting don't say which protocol the client uses.
  if (sockets.some((socket) => socket.isUdp && socket.port === port)) return undefined;

  const tasks = tasksByService(swarm).get(ID) ?? [];
  if (!tasks.some((task) => isRunning(task) && timeInState(task, swarm) >= startTime)) return undefined;

  if (onPort.length > 0) {
    const confirmed = say(
      '{0} listens on port {1} only at its loopback address, which no other container reaches.',
      Name,
      port,
    );
    return { state: 'loopback', confirmed, fix: say('Let {0} listen on 0.0.0.0.', Name) } as const;
  }

  const others = listeners.flatMap((listener) => (listener.isLoopback ? [] : listener.port)).sort((a, b) => a - b);
  const ports = shortList(others.map(String));
  return {
    state: 'closed',
    confirmed: ports
      ? say('{0} refuses connections on port {1}. It listens on {2}.', Name, port, ports)
      : say('{0} refuses connections on port {1}. It listens on no port that other containers reach.', Name, port),
    fix: ports
      ? say('Use port {0}, or let {1} listen on {2}.', ports, Name, port)
      : say('Let {0} listen on port {1}.', Name, port),
  } as const;
}
