import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Cause, TroubleOf } from '../cause';

export const noIpvs: Cause = {
  code: 'no-ipvs',
  page: {
    title: 'A node can’t balance connections',
    what: 'Virtual IPs and the routing mesh need IPVS, the load balancer of the Linux kernel. A node lacks it, which is common in LXC containers. `doctor` finds this only with `--probe`.',
    sample:
      'The kernel of node-2 has no IPVS. Names resolve, but virtual IPs and the routing mesh refuse connections there.',
    fix: 'Run `modprobe -a ip_vs ip_vs_rr xt_ipvs` on the node, or on the host of an LXC container. Then restart the engine, which stops its containers. To work without IPVS, use `endpoint_mode: dnsrr` and publish ports with `mode: host`.',
    manual: 'network-troubles.md#virtual-ips-and-the-routing-mesh',
  },
  onTrace: {
    explain: ({ node }: TroubleOf<'no-ipvs'>) =>
      say(
        'The kernel of {0} has no IPVS. Names resolve, but virtual IPs and the routing mesh refuse connections there.',
        node,
      ),
    fix: fixNoIpvs,
  },
};

export function fixNoIpvs({ node }: { node: string }): Message {
  return say(
    'Load the kernel modules on {0} with modprobe -a ip_vs ip_vs_rr xt_ipvs. If the node is an LXC container, load them on its host. Then restart the engine, which stops its containers. To work without IPVS, use endpoint_mode: dnsrr, and publish ports with mode: host.',
    node,
  );
}
