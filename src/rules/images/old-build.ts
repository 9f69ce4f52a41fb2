import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import { doubtOf, effectOf } from '../on-copy';

export const oldBuild: Cause = {
  code: 'old-build',
  level: 'harm',
  clause: 'another build of an image may run',
  page: {
    title: 'A tag doesn’t lead to the build that you mean',
    what: 'A deployment replaces a task only if its image gets another name or digest. Without a digest, a rebuilt image isn’t rolled out, and a rollback can’t return to the earlier build.',
    details: [
      '`deploy` stops if the registry doesn’t answer for a running tag, or if the manager has a newer build of a tag than the one that runs there. A rollback stops if its release ran another build than the tag has now.',
    ],
    fix: 'Give each build its own tag. To start the present build of a tag once, run `docker service update --force SERVICE`.',
  },
};

const ownTags = say('Give each build its own tag.');

export function describeUnansweredTags(tags: readonly { service: string; image: string; why: string }[]): Problem {
  const message = say(
    'The registry gave no answer for {0}, so a newer build wouldn’t be rolled out: {1}',
    shortList(tags.map(({ image }) => image)),
    tags[0]?.why ?? '',
  );
  const fix = say('Try again later. To keep the running builds, deploy with --resolve-image changed.');
  const services = tags.map(({ service }) => service);
  return effectOf(oldBuild, services, message, fix);
}

export function describeOldBuild(service: string, image: string): Problem {
  const message = say(
    'The manager has a newer build of {0} than the one that {1} runs. The service has no digest, so the deployment wouldn’t replace its tasks.',
    image,
    service,
  );
  const fix = say(
    'Give each build its own tag, or first run: docker service update --force {0}',
    quoteIfNeeded(service),
  );
  return effectOf(oldBuild, [service], message, fix);
}

export function describeUnpinned(services: readonly string[]): Problem {
  const message = say(
    'Without a digest, a rebuilt image of {0} isn’t rolled out. Give each build its own tag, or run docker service update --force.',
    shortList(services),
  );
  return { ...effectOf(oldBuild, services, message), level: 'note' };
}

export function describeLostBuild(service: string, image: string, build: string): Problem {
  const message = say(
    'The tag {0} has been rebuilt since that release, so {1} would start the newer build again.',
    image,
    service,
  );
  const fix = say(
    'If the manager still has the earlier build, first run: docker tag {0} {1}',
    build,
    quoteIfNeeded(image),
  );
  return effectOf(oldBuild, [service], message, fix);
}

export function describeUnknownBuilds(services: readonly string[]): Problem {
  const message = say(
    'Both releases of {0} have the same tag and no digest. If you have rebuilt that image, the newer build starts again.',
    shortList(services),
  );
  return { ...doubtOf(oldBuild, services, message), fix: ownTags };
}
