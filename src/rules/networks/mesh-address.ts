import type { Cause } from '../cause';

export const meshAddress: Cause = {
  code: 'mesh-address',
  page: {
    title: 'A client calls a task at its address in the routing mesh',
    what: 'A task that publishes a port also has an address in the network `ingress`, usually in 10.0.0.0/24 or 10.255.0.0/16. That address is only for the routing mesh. A server that announces its first address, or a proxy that picks any, may still hand it to other tasks.',
    details: ['Your own machines may use these ranges too. `docker network inspect ingress` shows the mesh’s subnet.'],
    fix: 'Let the server announce its address on the network that it shares with its clients, or tell the proxy which network to use. With `mode: host`, a published port needs no such address.',
    manual: 'network-troubles.md#virtual-ips-and-the-routing-mesh',
  },
};

/** True for an address in one of the default subnets of the network `ingress`. */
export const isInDefaultMesh = (address: string): boolean => /^10\.(?:0\.0|255\.\d+)\.\d+$/.test(address);
