import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { portHolder } from '../../stack/change/specs';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { effectOf } from '../on-copy';

export const heldPort: Cause = {
  code: 'held-port',
  errorTexts: [
    /port is already allocated|(?:on endpoint|userland proxy|bind host port|bind port) .*address already in use/i,
  ],
  isRemark: true,
  page: {
    title: 'A container holds a port that a service publishes',
    what: 'A standalone container on the manager already uses the port that the service publishes.',
    fix: 'Stop the container, or publish another port.',
  },
  onCopy: findHeldPorts,
};

function* findHeldPorts({ cluster, services }: ChangeFacts): Generator<Problem> {
  for (const { name, after } of services) {
    for (const port of after.Spec.EndpointSpec?.Ports ?? []) {
      const held = portHolder(port, cluster);
      if (!held) continue;

      const message = say(
        'The service {0} publishes the port {1}, which the container {2} already uses on the manager.',
        name,
        held.port,
        held.container,
      );
      yield effectOf(heldPort, [], message);
    }
  }
}
