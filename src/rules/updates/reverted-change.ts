import { isEqual } from 'es-toolkit/predicate';
import type { Service, ServiceSpec } from '../../api/service';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { isRolledBack, stackOf } from '../../observation/observation';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import { describeFields } from '../../stack/change/field-text';
import { specInFiles, withFileValues } from '../../stack/change/file-values';
import { showFields } from '../../stack/change/shown-changes';
import { imageOf } from '../../stack/change/specs';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import type { FieldChange } from '../../stack/compare/compare-stack';
import { changedFields, compareStack } from '../../stack/compare/compare-stack';
import type { LoadedStack } from '../../stack/compose/load';
import { imageLabel, scopedName, shortName } from '../../stack/convert/namespace';
import { taggedImage } from '../../stack/deploy/image';
import type { ReleaseRecord } from '../../stack/releases/record';
import { listForeignChanges, listPossibleSources, readState, specsByName } from '../../stack/releases/state';
import { withoutPin } from '../../stack/releases/words';
import type { Cause } from '../cause';
import type { ChangeFacts, ChangeInputs } from '../on-copy';
import { effectOf, releasesOf } from '../on-copy';

export const revertedChange: Cause = {
  code: 'reverted-change',
  level: 'harm',
  clause: 'it reverts a change made by hand',
  page: {
    title: 'The deployment reverts a change to a running service',
    what: 'A running service has a setting that its stack file lacks, such as the image of a hotfix, and the deployment would undo that.',
    details: [
      'If `swarmscope deploy` has recorded a release, a hotfix is a setting in which the swarm differs from that record, while the files still agree with it.',
      'Without a record, Docker shows only whether the image is the one that was deployed. For other settings, the plan gives a note if the latest update seems to be by hand: it only scaled the service, left traces of `docker service update`, or touched no other service of the stack.',
    ],
    fix: 'To keep that change, write it into the stack file. `swarmscope diff` shows all differences.',
  },
  onCopy: findRevertedChanges,
};

const digest = /@.*/;
const imageNameOf = (image = ''): string => taggedImage(image.replace(digest, ''));
const deployedImageOf = (spec: Service['Spec'] | undefined) => spec?.Labels?.[imageLabel];

/** Only `docker stack deploy` writes the label, so an image that differs from it was set in another way. */
function hasImageByHand({ Spec }: Service): boolean {
  const deployed = deployedImageOf(Spec);
  return deployed !== undefined && imageNameOf(deployed) !== imageNameOf(Spec.TaskTemplate.ContainerSpec?.Image);
}

/** True if something suggests that a service's latest update was no deployment. */
function seemsUpdatedByHand(service: Service, cluster: ClusterView): boolean {
  const { Spec, PreviousSpec } = service;
  if (!PreviousSpec || deployedImageOf(Spec) !== deployedImageOf(PreviousSpec) || isRolledBack(service)) return false;

  const isScaled = !sameSpec(Spec.Mode, PreviousSpec.Mode) && sameSpec(Spec.TaskTemplate, PreviousSpec.TaskTemplate);
  const isRewritten = hasEmptySections(Spec) && !hasEmptySections(PreviousSpec);
  return isScaled || isRewritten || wasUpdatedAlone(service, cluster);
}

/** Some flags of `docker service update` leave empty sections in a spec, which a deployment omits. */
const hasEmptySections = ({ TaskTemplate: { ContainerSpec, Resources } }: Service['Spec']): boolean =>
  [ContainerSpec?.DNSConfig, Resources?.Limits, Resources?.Reservations].some(
    (section) => section && Object.keys(section).length === 0,
  );

/** A deployment writes each service of its stack within this many milliseconds of another, even an unchanged one. */
const deploymentTime = 30_000;

function wasUpdatedAlone(service: Service, { services = [] }: ClusterView): boolean {
  const others = services.filter((other) => other !== service && stackOf(other) === stackOf(service));
  const updated = Date.parse(service.UpdateStatus?.StartedAt ?? service.UpdatedAt);
  return others.length > 0 && others.every(({ UpdatedAt }) => Date.parse(UpdatedAt) < updated - deploymentTime);
}

const keepChange = say('To keep that change, write it into the stack file.');

function findRevertedChanges(facts: ChangeFacts): Problem[] {
  const records = releasesOf(facts);
  return listPossibleSources(records).length > 0 ? findHotfixes(facts, records) : guessHotfixes(facts);
}

