import { say } from '../../formats/message';
import type { Fix } from '../../problems/fix';
import type { Problem } from '../../problems/problem';
import type { StackView } from '../../stack/checks/stack-view';
import { replacementFix } from '../../stack/fixes/fix';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf } from '../on-copy';

export const misspeltImage: Cause = {
  code: 'image-name',
  level: 'doubt',
  page: {
    title: 'An image’s name looks misspelled',
    what: 'The name differs only slightly from that of a popular image.',
    fix: 'Correct the name. If it is right, plan with `--context`, so that the swarm asks the registry.',
  },
  onCopy: findMisspeltImages,
};

function* findMisspeltImages({ services, meantImages = {} }: ChangeFacts): Generator<Problem> {
  const meant = new Map(Object.entries(meantImages));
  for (const { name, image } of services) {
    const other = meant.get(image);
    if (other === undefined) continue;

    const message = say(
      'Swarmscope doesn’t know whether there is an image {0} for {2}. Did you mean {1}?',
      image,
      other,
      name,
    );
    yield doubtOf(misspeltImage, [name], message);
  }
}

/** Returns the edit that gives a service the popular image which its own resembles. The tag stays. */
export function correctImage(view: StackView, service: string, meantImages: ChangeFacts['meantImages'] = {}): Fix[] {
  const image = view.config.services[service]?.image ?? '';
  const name = new Map(Object.entries(meantImages)).get(image);
  if (name === undefined) return [];

  const meant = image.replace(/^[^:@]*/, name);
  return [replacementFix(view, ['services', service, 'image'], say('Change the image to {0}', meant), meant)];
}
