import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf } from '../on-copy';
import { imageLookupsOf } from './lookups';

export const privateImage: Cause = {
  code: 'private-image',
  level: 'doubt',
  page: {
    title: 'The nodes may have no registry login',
    what: 'The registry requires a login for this image, and the deployment doesn’t pass yours to the nodes.',
    fix: 'Deploy with `--with-registry-auth`.',
  },
  onCopy: findPrivateImages,
};

function* findPrivateImages(facts: ChangeFacts): Generator<Problem> {
  for (const { service, image, answer } of facts.withRegistryAuth ? [] : imageLookupsOf(facts)) {
    if (!service.starts || answer?.kind !== 'unknown' || !answer.isDenied || !facts.logins?.has(image)) continue;

    const message = say(
      'Swarmscope doesn’t know whether the nodes have a login to pull {0} for {1}.',
      image,
      service.name,
    );
    yield doubtOf(privateImage, [service.name], message);
  }
}
