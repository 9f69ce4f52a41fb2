// The one answer to "what is in this image?", with the source of each fact.

import type { ContainerSpec, HealthConfig } from '../../../api';
import { isImageReference, parseReference } from '../../../formats/reference';
import { catalogueEntries } from './catalogue/entries';
import { parseCatalogue } from './catalogue-file';
import type { ImageDefinition } from './definition';
import { readConfiguration, tcpPortsIn } from './image-configuration';
import { withLabelDescription } from './label';
import type { MatchedRecord } from './records';
import { findDockerfile } from './records';
import { Registry } from './registry';
import { versionIn } from './releases';
import type { Role, Software, Trait } from './software';
import { listedSoftware, softwareByName, softwareByProgram, softwareInName } from './software';
import { envToMap } from './words';

export type { ImageDefinition, Requirement } from './definition';

/** The names of the catalogue's images, without tags. */
export const knownImageNames: readonly string[] = [...catalogueEntries.keys()];

/** Where a fact comes from, the strongest source first. */
export type FactSource =
  | { readonly kind: 'description' | 'manager' | 'registry' }
  | { readonly kind: 'dockerfile'; readonly path: string; readonly line: number }
  | { readonly kind: 'catalogue' }
  /** Only a hint: `image` is another tag, or an earlier image of the same tag. */
  | { readonly kind: 'other-tag'; readonly image: string }
  /** The last part of the image's name is that of known software, as in `acme/postgres`. */
  | { readonly kind: 'name' };

export interface Fact<T> {
  readonly value: T;
  readonly source: FactSource;
}

export interface Programs {
  /** The image whose `imageContents` list them. That list needs the simulation, which most callers don't load. */
  readonly listedIn: ImageDefinition;
  /** The names of the programs that a Dockerfile may add to those. */
  readonly added: readonly string[];
  /** False if the image may have more, so that a missing program is only a doubt. */
  readonly isComplete: boolean;
}

/** An absent fact is unknown. */
export interface ImageFacts {
  /** The server in the image: `postgres` for `pgvector/pgvector`, `nginx` for an own image that is built on it. */
  readonly family?: Fact<string>;
  readonly role?: Fact<Role>;
  /** The version of that server, as precisely as it is known. */
  readonly version?: Fact<string>;
  /** The major version of a server that can refuse the files of another one. */
  readonly dataVersion?: Fact<string>;
  /** The TCP ports, the main one first. The list is never empty. */
  readonly ports?: Fact<readonly number[]>;
  readonly dataFolders?: Fact<readonly string[]>;
  /** The files and folders from which the server reads its settings. */
  readonly settingsFiles?: Fact<readonly string[]>;
  readonly user?: Fact<string>;
  readonly healthCheck?: Fact<HealthConfig>;
  /** The image's own variables, as `NAME=value`. */
  readonly variables?: Fact<readonly string[]>;
  readonly programs?: Fact<Programs>;
  /** What the catalogue knows about the family. It is empty for an unknown one. */
  readonly software: Software;
  /** The proxy or tunnel that a part of the name suggests, if no source knows the family. */
  readonly resembles?: Software;
  /** The image as the simulation runs it. It is absent for an invalid name. */
  readonly definition?: ImageDefinition;
}

/** What one source says. */
interface Witness {
  readonly says: Partial<ImageDefinition>;
  /** Returns the source of the fact that a Dockerfile's instruction sets. */
  readonly sourceOf: (instruction: string) => FactSource;
  /** True for the image's whole configuration, in which a missing user or health check means that it has none. */
  readonly isWhole?: boolean;
}

function witnessOfRecord({ name, source, config, dockerfile, isHint }: MatchedRecord): Witness {
  const says = readConfiguration(config);
  if (isHint) return { says, sourceOf: () => ({ kind: 'other-tag', image: name }) };
  if (source !== 'dockerfile') return { says, sourceOf: () => ({ kind: source }), isWhole: true };

  const { path = 'Dockerfile', lines = {} } = dockerfile ?? {};
  return { says, sourceOf: (instruction) => ({ kind: source, path, line: lines[instruction] ?? lines.FROM ?? 1 }) };
}

/** Returns the source of the fields that an image's definition has without the user's description. */
function ownSourceOf({ steps, parent, records = [] }: ImageDefinition): FactSource {
  // An image that a simulated engine has built or loaded is that engine's own.
  if (steps && !parent) return { kind: 'manager' };
  const build = records.find(({ dockerfile, isHint }) => dockerfile && !isHint);
  return build ? witnessOfRecord(build).sourceOf('FROM') : { kind: 'catalogue' };
}

