import type { Task } from '../../api';
import { say } from '../../formats/message';
import { quoted } from '../../formats/words';
import { causeOf } from '../causes';
import { failuresBy } from '../failures';
import { shortList } from '../finding';
import type { Observation } from '../observation';
import { isRunning, nodeNameOf } from '../observation';
import type { ServiceRule, Symptom } from '../slots';
import { fullNetworkOf } from '../subnets';

/** Finds tasks whose node can't create or start the container. */
export const rejected: ServiceRule = (view) => {
  const found = failuresBy('rejected', view);
  if (!found) return undefined;
  const { name } = view;
  const { last, nodes, severity, evidence } = found;
  const error = last.Status.Err ?? '';
  const common = { severity, evidence, cause: error };
  if (/no space left on device/i.test(error)) {
    return {
      ...common,
      cause: `disk ${nodes}`,
      ...causeOf('disk-full', nodes, name),
      reason: say('disk full'),
      command: 'docker system df',
    };
  }
  if (/No such image|pull access denied|manifest (for .* not found|unknown)|failed to resolve reference/i.test(error)) {
    const holders = nodesWithImage(last, view.swarm);
    if (holders) return { ...common, cause: `${error} ${nodes}`, ...missingOnSomeNodes(last, name, nodes, holders) };
    return {
      ...common,
      ...causeOf('image-missing', last.Spec.ContainerSpec?.Image?.split('@')[0] ?? '', name, nodes),
      reason: say('no such image'),
      command: `docker service update --with-registry-auth --image IMAGE ${name}`,
    };
  }
  const path = /bind source path does not exist: (.+)/.exec(error)?.[1];
  if (path) {
    return {
      ...common,
      cause: `${error} ${nodes}`,
      ...causeOf('bind-path-missing', nodes, name, path),
      reason: say('no path {0}', path),
      ...(isFolder(path, last) && {
        fix: say('Create the folder on {0}, or constrain the service to the nodes that have it.', nodes),
        command: `mkdir -p ${quoted(path)}`,
      }),
    };
  }
  const isPort = /port is already allocated|address already in use/.test(error);
  const isCommand = /exec: .*(not found|no such file)/.test(error);
  return {
    ...common,
    // A node needs an address of its own on each network.
    cause: (error.includes('missing network attachments') && fullNetworkOf(view.service, view.swarm)?.Id) || error,
    ...causeOf('start-failed', name, nodes),
    reason: isPort ? say('host port in use') : isCommand ? say('no such command') : say("can't start"),
    command: `docker service ps --no-trunc ${name}`,
  };
};

function nodesWithImage({ Spec, NodeID }: Task, swarm: Observation): string {
  const image = Spec.ContainerSpec?.Image;
  const running = (swarm.tasks ?? []).filter(
    (task) => isRunning(task) && task.NodeID !== NodeID && task.Spec.ContainerSpec?.Image === image,
  );
  return shortList(running.map((task) => nodeNameOf(swarm, task)).sort());
}

/** Describes an image that only some nodes can't pull. The engine reports "No such image" for any failed pull. */
function missingOnSomeNodes(
  task: Task,
  name: string,
  nodes: string,
  holders: string,
): Omit<Symptom, 'severity' | 'evidence'> {
  const image = task.Spec.ContainerSpec?.Image ?? '';
  const [tagged = '', digest] = image.split('@');
  return {
    code: 'image-missing',
    reason: say("{0} can't pull", nodes),
    message: say("{0} can't pull the image {1} of {2}, although it runs on {3}.", nodes, tagged, name, holders),
    fix: digest
      ? say(
          "The name and the tag are right. Probably the disk of {0} is full; or it can't reach the registry, or has no login. A pull there shows the real error.",
          nodes,
        )
      : say(
          'The image has no digest, so it may exist only on {0}. Otherwise {1} has a full disk, no way to the registry or no login. A pull there shows the real error.',
          holders,
          nodes,
        ),
    command: `docker pull ${quoted(image)}`,
  };
}

/**
 * True if a bind source looks like a data folder. Creating a folder in place of a file would break the mount in another
 * way.
 */
function isFolder(path: string, { Spec }: Task): boolean {
  const { Target = '', ReadOnly } = Spec.ContainerSpec?.Mounts?.find(({ Source }) => Source === path) ?? {};
  const mayBeFile =
    /\.[^/]*$|file$|^\/(etc|dev|run|var\/run)\/|\/(s?bin|secrets?)\/|\/[^/]*(conf|config|key|cert|token|passwd|password)$/i;
  return !ReadOnly && !mayBeFile.test(path) && !mayBeFile.test(Target);
}
