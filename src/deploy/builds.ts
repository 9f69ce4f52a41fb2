// Finds out which build of an image runs. A tag without a digest stands for whatever a node has under that name.
import type { ServiceSpec } from '../api';
import type { EngineClient } from '../client/engine-client';
import type { Problem } from '../problems/problem';
import {
  describeLostBuild,
  describeOldBuild,
  describeUnansweredTags,
  describeUnknownBuilds,
  describeUnpinned,
} from '../rules/images/old-build';
import { imageOf, queriesRegistry, withoutDigest } from '../stack/change/specs';
import { imageLabel } from '../stack/convert/namespace';
import { runsOnce, toObservation } from '../stack/releases/lifetime';
import type { StackState } from '../stack/releases/state';
import { replacesTasks, specsByName } from '../stack/releases/state';
import type { FileRelease, ReleaseSettings } from './release';
import type { Rollback } from './rollback';

const imageIn = (spec: ServiceSpec | undefined): string => imageOf(spec?.TaskTemplate);
const isUnpinned = (spec: ServiceSpec): boolean => !imageIn(spec).includes('@');

/** Returns the ID of the image that each service without a digest runs on the manager. Other nodes don't tell. */
export async function readBuilds(client: EngineClient, state: StackState): Promise<Map<string, string>> {
  const unpinned = new Set(state.filter(isUnpinned).map(({ Name }) => Name));
  const containers = unpinned.size > 0 ? await client.containers.list().catch(() => []) : [];

  return new Map(
    containers.flatMap(({ Labels, ImageID }) => {
      const service = Labels?.['com.docker.swarm.service.name'] ?? '';
      return unpinned.has(service) ? [[service, ImageID] as const] : [];
    }),
  );
}

const readImageID = (client: EngineClient, image: string): Promise<string | undefined> =>
  client.images.inspect(image).then(
    ({ Id }) => Id,
    () => undefined,
  );

/** Returns the reasons why a deployment may leave an older build of a tag running. */
export async function findOldBuilds(
  client: EngineClient,
  { history, specs }: FileRelease,
  settings: ReleaseSettings,
  builds: ReadonlyMap<string, string>,
): Promise<Problem[]> {
  const running = specsByName(history.state);
  const asked = specs.filter((spec) => {
    const written = spec.Labels?.[imageLabel] ?? '';
    const isSameTag = imageIn(running.get(spec.Name)) === imageIn(spec) && !written.includes('@');
    return isSameTag && queriesRegistry(settings, written, running.get(spec.Name));
  });

  const unanswered = asked.flatMap((spec) => {
    const image = withoutDigest(imageIn(spec));
    const answer = settings.registry.get(image);
    return !isUnpinned(spec) && answer?.kind === 'unknown' ? { service: spec.Name, image, why: answer.why } : [];
  });
  const problems = unanswered.length > 0 ? [describeUnansweredTags(unanswered)] : [];

  const open: string[] = [];
  for (const spec of asked.filter((one) => isUnpinned(one) && !runsOnce(one, toObservation(history.cluster)))) {
    if (replacesTasks(running.get(spec.Name), spec)) continue;

    const build = builds.get(spec.Name);
    const tagged = build && (await readImageID(client, imageIn(spec)));
    if (tagged && tagged !== build) problems.push(describeOldBuild(spec.Name, imageIn(spec)));
    else open.push(spec.Name);
  }
  return open.length > 0 ? [...problems, describeUnpinned(open)] : problems;
}

/** Returns the reasons why a rollback may start a later build than the one that its release ran. */
export async function findLostBuilds(client: EngineClient, { history, target, state }: Rollback): Promise<Problem[]> {
  const running = specsByName(history.state);
  const earlierBuilds = history.records.find(({ number }) => number > target.number)?.earlierBuilds ?? {};

  const problems: Problem[] = [];
  const open: string[] = [];
  for (const spec of state.filter((one) => isUnpinned(one) && replacesTasks(running.get(one.Name), one))) {
    const build = earlierBuilds[spec.Name];
    const tagged = build && (await readImageID(client, imageIn(spec)));
    if (tagged && tagged !== build) problems.push(describeLostBuild(spec.Name, imageIn(spec), build));
    else if (!tagged && imageIn(running.get(spec.Name)) === imageIn(spec)) open.push(spec.Name);
  }
  return open.length > 0 ? [...problems, describeUnknownBuilds(open)] : problems;
}
