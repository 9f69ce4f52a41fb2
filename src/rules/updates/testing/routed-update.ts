// An update of the service `app`, to which a route leads, as the input of a table.
import type { ServiceFacts } from '../../../diagnosis/testing/timeline';
import { image, serviceOf, taskOf } from '../../../diagnosis/testing/timeline';
import type { PlannedRollout, RolloutDelays } from '../../../observation/rollout';
import type { Cause } from '../../cause';
import type { ChangeFacts } from '../../on-copy';
import { onCopy } from '../../testing/finders';

export interface RoutedUpdate extends Partial<Pick<ChangeFacts, 'routed' | 'cluster'>> {
  readonly service?: ServiceFacts;
  readonly isNew?: boolean;
  readonly rollout: Partial<Pick<PlannedRollout, 'updates' | 'lowest' | 'isJob'>> & {
    readonly delays?: Partial<RolloutDelays>;
  };
  /** The image of the service `proxy`. */
  readonly proxyImage?: string;
}

export const onRoutedUpdate =
  (cause: Cause) =>
  ({ service: facts, isNew, rollout, proxyImage = 'traefik:v3.5', ...more }: RoutedUpdate): string[] => {
    const stored = serviceOf('app', facts);
    const service = {
      name: 'app',
      before: isNew ? undefined : stored,
      wanted: stored.Spec,
      running: [taskOf(stored, 'running', 0, 1)],
      rollout: { updates: [{}], ...rollout },
    };

    const written = new Map([['proxy', serviceOf('proxy', { task: image(proxyImage) })]]);
    const change = { isTried: true, services: [service], routed: new Set(['app']), written, ...more };
    return onCopy(cause)(change as unknown as ChangeFacts);
  };
