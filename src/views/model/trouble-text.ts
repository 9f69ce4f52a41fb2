import type { Trouble } from '../../api';
import type { Translate } from './l10n';

/** Whether a healthy swarm does this too, so that it harms only some applications. */
export const isByDesign = (trouble: Trouble): boolean =>
  trouble.kind === 'idle-timeout'
    ? !trouble.isDropped
    : trouble.kind === 'hidden-client' || trouble.kind === 'kept-connection';

/** The cause of a trouble and its fix, as plain text. */
export function troubleText(trouble: Trouble, t: Translate): { readonly cause: string; readonly fix: string } {
  switch (trouble.kind) {
    case 'node-unreachable':
      return {
        cause: t('{0} can’t reach {1} at all.', trouble.from, trouble.to),
        fix: t('Check the power, the engine and the network link of both nodes.'),
      };
    case 'data-port-closed':
      return {
        cause: t(
          'Port {2}/udp (VXLAN) is closed between {0} and {1}. Names resolve, but requests hang.',
          trouble.from,
          trouble.to,
          trouble.port,
        ),
        fix: t('Open {0}/udp between all nodes, for example: ufw allow {0}/udp', trouble.port),
      };
    case 'gossip-port-closed':
      return {
        cause: t(
          'Port 7946 (gossip) is closed between {0} and {1}, so {0} doesn’t learn the names and addresses of tasks on {1}.',
          trouble.from,
          trouble.to,
        ),
        fix: t('Open 7946/tcp and 7946/udp between all nodes, for example: ufw allow 7946'),
      };
    case 'esp-blocked':
      return {
        cause: t(
          'The network {2} is encrypted, and its ESP packets don’t pass between {0} and {1}.',
          trouble.from,
          trouble.to,
          trouble.network,
        ),
        fix: t('Allow IP protocol 50 between all nodes, for example: ufw allow proto esp from any'),
      };
    case 'large-packets':
      return {
        cause: t(
          'The path from {0} to {1} drops packets above {2} bytes. Short answers arrive, and long ones hang.',
          trouble.from,
          trouble.to,
          trouble.largest,
        ),
        fix: t(
          'Create the network {0} again with the option com.docker.network.driver.mtu={1}',
          trouble.network,
          trouble.largest,
        ),
      };
    case 'checksum-offload':
      return {
        cause: t(
          'The network card of {0} writes wrong checksums into VXLAN packets. Ping works, but TCP doesn’t.',
          trouble.node,
        ),
        fix: t('Run this on {0} after each boot: ethtool -K eth0 tx-checksum-ip-generic off', trouble.node),
      };
    case 'idle-timeout':
      return {
        cause: t(
          'The virtual IP of {0} drops a connection that is silent for {1} s.',
          trouble.service,
          trouble.seconds,
        ),
        fix: t(
          'Connect to tasks.{0}, use endpoint_mode: dnsrr, or set the sysctl net.ipv4.tcp_keepalive_time below {1}.',
          trouble.service,
          trouble.seconds,
        ),
      };
    case 'kept-connection':
      return {
        cause: t(
          '{0} keeps its connection to the virtual IP {1} open. A virtual IP balances connections, not requests, so the task at {2} gets them all.',
          trouble.proxy,
          trouble.address,
          trouble.backend,
        ),
        fix: t('To spread the requests, change the settings of {0}: {1}', trouble.proxy, trouble.setting),
      };
    case 'outdated-task-list':
      return {
        cause: t(
          '{0} lists tasks only every {1} s, and the task at {2} has stopped since then.',
          trouble.proxy,
          trouble.seconds,
          trouble.address,
        ),
        fix: t('Update with order: start-first, and let {0} use the virtual IP: {1}', trouble.proxy, trouble.setting),
      };
    case 'wrong-network':
      return {
        cause: t(
          '{0} took the address of {1} on the network {2}, but isn’t on that network.',
          trouble.proxy,
          trouble.service,
          trouble.network,
        ),
        fix: t('Put both on one network, and give its full name: {0}', trouble.setting),
      };
    case 'cached-address':
      return {
        cause: t(
          '{0} resolved {1} at its start and still uses {2}. The name no longer has this address.',
          trouble.proxy,
          trouble.name,
          trouble.address,
        ),
        fix: t('Reload {0}, or let it resolve the name while it runs: {1}', trouble.proxy, trouble.setting),
      };
    case 'hidden-client':
      return {
        cause: t('The routing mesh hides the client’s address: the task sees {0}.', trouble.address),
        fix: t('If logs or allow lists need the client’s address, publish the port with mode: host.'),
      };
    case 'mesh-without-ipv6':
      return {
        cause: t(
          'The engine accepts IPv6 connections on port {0}, but the routing mesh carries only IPv4.',
          trouble.port,
        ),
        fix: t('Connect to an IPv4 address such as 127.0.0.1, or publish the port with mode: host.'),
      };
    case 'subnet-hides-address':
      return {
        cause: t(
          '{0} is in the subnet {1} of the network {2}, where no container has it. Packets to it never leave that network.',
          trouble.address,
          trouble.subnet,
          trouble.network,
        ),
        fix: t(
          'To reach a machine with this address, create {0} again with a subnet that your LAN doesn’t use.',
          trouble.network,
        ),
      };
    case 'subnet-overlap':
      return {
        cause: t(
          '{0} rejects tasks of {1}: the subnet of {2} overlaps its local network {3}.',
          trouble.node,
          trouble.service,
          trouble.network,
          trouble.bridge,
        ),
        fix: t('Create {0} or {1} again with another subnet.', trouble.network, trouble.bridge),
      };
    case 'subnet-full':
      return {
        cause: t('The network {0} has no free address, so tasks of {1} don’t start.', trouble.network, trouble.service),
        fix: t('Create {0} again with a larger subnet, or run fewer tasks on it.', trouble.network),
      };
    case 'ambiguous-name':
      return {
        cause: t(
          'Several services have the name {0} on the network {1}: {2}. Clients reach any of them.',
          trouble.name,
          trouble.network,
          trouble.services.join(', '),
        ),
        fix: t('Use a full name such as {0}, or take these services off the shared network.', trouble.services[0]!),
      };
    case 'no-registry-auth':
      return {
        cause: t(
          '{0} can’t pull {1}: the registry asks for a login, and {2} has none that it accepts.',
          trouble.node,
          trouble.image,
          trouble.service,
        ),
        fix: t('Run docker login, then deploy or update with --with-registry-auth.'),
      };
    case 'stale-record':
      return {
        cause: t(
          '{0} missed the end of a task of {1}, and still gives out its address {2}.',
          trouble.node,
          trouble.service,
          trouble.address,
        ),
        fix: t('Restart the engine of {0}: systemctl restart docker', trouble.node),
      };
    case 'search-skipped':
      return {
        cause: t(
          '{0} exists, but musl (Alpine) tries no search domain for {1} with ndots:{2}. glibc (Debian) does.',
          trouble.fullName,
          trouble.name,
          trouble.ndots,
        ),
        fix: t(
          'Use the full name {0}, or update the service with --dns-option-add ndots:{1}',
          trouble.fullName,
          trouble.name.split('.').length,
        ),
      };
  }
}
