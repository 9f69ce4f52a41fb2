import type { Cause } from '../cause';
import { subnetFull } from './subnet-full';

export const subnetTooSmall: Cause = {
  code: 'subnet-too-small',
  isCaseOf: subnetFull,
  stopsTasks: {},
  page: {
    title: 'The network has too few addresses',
    what: 'When the subnet is full, further tasks and services get no address, and stay in the state "new". A node that gets no address rejects its tasks.',
    rule: 'The network needs one address for its gateway, and one for each service, each task and each node with a task. Tasks keep their address until they have stopped. If you don’t specify a subnet, the network has 253 addresses.',
    fix: 'Choose a larger subnet, such as a /22, or spread the services over several networks.',
    example: 'networks:\n  big:\n    ipam: {config: [{subnet: 10.200.0.0/22}]}',
  },
};
