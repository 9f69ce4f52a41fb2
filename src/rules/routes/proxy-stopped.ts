import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const proxyStopped: Cause = {
  code: 'proxy-stopped',
  level: 'harm',
  page: {
    title: 'The only proxy has stopped',
    what: 'A proxy is a standalone container on the manager and on an overlay network, as panels such as Dokploy set it up. The container isn’t running, and the swarm doesn’t restart it. No other proxy runs.',
    sample: "The proxy traefik isn't running, and no other proxy runs. The sites behind it don't answer.",
    fix: 'Start it with `docker start CONTAINER`. If it stops again, read `docker logs CONTAINER`. Remove the container if you no longer need it.',
    manual: 'doctor.md#findings',
  },
};

export function describeProxyStopped(container: string): Description {
  return {
    code: proxyStopped.code,
    message: say("The proxy {0} isn't running, and no other proxy runs. The sites behind it don't answer.", container),
    fix: say('Start the container on the manager. If it stops again, read its log.'),
  };
}
