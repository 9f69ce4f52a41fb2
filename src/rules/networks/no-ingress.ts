import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const noIngress: Cause = {
  code: 'no-ingress',
  page: {
    title: 'The ingress network is missing',
    what: 'The routing mesh needs an ingress network, and this swarm has none.',
    sample: 'The swarm has no ingress network, so Docker refuses services that publish a port on the routing mesh.',
    fix: 'Create it with `docker network create --driver overlay --ingress ingress`. You don’t need it if you publish all ports in host mode.',
    manual: 'doctor.md#findings',
  },
};

export function describeNoIngress(): Description {
  return {
    code: noIngress.code,
    message: say(
      'The swarm has no ingress network, so Docker refuses services that publish a port on the routing mesh.',
    ),
    fix: say('Create the ingress network again, unless you publish all ports in host mode.'),
  };
}
