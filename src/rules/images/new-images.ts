import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { limitOf, listImages, namesOf } from '../on-copy';
import { imageLookupsOf } from './lookups';

export const unaskedRegistry: Cause = {
  code: 'new-images',
  isRemark: true,
  isUsualDoubt: true,
  page: {
    title: 'No registry was asked about the new images',
    what: 'Only a running swarm can ask a registry about an image. The plan assumes that the new images exist for the platforms of your nodes.',
    fix: 'Plan against the running swarm with `--context` or `--host`.',
  },
  onCopy: findUnaskedImages,
};

function* findUnaskedImages(facts: ChangeFacts): Generator<Problem> {
  const unasked = imageLookupsOf(facts).filter(({ open, answer }) => open === 'other-image' && !answer);
  const services = unasked.map(({ service }) => service);
  if (services.length === 0) return;

  const message = say(
    'Swarmscope doesn’t know whether the registry has {0} for the platforms of the nodes.',
    listImages(services),
  );
  yield limitOf(unaskedRegistry, namesOf(services), message);
}
