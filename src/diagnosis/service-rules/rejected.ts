import type { Task } from '../../api';
import { groupBy } from '../../formats/collections';
import { suggestImage } from '../../formats/image-names';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import { minute } from '../../observation/ends';
import { failuresByEnd } from '../../observation/failures';
import { hostnameOf, shortList } from '../../observation/finding';
import type { Advice } from '../../observation/fixes';
import { changeFix, hasNeverStarted, joinSentences, localSources, writtenSources } from '../../observation/fixes';
import { hadContainer } from '../../observation/history/tasks';
import type { Observation } from '../../observation/observation';
import { byID, isGlobal, isRunning, millisecondsSince, nodeNameOf, takesTasks } from '../../observation/observation';
import { buildTargets, nodePlatform } from '../../observation/platforms';
import { pullAdvice } from '../../observation/pull-advice';
import { pullErrorIn } from '../../observation/pull-errors';
import type { ServiceRule, ServiceView, Symptom } from '../../observation/slots';
import { fullNetworkOf, subnetsOf } from '../../observation/subnets';
import { describeImageMissing } from '../../rules/images/image-missing';
import { describeBindPathMissing } from '../../rules/tasks/bind-path-missing';
import { describeDiskFull } from '../../rules/tasks/disk-full';
import { describeStartFailed } from '../../rules/tasks/start-failed';
import { memoizeByObject } from '../../simulation/runtime/once';
import { vxlanIDList } from '../../simulation/swarm/allocator/networks';

/** Finds tasks whose node can't create or start the container. */
export const rejected: ServiceRule = (view) => {
  const found = failuresByEnd('rejected', view);
  if (!found) return undefined;
  const { name } = view;
  const { last, nodes, severity, evidence } = found;
  const error = last.Status.Err ?? '';
  const common = { severity, evidence, cause: error };
  if (/no space left on device/i.test(error)) {
    return {
      ...common,
      cause: `disk ${nodes}`,
      ...describeDiskFull(nodes, name),
      reason: say('disk full'),
      command: 'docker system df',
    };
  }
  const node = byID(view.swarm.nodes, last.NodeID);
  if (
    node &&
    /no matching manifest|no match for platform|not match the specified platform|exec format error/.test(error)
  )
    return {
      ...common,
      ...describeStartFailed(name, nodes),
      reason: say("its image isn't built for {0}", nodePlatform(node)),
      fix: say("The image isn't built for {0}. Build it for {1}.", nodePlatform(node), buildTargets(last, [node])),
    };
  const pull = pullErrorIn(error);
  if (pull === 'image') return { ...common, ...missingImage(last, nodes, view) };
  if (pull) {
    const [image = ''] = last.Spec.ContainerSpec?.Image?.split('@') ?? [];
    return { ...common, ...describeImageMissing(image, name, nodes), ...pullAdvice(pull, nodes) };
  }
  if (error.includes('error creating vxlan interface: file exists'))
    return {
      ...common,
      cause: `${error} ${nodes}`,
      ...describeStartFailed(name, nodes),
      reason: say('leftover VXLAN interface'),
      ...vxlanFix(last, nodes, view.swarm),
    };
  const path = /bind source path does not exist: (.+)/.exec(error)?.[1];
  if (path) {
    return {
      ...common,
      cause: `${error} ${nodes}`,
      ...describeBindPathMissing(nodes, name, path),
      reason: say('no path {0}', path),
      ...pathFix(path, last, nodes, view),
    };
  }
  const isPort = /port is already allocated|address already in use/.test(error);
  const isCommand = /exec: .*(not found|no such file)/.test(error);
  return {
    ...common,
    // Attribute "missing network attachments" to a full subnet, if there is one: a node needs its own address on each
    // network.
    cause: (error.includes('missing network attachments') && fullNetworkOf(view.service, view.swarm)?.Id) || error,
    ...describeStartFailed(name, nodes),
    reason: isPort ? say('host port in use') : isCommand ? say('no such command') : say("can't start"),
    command: `docker service ps --no-trunc ${quoteIfNeeded(name)}`,
  };
};

