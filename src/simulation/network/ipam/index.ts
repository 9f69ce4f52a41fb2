/**
 * IP address management: non-overlapping subnets and their addresses. It knows nothing of networks, endpoints or tasks.
 */
export { localDefaultPools } from './default-pools';
export { type AssignedPool, cidrsOverlap, Ipam, overlapError } from './ipam';
export { overlaps as prefixesOverlap, type Prefix, parseAddress, parsePrefix } from './prefix';
