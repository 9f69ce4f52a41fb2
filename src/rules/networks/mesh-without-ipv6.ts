import { say } from '../../formats/message';
import type { Cause, TroubleOf } from '../cause';
import { soundRelease } from '../nodes/engine-fault';

export const meshWithoutIpv6: Cause = {
  code: 'mesh-without-ipv6',
  page: {
    title: 'The routing mesh doesn’t carry IPv6',
    what: 'A client connects to a published port over IPv6, and its request hangs. This often happens when `localhost` resolves to `::1`. Docker 29.8 and later forward such requests, unless the userland proxy is off.',
    sample: 'The engine accepts IPv6 connections on port 80, but the routing mesh carries only IPv4.',
    fix: 'Connect to an IPv4 address such as `127.0.0.1`, or publish the port with `mode: host`.',
    manual: 'network-troubles.md#virtual-ips-and-the-routing-mesh',
  },
  onTrace: {
    explain: ({ port }: TroubleOf<'mesh-without-ipv6'>) =>
      say('The engine accepts IPv6 connections on port {0}, but the routing mesh carries only IPv4.', port),
    fix: () =>
      say(
        'Connect to an IPv4 address such as 127.0.0.1, publish the port with mode: host, or upgrade to Docker {0}.',
        soundRelease,
      ),
  },
};