const nodesOf = (tasks: readonly Task[], swarm: Observation): string =>
  shortList(tasks.map((task) => nodeNameOf(swarm, task)).sort());

const startedByImage = memoizeByObject(({ tasks = [] }: Observation) =>
  groupBy(tasks.filter(hadContainer), ({ Spec }) => Spec.ContainerSpec?.Image),
);

/**
 * Explains a failed pull whose error doesn't tell the cause, such as "No such image". Only other evidence can show that
 * the name is right.
 */
function missingImage(task: Task, nodes: string, view: ServiceView): Omit<Symptom, 'severity' | 'evidence'> {
  const { name, swarm } = view;
  const image = task.Spec.ContainerSpec?.Image ?? '';
  const [tagged = '', digest] = image.split('@');
  const usual = { ...describeImageMissing(tagged, name, nodes), reason: say('no such image') };
  const started = startedByImage(swarm).get(image) ?? [];
  if (!digest && started.length === 0) return { ...usual, ...nameFix(tagged, usual.fix, view) };
  const pull = (fix: Message) => ({
    fix: joinSentences(fix, say('Run docker pull on {0} to see the actual error.', nodes)),
    command: `docker pull ${quoteIfNeeded(image)}`,
  });
  // A spec without platforms suggests that the registry didn't find the image, because the docker command adds them
  // from its answer.
  if (started.length === 0 && !task.Spec.Placement?.Platforms?.length)
    return { ...usual, ...pull(say("Check that the registry is reachable, and that it has the image's digest.")) };
  const running = nodesOf(
    started.filter((other) => isRunning(other) && other.NodeID !== task.NodeID),
    swarm,
  );
  const holders = running || nodesOf(started, swarm);
  const fix = !digest
    ? say(
        "The image has no digest, so it may exist only on {0}. If it is in a registry, then {1} has a full disk, can't reach the registry, or has no registry login.",
        holders,
        nodes,
      )
    : say(
        "The image name is correct, because Docker found this image in the registry before. Check that the registry is reachable and still has the image. Also check that the nodes have a login (--with-registry-auth), and that the disk of {0} isn't full.",
        nodes,
      );
  return {
    ...usual,
    ...pull(fix),
    cause: `${task.Status.Err} ${nodes}`,
    reason: say("{0} can't pull the image", nodes),
    ...(holders && {
      message: running
        ? say("{0} can't pull the image {1} of {2}, although the same image runs on {3}.", nodes, tagged, name, holders)
        : say(
            "{0} can't pull the image {1} of {2}, although the same image has run on {3}.",
            nodes,
            tagged,
            name,
            holders,
          ),
    }),
  };
}

/** Suggests the known image that a mistyped name resembles, or else a command in which the user fills in the image. */
function nameFix(image: string, fix: Message, view: ServiceView): Advice & Pick<Symptom, 'suggestedImage'> {
  const earlier = view.slots.flatMap(({ tasks }) => tasks.filter(hadContainer));
  const meant = suggestImage(
    image,
    earlier.map(({ Spec }) => Spec.ContainerSpec?.Image?.split('@')[0] ?? ''),
  );
  if (!meant) return changeFix(view, fix, { flags: '--with-registry-auth --image IMAGE', key: 'image' });

  const advice = changeFix(view, say('The image name is probably a typo for {0}.', meant), {
    flags: `--image ${quoteIfNeeded(meant)}`,
    edit: { image: meant },
    key: 'image',
    value: meant,
  });
  return { ...advice, suggestedImage: meant };
}

/**
 * Advises deleting the VXLAN interface that a crashed engine left behind. The interface's name consists of the VXLAN ID
 * and the network's ID.
 */