function witnessesOf(definition: ImageDefinition): Witness[] {
  const { described = {}, records = [], behaviour, unknown, parent } = definition;
  // A catalogue entry may know better where its server listens than its EXPOSE does.
  const listens = unknown || definition.steps ? undefined : behaviour.listens?.map(String);
  const own = { ...definition, ...(listens && { exposedPorts: listens }) };
  const known = parent ?? (unknown ? undefined : own);

  return [
    { says: described, sourceOf: () => ({ kind: 'description' }) },
    ...records.filter(({ isHint }) => !isHint).map(witnessOfRecord),
    ...(known ? [{ says: known, sourceOf: () => ownSourceOf(definition) }] : []),
    ...records.filter(({ isHint }) => isHint).map(witnessOfRecord),
  ];
}

type Read<T> = (says: Witness['says'], witness: Witness) => T | undefined;

function firstFact<T>(witnesses: readonly Witness[], instruction: string, read: Read<T>): Fact<T> | undefined {
  for (const witness of witnesses) {
    const value = read(witness.says, witness);
    if (value !== undefined) return { value, source: witness.sourceOf(instruction) };
  }
  return undefined;
}

function tcpPortsOf({ exposedPorts = [] }: Witness['says']): number[] | undefined {
  const ports = tcpPortsIn(exposedPorts);
  return ports.length > 0 ? ports : undefined;
}

/** An image's configuration has its ports in no order, so the catalogue's main port moves to the front. */
function portsOf(witnesses: readonly Witness[], { behaviour }: ImageDefinition): Fact<number[]> | undefined {
  const fact = firstFact(witnesses, 'EXPOSE', tcpPortsOf);
  const main = behaviour.listens?.[0];
  return fact && { ...fact, value: fact.value.toSorted((a, b) => Number(b === main) - Number(a === main)) };
}

function healthCheckOf(witnesses: readonly Witness[]): Fact<HealthConfig> | undefined {
  const none: HealthConfig = { Test: ['NONE'] };
  const fact = firstFact(
    witnesses,
    'HEALTHCHECK',
    (says, { isWhole }) => says.healthcheck ?? (isWhole ? none : undefined),
  );
  return fact?.value.Test?.[0] === 'NONE' ? undefined : fact;
}

/** Recognizes a server by the program that an image starts, directly or through an entrypoint script. */
function startedSoftware(witnesses: readonly Witness[]): Fact<Software> | undefined {
  const witness = witnesses.find(({ says }) => says.entrypoint ?? says.command);
  const { entrypoint = [], command = [] } = witness?.says ?? {};
  const value = softwareByProgram(entrypoint[0] ?? '') ?? softwareByProgram(command[0] ?? '');
  return witness && value && { value, source: witness.sourceOf('CMD') };
}

function softwareOf(
  definition: ImageDefinition,
  witnesses: readonly Witness[],
  tag: string,
): Fact<Software> | undefined {
  const { name, software, described, records = [] } = definition;
  const isDescribed = described?.software !== undefined;
  if (software) return { value: software, source: isDescribed ? { kind: 'description' } : ownSourceOf(definition) };

  const listed = listedSoftware(name, tag);
  if (listed) return { value: listed, source: { kind: 'catalogue' } };

  // The catalogue says which of its own images are servers, so only other images are judged by their commands.
  const named = softwareByName(name, tag);
  const started = records.length > 0 || definition.steps ? startedSoftware(witnesses) : undefined;
  if (started && started.value.family !== named?.family) return started;
  return named && { value: named, source: started?.source ?? { kind: 'name' } };
}

function versionOf({ value, source }: Fact<Software>, witnesses: readonly Witness[]): Fact<string> | undefined {
  const { versionVariable = '', version } = value;
  const recorded = firstFact(
    witnesses.filter(({ isWhole }) => isWhole),
    'ENV',
    ({ env }) => versionIn(envToMap(env).get(versionVariable) ?? ''),
  );
  return recorded ?? (version === undefined ? undefined : { value: version, source });
}

function familyFacts(known: Fact<Software>, witnesses: readonly Witness[]): Partial<ImageFacts> {
  const { family, role, settingsFiles, traits } = known.value;
  const { source } = known;
  const version = versionOf(known, witnesses);
  const isVersioned = version && traits?.includes('versioned-data');

  return {
    family: family === undefined ? undefined : { value: family, source },
    role: role && { value: role, source },
    settingsFiles: settingsFiles && { value: settingsFiles, source },
    version,
    dataVersion: isVersioned ? { value: version.value.split('.')[0] ?? '', source: version.source } : undefined,
  };
}

