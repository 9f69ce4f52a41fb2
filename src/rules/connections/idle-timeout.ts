import { say } from '../../formats/message';
import type { Cause, TroubleOf } from '../cause';

export const idleTimeout: Cause = {
  code: 'idle-timeout',
  codeIn: { check: 'idle-connection' },
  page: {
    title: 'An idle connection through a virtual IP is dropped',
    what: 'The first database query after 15 idle minutes hangs or fails with "connection reset".',
    rule: 'The load balancer behind a virtual IP forgets a connection after 900 s without traffic. Linux sends its first keep-alive packet after two hours.',
    sample: 'The virtual IP of shop_web drops a connection that is idle for 900 s.',
    fix: 'Use `endpoint_mode: dnsrr` or `tasks.NAME`, or set `net.ipv4.tcp_keepalive_time` to 600 in `sysctls`.',
    manual: 'network-troubles.md#virtual-ips-and-the-routing-mesh',
  },
  onTrace: {
    explain: ({ service, seconds }: TroubleOf<'idle-timeout'>) =>
      say('The virtual IP of {0} drops a connection that is idle for {1} s.', service, seconds),
    fix: ({ service, seconds }: TroubleOf<'idle-timeout'>) =>
      say(
        'Connect to tasks.{0}, use endpoint_mode: dnsrr, or set the sysctl net.ipv4.tcp_keepalive_time below {1}.',
        service,
        seconds,
      ),
  },
};
