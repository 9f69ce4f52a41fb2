import { say } from '../../formats/message';
import type { Cause, TroubleOf } from '../cause';

export const cachedAddress: Cause = {
  code: 'cached-address',
  codeIn: { check: 'stale-upstream' },
  page: {
    title: 'nginx keeps the address of a task that no longer exists',
    what: 'After an update or a crash of the backend service, nginx answers 502 or 504 until you restart nginx.',
    rule: 'nginx looks up the names in its settings once. `tasks.NAME` and `dnsrr` give addresses of tasks, and each new task has a different address.',
    sample: 'nginx resolved web at startup and still uses 10.0.1.7, but the name no longer resolves to this address.',
    fix: 'Use the virtual IP of the service. Or let nginx look up the name again: add `resolver 127.0.0.11 valid=5s`, and use a variable for the host name in each `proxy_pass`.',
    manual: 'network-troubles.md#proxies',
  },
  onTrace: {
    explain: ({ proxy, name, address }: TroubleOf<'cached-address'>) =>
      say(
        '{0} resolved {1} at startup and still uses {2}, but the name no longer resolves to this address.',
        proxy,
        name,
        address,
      ),
    fix: ({ proxy, setting }: TroubleOf<'cached-address'>) =>
      say("Reload the proxy {0}, or let it look up the backend's name again at run time: {1}", proxy, setting),
  },
};
