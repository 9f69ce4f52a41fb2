import { say } from '../../formats/message';
import type { Cause, TroubleOf } from '../cause';
import { asNoteIfUnused, findSharedNames } from './ambiguous-name.in-swarm';

export const ambiguousName: Cause = {
  code: 'ambiguous-name',
  codeIn: { check: 'shared-name' },
  level: 'harm',
  whileRunning: 'settled',
  page: {
    title: 'Two services on one network have the same name',
    what: 'When two services share a name, each request reaches one of them at random. This happens when several stacks share a network and each has a `db` or an `app` on it.',
    rule: 'Each service has its short name on all of its networks, including networks of other stacks. The full name, `STACK_SERVICE`, is unique.',
    details: [
      'An alias counts like a short name. `doctor` gives only a note while no service on that network uses the name.',
    ],
    sample: 'Several services have the name db on the network edge: blog_db, shop_db. A client may reach any of them.',
    fix: 'Use the service’s full name, or take services off the shared network if other stacks don’t need them. If a server refuses underscores in host names, as Tomcat and Django do, give its service a unique alias instead.',
    example: 'networks:\n  shared:\n    aliases: [shop-api]',
    manual: 'network-troubles.md#subnets-names-and-logins',
  },
  onTrace: {
    explain: ({ name, network, services }: TroubleOf<'ambiguous-name'>) =>
      say(
        'Several services have the name {0} on the network {1}: {2}. A client may reach any of them.',
        name,
        network,
        services.join(', '),
      ),
    fix: ({ name, services }: TroubleOf<'ambiguous-name'>) =>
      say(
        'Use a full name such as {0}, or rename one of the services. If the target service refuses underscores in host names, as Tomcat and Django do, give that service a unique alias instead.',
        services.find((service) => service !== name) ?? name,
      ),
  },
  layer: 'names',
  inSwarm: (swarm) => findSharedNames(swarm, ambiguousName.onTrace!),
  reconsider: asNoteIfUnused,
};
