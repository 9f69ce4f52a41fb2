import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { mentions } from '../../stack/change/risky-changes';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf, unprovenServices } from '../on-copy';

export const newTargetPort: Cause = {
  code: 'target-port',
  level: 'doubt',
  page: {
    title: 'A published port gets a new target port',
    what: 'A published port now leads to a different port of the container. None of the service’s other settings mention that port.',
    fix: 'Make sure that the application listens on the new target port.',
  },
  onCopy: findMovedTargets,
};

/** Doubts the new target of a published port, unless the program's settings mention it. */
function* findMovedTargets(facts: ChangeFacts): Generator<Problem> {
  for (const { name, image, before, wanted, isRevert } of unprovenServices(facts)) {
    if (isRevert || !facts.undescribedImages?.includes(image)) continue;

    const old = before?.Spec.EndpointSpec?.Ports ?? [];
    for (const { PublishedPort, TargetPort = 0 } of wanted.EndpointSpec?.Ports ?? []) {
      const isMoved =
        old.some((port) => port.PublishedPort === PublishedPort) && !old.some((port) => port.TargetPort === TargetPort);
      if (!isMoved || mentions(wanted.TaskTemplate.ContainerSpec ?? {}, String(TargetPort))) continue;

      const message = say('Swarmscope doesn’t know whether {0} listens on the port {1}.', name, TargetPort);
      yield doubtOf(newTargetPort, [name], message);
    }
  }
}
