// Recognizes a stack by its services. A running swarm knows its stacks' names better than the search does.

import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { isImageReference, parseReference } from '../../formats/reference';
import { stackOf } from '../../observation/observation';
import { tagsNameOtherPrograms } from '../../simulation/daemon/images/same-program';
import type { ClusterView } from '../../stack/checks';
import { shortName } from '../../stack/convert/namespace';
import { baseName } from '../../stack/project/disk';
import type { AnalysisRequest } from './analysis';
import type { ReadStack, ReadStacks } from './read-stacks';

/** Maps the short name of each service to its image, if that is known. */
type Services = ReadonlyMap<string, string | undefined>;

const knownImage = (image = ''): string | undefined => (isImageReference(image) ? image : undefined);

/** The registry and the account may differ. */
const isSameProgram = (one: string, other: string): boolean =>
  baseName(parseReference(one).repository) === baseName(parseReference(other).repository) &&
  !tagsNameOtherPrograms(one, other);

function servicesOf({ written: { config, unset } }: ReadStack): Services {
  const isOpen = (key: string) => unset.some(({ path }) => path[1] === key && path[2] === 'image');
  return new Map(
    Object.entries(config.services).map(([key, { image }]) => [key, isOpen(key) ? undefined : knownImage(image)]),
  );
}

function runningStacks({ services = [] }: ClusterView): (readonly [string, Services])[] {
  return [...Map.groupBy(services, stackOf)].flatMap(([stack, own]) => {
    if (stack === undefined) return [];

    const pairs = own.map(
      ({ Spec }) => [shortName(stack, Spec.Name), knownImage(Spec.TaskTemplate.ContainerSpec?.Image)] as const,
    );
    return [[stack, new Map(pairs)] as const];
  });
}

/** Returns the share of two stacks' services that are the same, from 0 to 1. */
function likeness(one: Services, other: Services): number {
  const same = [...one].filter(([key, image]) => {
    const theirs = other.get(key);
    return other.has(key) && (image === undefined || theirs === undefined || isSameProgram(image, theirs));
  });
  return same.length / (one.size + other.size - same.length || 1);
}

/** An edit may add or remove a service, so this share is enough. */
const leastLikeness = 0.5;

export const isSameStack = (one: ReadStack, other: ReadStack): boolean =>
  likeness(servicesOf(one), servicesOf(other)) > leastLikeness;

/**
 * Gives a stack with a guessed name the name of the running stack that has its services and no file. Under another
 * name it would be planned as new, and no harm to the running one would show.
 */
export function takeRunningNames(
  reported: readonly ReadStack[],
  neighbours: readonly ReadStack[],
  { cluster = {}, trial }: AnalysisRequest,
): Pick<ReadStacks, 'stacks' | 'unread' | 'notices'> {
  const all = [...reported, ...neighbours];
  const running = runningStacks(cluster);
  const withoutFile = running.filter(([name]) => !all.some(({ stack }) => stack === name));
  const nameless = all.filter(({ opened, stack }) => opened.isNameGuessed && !running.some(([name]) => name === stack));

  const pairs = nameless
    .flatMap((read) => withoutFile.map(([name, own]) => ({ read, name, share: likeness(servicesOf(read), own) })))
    .filter(({ share }) => share >= leastLikeness);
  const claimOf = ({ read, share }: (typeof pairs)[number]) => share + Number(!read.isUnsure);
  const best = pairs.filter(
    (pair) =>
      !pairs.some((other) => claimOf(other) > claimOf(pair) && (other.read === pair.read || other.name === pair.name)),
  );

  const stacks: ReadStack[] = [];
  const unread = [];
  const notices: Message[] = [];
  for (const read of reported) {
    const names = best.filter((pair) => pair.read === read).map(({ name }) => name);
    const [name] = names;
    const file = read.written.sources[0]?.name ?? '';
    const isClear = names.length === 1 && best.every((pair) => pair.name !== name || pair.read.stack === read.stack);

    if (name !== undefined && isClear) {
      stacks.push({ ...read, stack: name, knownName: name });
      notices.push(say('{0} counts as the running stack {1}, which has the same services.', file, name));
    } else if (name !== undefined && trial && !read.isUnsure) {
      const error = `${file} may be the running stack ${names.join(' or ')}. Give its name with --stack NAME or in swarmscope.yml.`;
      unread.push({ opened: read.opened, stack: read.stack, error });
    } else stacks.push(read);
  }
  return { stacks, unread, notices };
}
