import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf } from '../on-copy';
import { findOpenSettings, listHostnames } from './open-settings';

export const nodeSettings: Cause = {
  code: 'node-settings',
  level: 'doubt',
  page: {
    title: 'New settings depend on the node',
    what: 'The service needs a path, a driver or a kernel setting on its node. No running task shows that each possible node has it.',
    details: [
      'This covers sysctls, ulimits, capabilities, log drivers, volume drivers and the source of a bind mount.',
    ],
    fix: 'Check the nodes that the report names, or constrain the service to the nodes that you have prepared.',
  },
  onCopy: findNodeSettings,
};

function* findNodeSettings(facts: ChangeFacts): Generator<Problem> {
  for (const { service, ofNodes, unproven } of findOpenSettings(facts)) {
    if (ofNodes.length === 0) continue;

    const { name } = service;
    const settings = ofNodes.join('; ');
    const message =
      unproven.length > 0
        ? say('Swarmscope doesn’t know whether {0} can start on {1} with {2}.', name, listHostnames(unproven), settings)
        : say('Swarmscope doesn’t know whether the nodes can start {0} with {1}.', name, settings);
    yield doubtOf(nodeSettings, [name], message);
  }
}