/** Returns the programs of an image's base, and those that its Dockerfile may add. */
function builtProgramsOf(definition: ImageDefinition): Fact<Programs> | undefined {
  const { parent, records } = definition;
  const dockerfile = findDockerfile(records);
  const inherited = parent && programsOf(parent)?.value;
  if (!dockerfile || !inherited || dockerfile.alsoAdds === 'anything') return undefined;

  const added = [...inherited.added, ...dockerfile.added];
  const isComplete = inherited.isComplete && !dockerfile.alsoAdds;
  return { value: { ...inherited, added, isComplete }, source: ownSourceOf(definition) };
}

function programsOf(definition: ImageDefinition): Fact<Programs> | undefined {
  const { described, anyTool, hasOtherTools } = definition;
  if (anyTool) return builtProgramsOf(definition);

  const source: FactSource = described?.tools ? { kind: 'description' } : ownSourceOf(definition);
  return { value: { listedIn: definition, added: [], isComplete: !hasOtherTools }, source };
}

function readFacts(definition: ImageDefinition, tag: string): ImageFacts {
  const witnesses = witnessesOf(definition);
  const software = softwareOf(definition, witnesses, tag);

  return {
    ...(software && familyFacts(software, witnesses)),
    ports: portsOf(witnesses, definition),
    dataFolders: firstFact(witnesses, 'VOLUME', ({ volumes }) => volumes),
    user: firstFact(witnesses, 'USER', ({ user }, { isWhole }) => user ?? (isWhole ? 'root' : undefined)),
    healthCheck: healthCheckOf(witnesses),
    variables: firstFact(witnesses, 'ENV', ({ env }) => env),
    programs: programsOf(definition),
    software: software?.value ?? {},
    resembles: software ? undefined : softwareInName(definition.name),
    definition,
  };
}

interface Lookup {
  readonly registry: Registry;
  readonly facts: Map<string, ImageFacts>;
}

const lookups = new Map<string | undefined, Lookup>();
const maxLookups = 8;
const maxNames = 5_000;

function lookupFor(images: string | undefined): Lookup {
  const known = lookups.get(images);
  if (known && known.facts.size < maxNames) return known;

  if (lookups.size >= maxLookups) lookups.clear();
  const lookup = { registry: new Registry({ images: parseCatalogue(images ?? '') }), facts: new Map() };
  lookups.set(images, lookup);
  return lookup;
}

/** Returns the name under which an image is looked up, if its tag or account may still be a variable without a value. */
export function lookupName(image: string): string | undefined {
  const untagged = image.replace(/[:@][^/]*$/, '');
  return [image, untagged, `unknown/${untagged.split('/').at(-1)}`].find(isImageReference);
}

const factsOfDefinitions = new WeakMap<ImageDefinition, ImageFacts>();

/**
 * Returns what is known about an image. `image` is its name, or the definition of a simulated container. `images` is
 * the text of the images file, with the records that `withImageRecords` added.
 */
export function imageFacts(image: string | ImageDefinition | undefined, images?: string): ImageFacts {
  if (typeof image === 'object') {
    const facts = factsOfDefinitions.get(image) ?? readFacts(image, '');
    factsOfDefinitions.set(image, facts);
    return facts;
  }

  const name = image ?? '';
  const { registry, facts } = lookupFor(images);
  const cached = facts.get(name);
  if (cached) return cached;

  const known = lookupName(name);
  const reference = known === undefined ? undefined : parseReference(known);
  const found = reference ? readFacts(registry.definitionOf(reference), reference.tag ?? '') : { software: {} };
  facts.set(name, found);
  return found;
}

/** Returns what is known about a container's image, with the description that its labels carry. */
export function containerFacts(container: Pick<ContainerSpec, 'Image' | 'Labels'>, images?: string): ImageFacts {
  const listed = imageFacts(container.Image, images);
  const definition = listed.definition && withLabelDescription(container, listed.definition);
  if (definition === listed.definition) return listed;

  // Only the image's name has the tag.
  const described = imageFacts(definition);
  return { ...described, version: described.version ?? listed.version };
}

export const hasTrait = ({ software }: ImageFacts, trait: Trait): boolean => software.traits?.includes(trait) ?? false;

/** Returns the software in an image, or else the proxy or tunnel that its name suggests. */
export const likelySoftware = ({ software, resembles }: ImageFacts): Software => resembles ?? software;

/** Tutorials expect the simulated registry to refuse a name with "invalid", but a user's own image may have that word. */
export const onlySoundsMissing = (image: string, images?: string): boolean =>
  image.includes('invalid') && !imageFacts(image, images).definition?.tags;

/** Returns true if the simulated registry refuses a name, as it does for `ngnix` and `nginx:broken`. */
export const isMissingImage = (image: string, images?: string): boolean =>
  isImageReference(image) &&
  !onlySoundsMissing(image, images) &&
  lookupFor(images).registry.known(parseReference(image)) === undefined;
