import type { Trouble } from '../../api';
import { describeTrouble } from '../../diagnosis/causes';
import type { ShortPage } from './short-page';

const traced = (trouble: Trouble) => describeTrouble(trouble).cause;

const service = 'shop_web';
const network = 'shop_default';
const node = 'node-2';
const address = '10.0.1.7';
const image = 'registry.example.com/web:2';
const nodes = { from: 'node-1', to: node };

/** The pages of the causes that a network trace can show. */
export const labPages: Readonly<Record<Trouble['kind'], ShortPage>> = {
  'node-unreachable': {
    title: 'Two nodes can’t reach each other',
    what: 'No packets pass between two nodes, so the tasks on one node can’t reach the tasks on the other.',
    example: traced({ kind: 'node-unreachable', ...nodes }),
    fix: 'Check that both nodes have power, that their engines run, and that their network links are up.',
  },
  'data-port-closed': {
    title: 'The port for overlay traffic is closed',
    what: 'Overlay networks carry the traffic between nodes in VXLAN packets, by default on port 4789/udp. A firewall drops these packets, so a task reaches only the tasks on its own node.',
    example: traced({ kind: 'data-port-closed', ...nodes, port: 4789 }),
    fix: 'Open the port between all nodes, for example with `ufw allow 4789/udp`. A firewall rule for established connections isn’t enough.',
  },
  'gossip-port-closed': {
    title: 'A node doesn’t learn the names of other nodes’ tasks',
    what: 'Nodes tell each other the names and addresses of their tasks on port 7946, which is called gossip. A node that is cut off from the gossip stays ready, but its tasks can’t resolve the tasks on other nodes.',
    example: traced({ kind: 'gossip-port-closed', ...nodes }),
    fix: 'Open 7946/tcp and 7946/udp between all nodes, for example with `ufw allow 7946`. The names can take more than a minute to return.',
  },
  'esp-blocked': {
    title: 'Encrypted overlay traffic is blocked',
    what: 'An encrypted overlay network sends its traffic with IP protocol 50 (ESP). A firewall drops that protocol, so only unencrypted networks work between the nodes.',
    example: traced({ kind: 'esp-blocked', ...nodes, network }),
    fix: 'Allow IP protocol 50 between all nodes, for example with `ufw allow proto esp from any`. Allow it in your cloud provider’s firewall too.',
  },
  'large-packets': {
    title: 'Large packets get lost between nodes',
    what: 'The path between two nodes has a smaller maximum packet size (MTU) than the overlay network assumes. Small responses arrive, but large responses and TLS handshakes hang.',
    example: traced({ kind: 'large-packets', ...nodes, network, largest: 1350 }),
    fix: 'Create the network again with a smaller MTU, for example with the option `com.docker.network.driver.mtu=1350`.',
  },
  'checksum-offload': {
    title: 'A network card damages overlay packets',
    what: 'A node lets its network card compute checksums, and the card gets them wrong for overlay traffic. The other nodes then drop its TCP packets.',
    example: traced({ kind: 'checksum-offload', node }),
    fix: 'Turn checksum offloading off on that node after each boot, with `ethtool -K eth0 tx-checksum-ip-generic off`.',
  },
  'no-ipvs': {
    title: 'A node can’t balance connections',
    what: 'Virtual IPs and the routing mesh need IPVS, the load balancer of the Linux kernel. A node lacks it, which is common in LXC containers.',
    example: traced({ kind: 'no-ipvs', node }),
    fix: 'Run `modprobe -a ip_vs ip_vs_rr xt_ipvs` on the node, or on the host of an LXC container. Then restart the engine, which stops its containers. To work without IPVS, use `endpoint_mode: dnsrr` and publish ports with `mode: host`.',
  },
  'idle-timeout': {
    title: 'A virtual IP drops idle connections',
    what: 'The load balancer behind a virtual IP forgets a connection that has been idle for 15 minutes. The client’s next request on that connection hangs or fails.',
    example: traced({ kind: 'idle-timeout', service, seconds: 900 }),
    fix: 'Bypass the virtual IP with the name `tasks.SERVICE` or with `endpoint_mode: dnsrr`. Or keep the connection alive by setting the sysctl `net.ipv4.tcp_keepalive_time` to 600.',
  },
  'kept-connection': {
    title: 'One task gets all requests of a proxy',
    what: 'A proxy sends all requests over one connection to a virtual IP, so the other replicas get none of them.',
    example: traced({
      kind: 'kept-connection',
      proxy: 'Traefik',
      address: '10.0.1.2',
      backend: address,
      setting: 'traefik.swarm.lbswarm=false',
    }),
    fix: 'Let the proxy balance the requests across the tasks itself. For Traefik, set the label `traefik.swarm.lbswarm=false`.',
  },
  'outdated-task-list': {
    title: 'A proxy sends requests to a stopped task',
    what: 'A proxy refreshes its list of tasks only at intervals. When a task stops, some requests fail until the next refresh.',
    example: traced({
      kind: 'outdated-task-list',
      proxy: 'Traefik',
      address,
      seconds: 15,
      setting: 'traefik.swarm.lbswarm=true',
    }),
    fix: 'Update the service with `order: start-first`, and let the proxy use the virtual IP. For Traefik, set the label `traefik.swarm.lbswarm=true`.',
  },
  'wrong-network': {
    title: 'A proxy uses an address on the wrong network',
    what: 'A service has an address on each of its networks. The proxy has picked an address on a network that the proxy isn’t attached to, so its requests time out.',
    example: traced({
      kind: 'wrong-network',
      proxy: 'Traefik',
      service,
      network,
      setting: 'traefik.swarm.network=edge',
    }),
    fix: 'Attach the proxy and the service to the same network. For Traefik, put the full name of that network into the label `traefik.swarm.network`.',
  },
  'cached-address': {
    title: 'A proxy keeps an old address',
    what: 'A proxy resolved a name only once, when it started. The address has changed since then, so the proxy’s requests fail.',
    example: traced({
      kind: 'cached-address',
      proxy: 'nginx',
      name: 'web',
      address,
      setting: 'resolver 127.0.0.11, and a variable in proxy_pass',
    }),
    fix: 'Reload the proxy, or let it resolve names while it runs. For nginx, add `resolver 127.0.0.11 valid=5s`, and use a variable for the name in `proxy_pass`.',
  },
  'hidden-client': {
    title: 'A task doesn’t see its client’s address',
    what: 'The routing mesh replaces the address of each client with an address of the `ingress` network. Logs and allow lists therefore see the wrong address.',
    example: traced({ kind: 'hidden-client', address: '10.0.0.2' }),
    fix: 'If the service needs the client’s address, publish its port with `mode: host`.',
  },
  'mesh-without-ipv6': {
    title: 'The routing mesh doesn’t carry IPv6',
    what: 'A client connects to a published port over IPv6, and its request hangs. This often happens when `localhost` resolves to `::1`. Docker 29.8 and later forward such requests, unless the userland proxy is off.',
    example: traced({ kind: 'mesh-without-ipv6', port: 80 }),
    fix: 'Connect to an IPv4 address such as `127.0.0.1`, or publish the port with `mode: host`.',
  },
  'subnet-hides-address': {
    title: 'A network’s subnet hides a machine outside the swarm',
    what: 'The subnet of a Docker network includes the address of a machine in your LAN. Containers look for that address on the Docker network, and never reach the machine.',
    example: traced({ kind: 'subnet-hides-address', address, subnet: '10.0.1.0/24', network }),
    fix: 'Create the network again with a subnet that your LAN doesn’t use.',
  },
  'subnet-overlap': {
    title: 'Two networks on a node have the same addresses',
    what: 'The subnet of an overlay network overlaps that of a local network on a node. That node rejects the tasks with the error "Pool overlaps".',
    example: traced({ kind: 'subnet-overlap', node, service, network, bridge: 'docker_gwbridge' }),
    fix: 'Create one of the two networks again with another subnet.',
  },
  'subnet-full': {
    title: 'A network runs out of addresses',
    what: 'Each task, each virtual IP and each node on a network needs an address. None is left, so additional tasks stay in the state "new".',
    example: traced({ kind: 'subnet-full', network, service }),
    fix: 'Create the network again with a larger subnet, because Docker can’t enlarge an existing one. Or run fewer tasks on it.',
  },
  'ambiguous-name': {
    title: 'Several services have the same name',
    what: 'Several services on one network have the same short name or alias, so a client may reach the wrong one. This happens when stacks share a network.',
    example: traced({ kind: 'ambiguous-name', name: 'db', network: 'edge', services: ['blog_db', 'shop_db'] }),
    fix: 'Use the full name of the service, such as `shop_db`, or give the service a unique alias. Tomcat and Django need the alias, because they refuse a host name with an underscore.',
  },
  'no-registry-auth': {
    title: 'The nodes have no login for a registry',
    what: 'Docker doesn’t pass your registry login to the nodes by default. The nodes therefore can’t pull a private image, and reject its tasks with "No such image".',
    example: traced({ kind: 'no-registry-auth', node, image, service }),
    fix: 'Run `docker login`, and then deploy or update with `--with-registry-auth`.',
  },
  'stale-record': {
    title: 'A name resolves to a task that has ended',
    what: 'A node didn’t learn that a task has stopped. It still sends clients to the address of that task, so some connections fail.',
    example: traced({ kind: 'stale-record', node, service, address }),
    fix: 'If the record stays for several minutes, restart the engine of that node. The restart stops all its containers, and a task that moves to another node leaves its local volumes behind.',
  },
  'search-skipped': {
    title: 'A resolver skips the search domains',
    what: 'The resolver of Alpine images doesn’t append the DNS search domains to this name. The same name resolves in a Debian image.',
    example: traced({ kind: 'search-skipped', name: 'db.eu', fullName: 'db.eu.example.com', ndots: 0 }),
    fix: 'Use the fully qualified name. Or set `ndots` above the number of dots in the name, for example with `docker service update --dns-option-add ndots:2 SERVICE`.',
  },
};