function findHotfixes({ edits = [], givenCluster = {}, stack = '', loaded }: ChangeFacts, records: ReleaseRecord[]) {
  const state = readState(givenCluster, stack);
  const running = specsByName(state);
  const foreign = listForeignChanges(state, records);
  const sources = listPossibleSources(records).map(({ services }) => specsByName(services));

  return edits.flatMap(({ service: name, fields }): Problem[] => {
    const key = shortName(stack, name);
    const wanted =
      loaded && foreign.includes(name) && loaded.config.services[key] && specInFiles(key, { loaded, stack });
    if (!wanted) return [];

    const stored = running.get(name);
    if (!stored) {
      const message = say('Someone has removed {0} by hand, and the deployment creates it again.', name);
      return [effectOf(revertedChange, [name], message, keepChange)];
    }

    const listChanges = (spec: ServiceSpec) => changedFields(stored, spec, loaded.config, stack, new Map(), true);
    const recorded = sources.flatMap((specs) => specs.get(name) ?? []);
    const toRecords = recorded.map((spec) =>
      listChanges(imageOf(wanted.TaskTemplate).includes('@') ? spec : withoutPin(spec)),
    );
    const undone = listChanges(wanted).filter(
      (field) =>
        toRecords.every((changes) => changes.some((other) => isEqual(other.path, field.path))) &&
        toRecords.some((changes) => changes.some((other) => isEqual(other, field))),
    );

    // The plan's own fields hide credentials.
    const shown = fields.filter((field) => undone.some((other) => isEqual(other.path, field.path)));
    return shown.length > 0 ? [effectOf(revertedChange, [name], revertMessage(name, shown, true), keepChange)] : [];
  });
}

/**
 * Docker doesn't record who changed a service. Apart from the image, a change counts if the latest update made it,
 * that update seems to be by hand, and the files still have the value from before.
 */
function guessHotfixes({ edits = [], givenCluster, stack = '', loaded, showValues }: ChangeFacts): Problem[] {
  if (!givenCluster || !loaded) return [];

  const files = { stack, loaded, showValues };
  const { cluster } = withFileValues(givenCluster, files);
  const running = new Map(cluster.services?.map((service) => [service.Spec.Name, service]));
  const changed = edits.filter(({ fields }) => fields.length > 0);
  const earlier = changed.length > 0 && differencesBeforeLatestUpdate(cluster, files);
  if (!earlier) return [];

  return changed.flatMap(({ service: name, fields }): Problem[] => {
    const service = running.get(name);
    if (!service) return [];

    const differedBefore = (field: FieldChange) => earlier.get(name)?.some((other) => isSameEdit(field, other));
    const image = fields.filter(({ path }) => path[0] === 'image' && hasImageByHand(service));
    const latest = fields.filter(
      (field) => field.path[0] !== 'image' && seemsUpdatedByHand(service, cluster) && !differedBefore(field),
    );
    if (image.length + latest.length === 0) return [];

    const message = revertMessage(name, [...image, ...latest], image.length > 0);
    const written = loaded.config.services[shortName(stack, name)]?.image;
    const isUndone = image.length > 0 && imageNameOf(written) === imageNameOf(deployedImageOf(service.Spec));
    return [{ ...effectOf(revertedChange, [name], message, keepChange), level: isUndone ? 'harm' : 'note' }];
  });
}

/** A list has one change for each item, and they share a path. */
function isSameEdit(field: FieldChange, other: FieldChange): boolean {
  if (field.path.join('.') !== other.path.join('.')) return false;

  const [listed, otherListed] = [field, other].map((edit) => JSON.stringify(edit.new ?? edit.old));
  return listed === otherListed || (field.new === undefined && other.new === undefined && isKeyed(field));
}

const isKeyed = ({ path }: FieldChange): boolean => path.length > 1 && path.at(-1) !== 'constraints';

/** Compares the files with the services' previous specs. Returns undefined if Docker would refuse the files. */
function differencesBeforeLatestUpdate(
  cluster: ClusterView,
  { stack, loaded, showValues }: ChangeInputs & { stack: string; loaded: LoadedStack },
) {
  const services = cluster.services?.map((service) => ({ ...service, Spec: service.PreviousSpec ?? service.Spec }));
  try {
    const compared = compareStack({ ...cluster, services }, loaded.config, stack, showValues);
    return new Map(compared.map(({ service, fields }) => [scopedName(stack, service), fields]));
  } catch {
    return undefined;
  }
}

const maxFields = 3;

function revertMessage(service: string, fields: readonly FieldChange[], isSure: boolean): Message {
  const edits = describeFields(fields.slice(0, maxFields)).map((text) => say('{0} {1}', service, [text]));
  const rest = showFields(fields.slice(maxFields)).map(({ path }) => path.join('.'));
  if (rest.length > 0) edits.push(say('{0}', shortList(rest)));

  return isSure
    ? say('The deployment reverts a change that someone made to {0} by hand: {1}', service, edits)
    : say('The deployment reverts the latest change to {0}, which someone may have made by hand: {1}', service, edits);
}
