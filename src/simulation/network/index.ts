/**
 * libnetwork for all nodes: endpoints, gossip, DNS, virtual servers and the routing mesh. It knows services only by
 * their endpoints.
 */
export { type Era, eras, isEra } from './eras/era';
export { createNetworkFabric, NetworkFabric, type StoredFabric } from './fabric';
export type { StoredNetworkNames } from './gossip/networkdb';
export * from './libnetwork';
export type { EndpointRecord } from './records/endpoint-record';
export { Upstream, type UpstreamEntry, type UpstreamRecord } from './resolver/upstream';
