import type { Task } from '../../api';
import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import type { Advice } from '../../observation/fixes';
import type { Observation } from '../../observation/observation';
import { byID } from '../../observation/observation';
import { buildTargets, nodePlatform } from '../../observation/platforms';
import type { Rejection } from '../../observation/rejections';
import { rejectionOf } from '../../observation/rejections';
import type { ServiceView } from '../../observation/slots';
import { fullNetworkOf, subnetsOf } from '../../observation/subnets';
import { vxlanIDList } from '../../simulation/swarm/allocator/networks';
import type { Cause } from '../cause';
import type { Symptom } from '../in-swarm';
import { withRestart } from './given-up';

export const startFailed: Cause = {
  code: 'start-failed',
  errorTexts: [/executable file not found in \$PATH|exec format error/i],
  isTaskFailure: true,
  page: {
    title: 'A container can’t start',
    what: 'The engine fails before the container’s process runs. Common causes are a command that doesn’t exist, a host port that is in use, and an image for another platform.',
    sample: "The containers of shop_web can't start on node-2.",
    fix: 'Read the whole error with `docker service ps --no-trunc SERVICE`, and correct its cause.',
    manual: 'doctor.md#problems',
  },
  layer: 'containers',
  inTasks: findFailedStart,
};

function findFailedStart(view: ServiceView): Symptom[] {
  const found = rejectionOf(view);
  if (found?.kind !== 'platform' && found?.kind !== 'vxlan' && found?.kind !== 'other') return [];

  const { nodes, severity, evidence } = found;
  const message = say("The containers of {0} can't start on {1}.", view.name, nodes);
  return [withRestart(view, { message, severity, evidence, ...explainError(found, view) })];
}

function explainError(
  { kind, last, error, nodes }: Rejection,
  { service, name, swarm }: ServiceView,
): Omit<Symptom, 'message' | 'severity' | 'evidence'> {
  const node = byID(swarm.nodes, last.NodeID);
  if (kind === 'platform' && node)
    return {
      cause: error,
      reason: say("its image isn't built for {0}", nodePlatform(node)),
      fix: say("The image isn't built for {0}. Build it for {1}.", nodePlatform(node), buildTargets(last, [node])),
    };
  if (kind === 'vxlan')
    return { cause: `${error} ${nodes}`, reason: say('leftover VXLAN interface'), ...vxlanFix(last, nodes, swarm) };

  const isPort = /port is already allocated|address already in use/.test(error);
  const isCommand = /exec: .*(not found|no such file)/.test(error);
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
