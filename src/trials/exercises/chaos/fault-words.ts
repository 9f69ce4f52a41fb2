// Words a fault for the report of a chaos run, and for the editor's list of faults.

import type { LabFaultRequest, LabPlane } from '../../../api';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { verbatim } from '../../../observation/swarm-problem';

export function planeLabel(plane: LabPlane | undefined): Message {
  switch (plane) {
    case 'control':
      return say('Control (port 2377)');
    case 'gossip':
      return say('Gossip (port 7946)');
    case 'data':
      return say('Data (VXLAN, port 4789)');
    case 'esp':
      return say('Encrypted data (ESP)');
    default:
      return say('Everything');
  }
}

/** Returns what is broken, and then the details. `container` is the name of the fault's container, if it has one. */
export function describeFault(fault: LabFaultRequest, container = ''): [Message, ...Message[]] {
  const plane = 'plane' in fault && fault.plane ? [planeLabel(fault.plane)] : [];
  switch (fault.kind) {
    case 'node down':
      return [say('{0} has no power', fault.node)];
    case 'cut':
      return [say('{0} is cut off', fault.node), ...listOf(fault.from?.join(', ')), planeLabel(fault.plane)];
    case 'partition':
      return [say('The swarm is split'), verbatim(fault.groups.map((group) => group.join(', ')).join(' | ')), ...plane];
    case 'packet loss': {
      const label = fault.node ? say('{0} loses packets', fault.node) : say('Packets get lost');
      return [label, verbatim(`${fault.percent} %`), ...plane];
    }
    case 'large packets':
      return [
        say('The path to {0} drops large packets', fault.node),
        say('Packets larger than {0} bytes', fault.largest),
      ];
    case 'wrong address':
      return [
        say('{0} advertises a wrong address', fault.node),
        say('Names resolve, but connections between nodes fail'),
      ];
    case 'checksum offload':
      return [say('{0} has a faulty checksum offload', fault.node), say('Ping works, but TCP connections fail')];
    case 'no ipvs':
      return [say('{0} has no IPVS', fault.node), say('Names resolve, but virtual IPs refuse connections')];
    case 'stale record':
      return [say('{0} left a stale DNS record', container), ...listOf(fault.node)];
    case 'slow node':
      return [say('{0} is slow', fault.node), say('{0} times slower than normal', fault.factor)];
    case 'slow pulls':
      return [say('Image pulls are slow'), say('{0} times slower than normal', fault.factor)];
    case 'failing pull':
      return [say('Pulls of {0} fail', fault.image), ...listOf(fault.message)];
    case 'crash':
      return [say('{0} crashed', container)];
    case 'unhealthy':
      return [say('{0} is unhealthy', container)];
    case 'upstream dns down':
      return [say('The upstream DNS is off'), say('Only names inside the swarm resolve')];
    case 'registry down':
      return [say('The registry is off'), say('Nodes can’t pull new images')];
    case 'key-value store down':
      return [
        say('The key-value store is off'),
        say('Nodes can’t resolve the names of new containers on other nodes, but existing names still resolve'),
      ];
  }
}

const listOf = (text: string | undefined): Message[] => (text ? [verbatim(text)] : []);
