import { readCard } from '../../../../api';
import type { Program } from '../../process';
import { reportUnsimulated } from '../without';
import { interfacesOf } from './interfaces';
import { vethPeerIndex } from './ip';

/** `ethtool -S NAME` prints the interface index of a veth pair's other end. */
export const ethtool: Program = (process) => {
  const [, option = '', name] = process.argv;
  if (process.outside && /^(?:-k|--show-(?:features|offload))$/.test(option)) {
    const state = readCard(process.fs).offloads ? 'on' : 'off';
    process.stdout(`Features for ${name}:\ntx-checksumming: ${state}\n\ttx-checksum-ip-generic: ${state}\n`);
    return 0;
  }
  // Accept `-K` without doing anything: outgoing checksum offloading is handled elsewhere, and other features have no
  // effect in the simulation.
  if (process.outside && /^(?:-K|--offload)$/.test(option)) return 0;
  if (!/^(?:-S|--statistics)$/.test(option)) return reportUnsimulated(process, 'more than -S');
  const own = interfacesOf(process).find((one) => one.name === name);
  const other = own && vethPeerIndex(own, process);
  if (!other) return reportUnsimulated(process, `statistics of ${name ?? 'all interfaces'}`);
  process.stdout(`NIC statistics:\n     peer_ifindex: ${other}\n`);
  return 0;
};
