import { say } from '../../formats/message';
import type { Cause, TroubleOf } from '../cause';

export const keptConnection: Cause = {
  code: 'kept-connection',
  page: {
    title: 'One task gets all requests of a proxy',
    what: 'A proxy sends all requests over one connection to a virtual IP, so the other replicas get none of them.',
    sample:
      'The client Traefik keeps its connection to the virtual IP 10.0.1.2 open. A virtual IP balances connections, not requests, so the task at 10.0.1.7 gets all requests.',
    fix: 'Let the proxy balance the requests across the tasks itself. For Traefik, set the label `traefik.swarm.lbswarm=false`.',
    manual: 'network-troubles.md#proxies',
  },
  onTrace: {
    explain: ({ proxy, address, backend }: TroubleOf<'kept-connection'>) =>
      say(
        'The client {0} keeps its connection to the virtual IP {1} open. A virtual IP balances connections, not requests, so the task at {2} gets all requests.',
        proxy,
        address,
        backend,
      ),
    fix: ({ proxy, setting }: TroubleOf<'kept-connection'>) =>
      say('To spread the requests over all tasks, change the settings of {0}: {1}', proxy, setting),
  },
};
