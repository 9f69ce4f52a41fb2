import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const probeLeftovers: Cause = {
  code: 'probe-leftovers',
  page: {
    title: 'A probe didn’t clean up',
    what: 'The swarm has a service or a network with the label `swarmscope.probe`. Either a probe is still running, or it was killed before it could remove them.',
    details: [
      'The tasks of a killed probe exit by themselves after three minutes. Only then does `doctor` suggest removing the objects.',
    ],
    sample: 'An earlier network probe has left these objects in the swarm: swarmscope-probe.',
    fix: 'If no probe is running, remove the objects with `docker service rm` and `docker network rm`.',
    manual: 'doctor.md#findings',
  },
};

export function describeProbeLeftovers(names: string): Description {
  return {
    code: probeLeftovers.code,
    message: say('An earlier network probe has left these objects in the swarm: {0}.', names),
    fix: say('Remove the leftover objects, unless the network probe that created them is still running.'),
  };
}
