// Stacks that have grown over time may need each other's objects in a circle. Docker updates such stacks, but no order
// deploys them to an empty swarm.
import { emptyConfig } from '../../../stack/compose/load';
import { convertNetwork } from '../../../stack/convert/objects';
import { deployStack } from '../../../stack/deploy/deploy';
import { findObjectsOfCircles } from '../../../stack/project/together';
import type { TrialCluster } from '../../copy/trial-cluster';
import type { StackInput } from '../../plan/inputs';

/** Creates those objects as their own stacks would. */
export async function createObjectsOfCircles({ client }: TrialCluster, stacks: readonly StackInput[]): Promise<void> {
  for (const { owner, section, key } of findObjectsOfCircles(stacks)) {
    const { stack, loaded, read } = owner;
    const alone = { ...emptyConfig, [section]: { [key]: loaded.config[section][key] } };
    const creating =
      section === 'networks'
        ? client.networks.create(convertNetwork(stack, key, loaded.config.networks[key]))
        : deployStack(client, alone, { stack }, { read });

    // The stack's own deployment reports why Docker refuses the object.
    await creating.catch(() => {});
  }
}
