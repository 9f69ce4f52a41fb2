// A finder for the rules that compare a stack file and its variables with a running swarm.
import type { Service } from '../../../api';
import type { ClusterView } from '../../../stack/checks/cluster/cluster-view';
import { loadStack } from '../../../stack/compose/load';
import type { Cause } from '../../cause';
import type { ChangeFacts } from '../../on-copy';
import { onCopy } from '../../testing/finders';

export interface Deployment
  extends Pick<ChangeFacts, 'env' | 'state' | 'cutVariables' | 'missingVariables' | 'shellEffects'> {
  /** The file of the stack `shop`. */
  readonly stack?: object;
  /** The text of `web.env`. */
  readonly envFile?: string;
  readonly cluster?: ClusterView;
}

export const onSwarm =
  (cause: Cause) =>
  ({ stack, cluster, envFile, ...facts }: Deployment): string[] => {
    const files = [{ name: 'shop.yml', text: JSON.stringify(stack) }];
    const loaded =
      stack &&
      loadStack({ files, folder: '/repo', env: facts.env ?? {}, envFiles: new Map([['/repo/web.env', envFile]]) });
    return onCopy(cause)({ ...facts, isTried: true, services: [], stack: 'shop', loaded, givenCluster: cluster });
  };

/** Returns a swarm in which `shop_web` runs with these variables. */
export function running(...Env: string[]): ClusterView {
  const Spec = {
    Name: 'shop_web',
    Labels: { 'com.docker.stack.namespace': 'shop' },
    Mode: { Replicated: { Replicas: 1 } },
    TaskTemplate: { ContainerSpec: { Image: 'nginx', Env } },
  };
  return { services: [{ ID: 'web', Spec } as unknown as Service] };
}
