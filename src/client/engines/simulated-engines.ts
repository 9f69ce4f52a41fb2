import { messageOf } from '../../api/errors';
import { say } from '../../formats/message';
import type { EngineClient } from '../engine-client';
import type { NodeEngines } from './node-engines';
import { nodeLabel } from './node-engines';

/** The engines of a simulation. `clientOf` takes a machine's original name. */
export function simulatedEngines(swarm: EngineClient, clientOf: (machine: string) => EngineClient): NodeEngines {
  return {
    async engineOf(node) {
      const name = nodeLabel(node);
      try {
        const machine = (await swarm.lab.nodes()).find(({ ID }) => ID === node.ID);
        if (!machine) return { reason: say('The node {0} has left the swarm.', name) };
        if (machine.power === 'off') return { reason: say('Docker doesn’t run on the node {0}.', name) };

        return { client: clientOf(machine.Hostname) };
      } catch (error) {
        return { reason: say('The node {0} doesn’t answer ({1}).', name, messageOf(error)) };
      }
    },
  };
}
