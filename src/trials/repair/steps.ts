// Words the steps that repair a connection.
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { placeName } from '../../formats/place';
import type { ConnectionStep } from '../../problems/fix';

function stepTitle(step: ConnectionStep): Message {
  const { service } = step;

  switch (step.kind) {
    case 'network':
      if (step.replaces) return say('Change the network {0} of {1} to {2}', step.replaces, service, step.network);
      if (step.isNew) return say('Add {0} to a new network {1}', service, step.network);
      if (step.isInternal) return say('Add {0} to the internal network {1}', service, step.network);
      return say('Add {0} to the network {1}', service, step.network);
    case 'port':
      return say('Change the port {0} to {1} in {2}', step.from, step.to, service);
    case 'name':
      return say('Change "{0}" to "{1}" in {2}', step.from, step.to, placeName(step.place));
    case 'rename-router':
      return say('Rename the router "{0}" of {1} to "{2}"', step.from, service, step.to);
    case 'move-labels':
      return say('Move the labels of {0} under "deploy"', service);
    case 'add-label':
      return say('Add the label {0} to {1}', `${step.name}=${step.value}`, service);
  }
}

export const repairTitle = (steps: readonly ConnectionStep[]): Message =>
  steps.map(stepTitle).reduce((first, next) => say('{0}. {1}', [first], [next]));