function vxlanFix({ Status, NetworksAttachments }: Task, nodes: string, { networks = [] }: Observation): Advice {
  const subnet = /join failed for "([^"]+)"/.exec(Status.Err ?? '')?.[1] ?? '';
  const attached = new Set(NetworksAttachments?.map(({ Network }) => Network.ID));
  const [network] = networks
    .filter((network) => subnetsOf(network).includes(subnet))
    .sort((a, b) => Number(attached.has(b.Id)) - Number(attached.has(a.Id)));
  const id = Number(network?.Options?.[vxlanIDList]?.split(',')[subnetsOf(network).indexOf(subnet)]);
  const link = network && id ? `vx-${id.toString(16).padStart(6, '0')}-${network.Id.slice(0, 5)}` : 'INTERFACE';
  return {
    fix: say(
      'Delete the leftover VXLAN interface on {0}. To find it, run "ip -d link show type vxlan" on that node, and look for a name that starts with "vx-".',
      nodes,
    ),
    command: `sudo ip link del ${quoteIfNeeded(link)}`,
  };
}

const namesOneNode = /^\s*node\.(hostname|id)\s*==/;

/** True if a service is so new, and so bound to its nodes, that it can't have left data on another one. */
function isNewOnItsNodes({ service, swarm }: ServiceView): boolean {
  const isPinned = service.Spec.TaskTemplate.Placement?.Constraints?.some((text) => namesOneNode.test(text));
  const cannotMove = isPinned || isGlobal(service) || swarm.nodes?.length === 1;
  return cannotMove && !service.PreviousSpec && millisecondsSince(swarm, service.CreatedAt) < 10 * minute;
}

/** Says where the data of a missing path may be. Offers to create a folder only with evidence that it has had no data. */
function pathFix(path: string, last: Task, nodes: string, view: ServiceView): Partial<Advice> {
  const { service, history, slots, swarm } = view;
  const create = isFolder(path, last) ? createFolder(path, nodes) : undefined;
  // The spec has a template where the error has the expanded path.
  const holdsData = writtenSources(service).some((source) => source === path || source.includes('{{'));
  if (!holdsData) return create ?? {};

  const isShared = writtenSources(service).includes(path) && !localSources(service).includes(path);
  if (isShared)
    return { fix: say("The service's data seems to be on shared storage. Check that {0} has mounted it.", nodes) };

  const lacking = new Set(slots.flatMap(({ failures }) => failures.map(({ NodeID }) => NodeID)));
  const users = history.tasks.filter(
    (task) => hadContainer(task) && task.Spec.ContainerSpec?.Mounts?.some(({ Source }) => Source === path),
  );
  const lost = nodesOf(
    users.filter(({ NodeID }) => lacking.has(NodeID)),
    swarm,
  );
  if (lost)
    return {
      fix: say(
        'The folder is missing now, although the service has used it on {0} before. Check whether the disk with that folder is still mounted, or restore the data from a backup.',
        lost,
      ),
    };
  if (users.length > 0 && !isGlobal(service))
    return {
      fix: say(
        'The service has run on {0}, so its mounted folder should exist where it ran. Copy the folder to {1}, or constrain the service to the nodes that have the folder.',
        nodesOf(users, swarm),
        nodes,
      ),
    };

  // A node that takes no tasks comes first, because the service has probably had to leave it.
  const others = (swarm.nodes ?? [])
    .filter(({ ID }) => !lacking.has(ID))
    .sort((a, b) => Number(takesTasks(a)) - Number(takesTasks(b)));
  const where =
    others.length > 0
      ? say(
          "The service's data may be on another node ({0}), or on a disk that isn't mounted.",
          shortList(others.map(hostnameOf)),
        )
      : say("The service's data may be on a disk that isn't mounted.");
  if (create && (hasNeverStarted(view) || isNewOnItsNodes(view)))
    return {
      ...create,
      fix: joinSentences(where, say('If the service has no data yet, create the folder on {0}.', nodes), startsEmpty),
    };

  return {
    fix: joinSentences(
      where,
      say(
        'Copy the file or folder to {0}, or let the service run on the node that has it. Create an empty folder only if the service has no data yet.',
        nodes,
      ),
    ),
  };
}

const startsEmpty = say('If you create the missing folder, it is empty, so the service starts without data.');

const createFolder = (path: string, nodes: string): Advice => ({
  fix: joinSentences(
    say('Create the folder on {0}, or constrain the service to the nodes that have it.', nodes),
    startsEmpty,
  ),
  command: `mkdir -p ${quoteIfNeeded(path)}`,
});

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
