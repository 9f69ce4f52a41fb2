import type { Task } from '../../api';
import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import type { Advice } from '../../observation/fixes';
import type { Observation } from '../../observation/observation';
import { byID } from '../../observation/observation';
import { buildTargets, nodePlatform } from '../../observation/platforms';
import type { ServiceView } from '../../observation/slots';
import { fullNetworkOf, subnetsOf } from '../../observation/subnets';
import { vxlanIDList } from '../../simulation/swarm/allocator/networks';
import type { Cause, UsualSymptom } from '../cause';
import { isProvenBy } from '../cause';
import type { Symptom } from '../in-swarm';
import { explainOverlap, subnetOverlap } from '../networks/subnet-overlap';
import { heldPort } from '../ports/held-port';
import { withRestart } from './given-up';
import type { Rejection } from './rejections';
import { rejectionOf } from './rejections';

export const missingCommand = /executable file not found|exec: .*(?:not found|no such file)/i;
export const otherPlatform =
  /no matching manifest|no match for platform|not match the specified platform|exec format error/i;
export const failedMount =
  /invalid mount config(?!.*bind source)|error while mounting volume|failed to mount local volume/i;
const leftoverInterface = /error creating vxlan interface: file exists/i;

/** The engine puts these words before any error of a container's start. */
export const containerFails: UsualSymptom = {
  title: 'The engine can’t start a container',
  text: /starting container failed|OCI runtime create failed|failed to create (?:shim )?task/i,
  manual: 'doctor.md#problems',
};

export const startFailed: Cause = {
  code: 'start-failed',
  errorTexts: [missingCommand, otherPlatform, failedMount, leftoverInterface],
  isTaskFailure: true,
  page: {
    title: 'A container can’t start',
    what: 'The engine fails before the container’s process runs. Common causes are a command that doesn’t exist, a host port that is in use, and an image for another platform.',
    details: [
      'After "error creating vxlan interface: file exists", a crashed engine has left a VXLAN interface on that node. Find it with `ip -d link show type vxlan`, and delete it with `ip link del NAME`.',
    ],
    sample: "The containers of shop_web can't start on node-2.",
    fix: 'Read the whole error with `docker service ps --no-trunc SERVICE`, and correct its cause.',
    manual: 'doctor.md#problems',
  },
  layer: 'containers',
  inTasks: findFailedStart,
};

function findFailedStart(view: ServiceView): Symptom[] {
  const found = rejectionOf(view);
  if (!found) return [];

  const { nodes, level, evidence, error } = found;
  const message = say("The containers of {0} can't start on {1}.", view.name, nodes);
  return [withRestart(view, { message, level, evidence, error, ...explainError(found, view), isFallback: true })];
}

function explainError(
  { last, error, nodes }: Rejection,
  { service, name, swarm }: ServiceView,
): Omit<Symptom, 'message' | 'level' | 'evidence'> {
  const node = byID(swarm.nodes, last.NodeID);
  if (otherPlatform.test(error) && node)
    return {
      cause: error,
      reason: say("its image isn't built for {0}", nodePlatform(node)),
      fix: say("The image isn't built for {0}. Build it for {1}.", nodePlatform(node), buildTargets(last, [node])),
    };
  if (leftoverInterface.test(error))
    return { cause: `${error} ${nodes}`, reason: say('leftover VXLAN interface'), ...vxlanFix(last, nodes, swarm) };
  if (isProvenBy(subnetOverlap, error)) return { cause: `${error} ${nodes}`, ...explainOverlap(last, nodes, swarm) };

  const isPort = isProvenBy(heldPort, error);
  const isCommand = missingCommand.test(error);
  return {
    // Attribute "missing network attachments" to a full subnet, if there is one: a node needs its own address on each
    // network.
    cause: (error.includes('missing network attachments') && fullNetworkOf(service, swarm)?.Id) || error,
    fix: say("Read the task's error, and fix its cause."),
    reason: isPort ? say('host port in use') : isCommand ? say('no such command') : say("can't start"),
    command: `docker service ps --no-trunc ${quoteIfNeeded(name)}`,
  };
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
