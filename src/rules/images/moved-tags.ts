import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { limitOf, listImages, namesOf } from '../on-copy';
import { imageLookupsOf } from './lookups';

export const movedTags: Cause = {
  code: 'moved-tags',
  isRemark: true,
  isUsualDoubt: true,
  page: {
    title: 'A tag may point to a newer image',
    what: 'A deployment looks up each tag again, and replaces the tasks if the tag points to another image. The plan has no answer from the registry about these tags.',
    fix: 'Plan against the running swarm with `--context` or `--host`, or pin each image to its digest.',
  },
  onCopy: findUnresolvedTags,
};

function* findUnresolvedTags(facts: ChangeFacts): Generator<Problem> {
  const lookups = imageLookupsOf(facts).filter(({ open }) => open === 'running-tag');
  const services = lookups.map(({ service }) => service);
  if (services.length === 0) return;

  const moved = say(
    'Swarmscope doesn’t know whether these tags now point to different images in the registry: {0}. If one does, the deployment replaces the tasks that use it.',
    listImages(services),
  );
  const [why] = lookups.flatMap(({ answer }) => (answer?.kind === 'unknown' ? answer.why : []));
  yield limitOf(movedTags, namesOf(services), why ? say('{0} The registry gave no answer: {1}', [moved], why) : moved);
}
