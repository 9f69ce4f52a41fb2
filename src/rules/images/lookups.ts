// What the registries said about the images of a change to a real swarm.
import type { TrialService } from '../../stack/change/changed-service';
import type { RegistryAnswer } from '../../stack/change/registry';
import { imageOf, queriesRegistry, withoutDigest } from '../../stack/change/specs';
import { taggedImage } from '../../stack/deploy/image';
import type { ChangeFacts } from '../on-copy';
import { realSwarmOf } from '../on-copy';

export interface ImageLookup {
  readonly service: TrialService;
  /** The image with its tag. */
  readonly image: string;
  readonly answer: RegistryAnswer | undefined;
  /** Set if no registry has said which image the name stands for: a tag that runs already, or another image. */
  readonly open?: 'running-tag' | 'other-image' | undefined;
}

export function imageLookupsOf(facts: ChangeFacts): ImageLookup[] {
  if (!realSwarmOf(facts)) return [];

  return facts.services.map((service) => {
    const image = taggedImage(service.image);
    const answer = facts.registry?.get(image);
    const isAnswered = answer && answer.kind !== 'unknown';
    return { service, image, answer, open: isAnswered ? undefined : openQuestion(service, image, answer, facts) };
  });
}

function openQuestion(
  { before, starts, image: written }: TrialService,
  image: string,
  answer: RegistryAnswer | undefined,
  facts: ChangeFacts,
): ImageLookup['open'] {
  const current = before && taggedImage(imageOf(before.Spec.TaskTemplate));
  if (current === undefined || withoutDigest(current) !== image)
    return starts && current !== image ? 'other-image' : undefined;

  const isDenied = answer?.kind === 'unknown' && answer.isDenied;
  return queriesRegistry(facts, written, before?.Spec) && !isDenied ? 'running-tag' : undefined;
}
