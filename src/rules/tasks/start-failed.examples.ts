import type { NetworkResource } from '../../api';
import { vxlanIDList } from '../../simulation/swarm/allocator/networks';
import { table } from '../testing/table';
import { startFailed } from './start-failed';
import { inTasks, readyNode, rejected } from './testing/running-service';

const find = inTasks(startFailed);
const failingWith = (error: string) => ({ tasks: [rejected(error)] });
const back = {
  Id: 'abcdefgh',
  Name: 'back',
  Driver: 'overlay',
  IPAM: { Config: [{ Subnet: '10.0.1.0/30' }] },
  Options: { [vxlanIDList]: '4097' },
} as unknown as NetworkResource;
const leftover = 'subnet sandbox join failed for "10.0.1.0/30": error creating vxlan interface: file exists';
const noAttachments = 'node is missing network attachments, ip addresses may be exhausted';

export const tables = [
  table(
    find,
    [
      'a node rejects a task',
      { now: 60, ...failingWith('operation not permitted') },
      /^failure: .*REASON: can't start.*CAUSE: operation not permitted/s,
    ],
    ['the task runs', { tasks: [['running', 50, 51]] }],
    ['another cause explains the error', failingWith('no space left on device')],
    [
      'the command doesn’t exist',
      failingWith('exec: "serve": executable file not found in $PATH'),
      'REASON: no such command',
    ],
    [
      'the host port is in use',
      failingWith('Bind for 0.0.0.0:80 failed: port is already allocated'),
      'REASON: host port in use',
    ],
    [
      'the subnet overlaps another',
      failingWith('invalid pool request: Pool overlaps with other one on this address space'),
      /FIX: .*subnet/,
    ],
    [
      'the image is for another platform',
      { ...failingWith('exec format error'), swarm: { nodes: [readyNode('up')] } },
      "The image isn't built for linux/arm64",
    ],
    [
      'the node with the other platform has left',
      { ...failingWith('exec format error'), swarm: { nodes: [] } },
      "Read the task's error",
    ],
    ['the node lacks an address, but no subnet is full', failingWith(noAttachments), `CAUSE: ${noAttachments}`],
    [
      'the error has a password',
      failingWith('failed to reach postgres://app:s3cr3tw0rd@db'),
      /EVIDENCE: (?!.*s3cr3t).*failed to reach/,
    ],
  ),
  table(
    find,
    [
      'a crashed engine has left a VXLAN interface',
      { now: 60, ...failingWith(leftover), swarm: { networks: [back] } },
      'RUN: sudo ip link del vx-001001-abcde',
    ],
    ['no network has that subnet', { swarm: { networks: [] } }, 'ip link del INTERFACE'],
    ['the network shows no VXLAN ID', { swarm: { networks: [{ ...back, Options: {} }] } }, 'ip link del INTERFACE'],
  ),
];
