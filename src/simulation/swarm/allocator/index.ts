/**
 * The leader's allocator, which gives subnets, addresses and ports to networks, services, nodes and tasks. The address
 * space itself is injected.
 */
export { Allocator, defaultAddressPool, defaultSubnetSize } from './allocator';
export { needsIngress, needsNoAllocation, networksOf } from './endpoints';
export { isIngressPort, protocolOf } from './ports';
export { allocationRemedies, attachmentRemedies } from './remedies';
