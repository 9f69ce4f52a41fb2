// A deployment of the service `app` to a real swarm, as the input of a table about its image.
import { serviceOf, image as withImage } from '../../../diagnosis/testing/timeline';
import type { TrialService } from '../../../stack/change/changed-service';
import type { RegistryAnswer } from '../../../stack/change/registry';
import type { Cause } from '../../cause';
import type { ChangeFacts } from '../../on-copy';
import { onCopy } from '../../testing/finders';

export interface ImageChange extends Partial<ChangeFacts> {
  /** The image in the stack file. */
  readonly image: string;
  /** The image of the running service. A new service has none. */
  readonly running?: string;
  readonly starts?: boolean;
  readonly answer?: { readonly kind: RegistryAnswer['kind']; readonly why?: string; readonly isDenied?: boolean };
}

export const onImage =
  (cause: Cause) =>
  ({ image, running, starts = true, answer, ...facts }: ImageChange): string[] => {
    const before = running && serviceOf('app', { task: withImage(running) });
    const after = serviceOf('app', { task: withImage(image) });
    const service = { name: 'app', image, before, after, wanted: after.Spec, starts } as unknown as TrialService;
    const registry = new Map(answer ? [[image, answer as RegistryAnswer]] : []);

    return onCopy(cause)({
      isTried: true,
      cluster: {},
      resolveImage: 'always',
      services: [service],
      registry,
      ...facts,
    });
  };

export const pinned = `app:2@sha256:${'a'.repeat(64)}`;
export const noAnswer = { kind: 'unknown', why: 'timeout' } as const;
export const loggedIn = { logins: new Map([['app:2', 'docker.io']]) };
