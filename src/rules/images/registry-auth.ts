import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import type { TrialService } from '../../stack/change/changed-service';
import { taggedImage } from '../../stack/deploy/image';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { effectOf } from '../on-copy';

export const loginNotSent: Cause = {
  code: 'registry-auth',
  isRemark: true,
  page: {
    title: 'The nodes don’t get your registry login',
    what: 'You are logged in to the image’s registry, but a deployment doesn’t pass your login to the nodes by default.',
    details: [
      'Without the login, Docker also can’t look up the digest of a private image. The service loses its digest, so Docker replaces its tasks.',
    ],
    fix: 'If the image is private, deploy with `--with-registry-auth`.',
  },
  onCopy: findUnsentLogins,
};

function* findUnsentLogins({ logins, withRegistryAuth, registry: answers, services }: ChangeFacts): Generator<Problem> {
  // A registry that has answered without a login is public, and `private-image` reports one that has refused.
  const isOpen = ({ starts, image }: TrialService) => {
    const answer = answers?.get(taggedImage(image));
    return starts && answer?.kind !== 'found' && !(answer?.kind === 'unknown' && answer.isDenied);
  };
  const pulling = withRegistryAuth ? [] : services.filter(isOpen);
  for (const [registry, users] of Map.groupBy(pulling, ({ image }) => logins?.get(taggedImage(image)))) {
    if (registry === undefined) continue;
    const message = say(
      'You have a login for {0}, and the nodes get this login only with --with-registry-auth. Without a login they can’t pull {1}, unless the registry allows anonymous pulls.',
      registry,
      shortList(users.map(({ image }) => image)),
    );
    yield effectOf(loginNotSent, [], message);
  }
}
