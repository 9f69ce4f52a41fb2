import { say } from '../../formats/message';
import type { Cause, TroubleOf } from '../cause';

export const wrongNetwork: Cause = {
  code: 'wrong-network',
  codeIn: { check: 'proxy-network' },
  page: {
    title: 'Traefik may pick a network that it isn’t on',
    what: 'Some requests fail with "Gateway Timeout". After an update, different requests may fail.',
    rule: 'A task has an address on each of its networks. Unless a label or Traefik’s default names a network, Traefik picks any of these addresses.',
    details: ['The proxy and the service must share the network, and the label needs its full name.'],
    sample: 'The proxy Traefik chose the address of shop_web on the network shop_default, but isn’t on that network.',
    fix: 'Name the shared network in the label `traefik.swarm.network` (`traefik.docker.network` before Traefik 3.2.2), or start Traefik with `--providers.swarm.network`.',
    manual: 'network-troubles.md#proxies',
  },
  onTrace: {
    explain: ({ proxy, service, network }: TroubleOf<'wrong-network'>) =>
      say(
        'The proxy {0} chose the address of {1} on the network {2}, but isn’t on that network.',
        proxy,
        service,
        network,
      ),
    fix: ({ setting }: TroubleOf<'wrong-network'>) =>
      say(
        "Put the proxy and the service on the same network, and give the proxy that network's full name: {0}",
        setting,
      ),
  },
};
