// Spares a search for named files the stacks that can't matter to them. In doubt, it loads all.
import { StackNames } from '../checks/discovery/names';
import { referencesIn } from '../checks/discovery/references';
import { serviceTexts } from '../checks/discovery/texts';
import { StackView } from '../checks/stack-view';
import { folderOf } from '../compose/paths';
import type { ComposeConfig, ComposeService } from '../compose/types';
import { hasUnknownPart } from '../compose/unknown';
import { joinedNetworks } from '../convert/objects';
import type { Candidate } from './candidates';
import type { Deployment } from './deployments';
import { isInFolder } from './disk';
import { subjectOf, wordsOf } from './names';
import { deployToOneSwarm } from './scripts/repository-scripts';

/** A search knows this much before it has loaded a file. */
export interface Unloaded {
  /** The texts of the files that may be stacks or their parts, by path. */
  readonly texts: ReadonlyMap<string, string>;
  readonly deployments: readonly Deployment[];
  load(path: string): Candidate;
}

const topicOf = (text: string): string => wordsOf(text)[0] ?? '';
const topicOfFile = (path: string): string => topicOf(subjectOf(path));

/** True for a file that may be a base, an override, a variant or a namesake of the named one. */
const isRelated = (other: string, named: string): boolean =>
  isInFolder(folderOf(other), named) || topicOfFile(other) === topicOfFile(named);

/** Returns the files that decide what the named ones are, and those that are deployed with them. */
export function findRelatedFiles(named: readonly string[], { texts, deployments }: Unloaded): Set<string> {
  const related = [...texts.keys()].filter((path) => named.some((own) => isRelated(path, own)));
  const commands = deployments.filter(({ files }) => files.some((file) => related.includes(file)));
  return new Set([...related, ...commands.flatMap(({ files }) => files)]);
}

const readsOutside = ({ labels, deploy, env_file, volumes = [] }: ComposeService): boolean =>
  Boolean(labels || deploy?.labels || env_file) || volumes.some(({ type }) => type !== 'tmpfs' && type !== 'volume');

const listObjects = ({ networks, volumes, secrets, configs }: ComposeConfig) =>
  [networks, volumes, secrets, configs].flatMap((section) =>
    Object.entries<{ external?: boolean; name?: string }>(section),
  );

function callsOutside({ loaded }: Candidate, name: string): boolean {
  const view = new StackView(loaded, name);
  const names = new StackNames(view);
  const references = view.services.flatMap(([service]) =>
    serviceTexts(view, service).flatMap((text) => referencesIn(text, names)),
  );
  return references.some(({ host }) => !names.isKnown(host) && !host.includes('.') && host !== 'localhost');
}

/** True if a stack's own settings may refer to another stack, or to its files. */
function reachesOut(stack: Candidate, name: string): boolean {
  const { config, unset, problems } = stack.loaded;
  return (
    unset.length + problems.length > 0 ||
    listObjects(config).some(([, object]) => object.external || object.name !== undefined) ||
    Object.values(config.services).some(readsOutside) ||
    callsOutside(stack, name)
  );
}

const nameFromVariable = /\bname["']?[ \t]*:.*\$/;

/** Returns the external objects of a file that may be a stack's own, under any name of that stack. */
function findJoinedObjects(path: string, { loaded: { config } }: Candidate, { texts, load }: Unloaded): string[] {
  const text = texts.get(path) ?? '';
  const endings = [...joinedNetworks(config), ...listObjects(config).map(([key]) => key)].map((key) => `_${key}`);
  const mayJoin =
    text.includes('external') && (endings.some((end) => text.includes(end)) || nameFromVariable.test(text));
  if (!mayJoin) return [];

  const external = listObjects(load(path).loaded.config).flatMap(([key, { external, name = key }]) =>
    external ? name : [],
  );
  return external.filter((name) => hasUnknownPart(name) || endings.some((end) => name.endsWith(end)));
}

/** Only these settings show that a swarm has several nodes, which decides how a stack's volumes are judged. */
const aboutNodes = /\b(?:placement|driver_opts)\b|\bdriver\W+(?!overlay|bridge|json-file)\w/;

/** True if none of the files that the search has left out can change a stack's name or its result. */
export function standsAlone(stack: Candidate, name: string, related: ReadonlySet<string>, all: Unloaded): boolean {
  if (!stack.isForSwarm || reachesOut(stack, name)) return false;

  const own = all.deployments.filter(({ files, isCertain }) => isCertain && files.includes(stack.path));
  const isCommandedWith = (other: Deployment) =>
    topicOf(other.name ?? '') === topicOf(name) ||
    own.some((command) => deployToOneSwarm(command.script, other.script));
  if (all.deployments.some((other) => !other.files.includes(stack.path) && isCommandedWith(other))) return false;

  const others = [...all.texts].filter(([path]) => !stack.files.includes(path));
  const topics = new Set(others.map(([path]) => topicOfFile(path)));
  const isOfAnother = (object: string) => topicOf(object) !== topicOf(name) && topics.has(topicOf(object));
  if (!others.every(([path]) => findJoinedObjects(path, stack, all).every(isOfAnother))) return false;

  const hasVolumes = Object.keys(stack.loaded.config.volumes).length > 0;
  return others.every(
    ([path, text]) =>
      related.has(path) || (topicOfFile(path) !== topicOf(name) && !(hasVolumes && aboutNodes.test(text))),
  );
}
