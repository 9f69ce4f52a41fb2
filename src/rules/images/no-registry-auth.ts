import { say } from '../../formats/message';
import type { Cause, TroubleOf } from '../cause';

export const noRegistryAuth: Cause = {
  code: 'no-registry-auth',
  errorTexts: [/no basic auth credentials/i],
  page: {
    title: 'The nodes have no login for a registry',
    what: 'Docker doesn’t pass your registry login to the nodes by default. The nodes therefore can’t pull a private image, and reject its tasks with "No such image".',
    sample:
      'node-2 can’t pull registry.example.com/web:2: the registry requires a login, and the service shop_web has no valid login.',
    fix: 'Run `docker login`, and then deploy or update with `--with-registry-auth`.',
    manual: 'network-troubles.md#subnets-names-and-logins',
  },
  onTrace: {
    explain: ({ node, image, service }: TroubleOf<'no-registry-auth'>) =>
      say(
        '{0} can’t pull {1}: the registry requires a login, and the service {2} has no valid login.',
        node,
        image,
        service,
      ),
    fix: () => say('Run docker login, then deploy or update with --with-registry-auth.'),
  },
};
