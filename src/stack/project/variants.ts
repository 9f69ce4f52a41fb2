// Finds the files that describe the same stack in different ways, such as for production and for development.
import { isRuleLabel, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { folderOf } from '../compose/paths';
import type { ComposeService } from '../compose/types';
import type { Candidate } from './candidates';
import { baseName, relativePath } from './disk';
import { isForTests, productionWord, startsAsUsual, subjectOf, variantWord, wordsOf } from './names';
import { isManual } from './scripts/repository-scripts';
import { hasSwarmName, hasSwarmOnlySettings } from './stack-file';

interface Traits {
  readonly candidate: Candidate;
  readonly folder: string;
  readonly subject: string;
  readonly isUsual: boolean;
  /** True if the file's name says nothing about the stack, as `stack.yml`. */
  readonly isPlain: boolean;
  readonly hasVariantWord: boolean;
  readonly hasStageWord: boolean;
  /** The images without their tags, by service. */
  readonly images: ReadonlyMap<string, string>;
  /** The published ports and the rules of routes, which two stacks of one swarm can't share. */
  readonly entrances: readonly string[];
  /** Among variants, the lowest rank is preferred. */
  readonly rank: number;
}

const tagOrDigest = /[:@][^/]*$/;
const caddyLabel = /^caddy(?:_\d+)?$/;

/** Maps each variant to the version that is preferred to it. */
export function findVariants(folder: string, candidates: readonly Candidate[]): Map<Candidate, Candidate> {
  const ranked = candidates
    .map((candidate) => traitsOf(folder, candidate))
    .sort((a, b) => a.rank - b.rank || a.candidate.path.length - b.candidate.path.length);

  const used: Traits[] = [];
  const variants = new Map<Candidate, Candidate>();
  for (const traits of ranked) {
    const better = used.find((other) => areVariants(other, traits));
    if (better) variants.set(traits.candidate, better.candidate);
    else used.push(traits);
  }
  return variants;
}

function traitsOf(folder: string, candidate: Candidate): Traits {
  const [first] = candidate.files;
  const { services } = candidate.loaded.config;
  const words = wordsOf(relativePath(folder, candidate.path)).filter((word) => variantWord.test(word));
  const isProduction = words.some((word) => productionWord.test(word));
  // A manual's command for staging doesn't say that production is less deployed.
  const isExample = isManual(candidate.deployed?.script ?? '') && isForTests(baseName(candidate.path));
  // Each drawback outweighs all that follow it.
  const drawbacks = [
    !candidate.deployed || isExample,
    !candidate.isForSwarm && !candidate.matched,
    words.length > 0 && !isProduction,
    isManual(candidate.deployed?.script ?? ''),
    !candidate.matched,
    !candidate.files.some((file) => hasSwarmName(baseName(file))),
    !hasSwarmOnlySettings(candidate.loaded.sources[0]?.document.text ?? ''),
    Object.values(services).some(({ build }) => build),
    candidate.files.length > 1 || candidate.matched ? !isProduction : isProduction,
  ];
  return {
    candidate,
    folder: folderOf(first),
    subject: subjectOf(first),
    isUsual: startsAsUsual(first),
    isPlain: subjectOf(baseName(first)) === '',
    hasVariantWord: words.length > 0,
    hasStageWord: words.length > 0 && !isProduction,
    images: new Map(Object.entries(services).map(([name, { image = '' }]) => [name, image.replace(tagOrDigest, '')])),
    entrances: Object.values(services).flatMap(entrancesOf),
    rank: drawbacks.reduce((sum, holds) => 2 * sum + Number(holds), 0),
  };
}

const entrancesOf = ({ ports = [], deploy }: ComposeService): string[] => [
  ...ports.flatMap(({ published }) => published?.toString() ?? []),
  ...Object.entries(deploy?.labels ?? {}).flatMap(([label, rule]) => (caddyLabel.test(label) ? rule : [])),
  ...readTraefikLabels(deploy?.labels)
    .filter(isRuleLabel)
    .map(({ value }) => value),
];

/** Returns what only one stack of a swarm can have: its entrances, and the names of its routers and objects. */
function listClaims({ candidate, entrances }: Traits): string[] {
  const { services, networks, volumes } = candidate.loaded.config;
  const labels = Object.values(services).flatMap(({ deploy }) => readTraefikLabels(deploy?.labels));
  const objects = [...Object.values(networks).filter(({ external }) => !external), ...Object.values(volumes)];
  return [
    ...entrances,
    ...labels.filter(({ kind }) => kind === 'routers').map(({ key }) => key),
    ...objects.flatMap(({ name }) => name ?? []),
  ];
}

function cannotShareSwarm(a: Traits, b: Traits): boolean {
  const claims = new Set(listClaims(a));
  return listClaims(b).some((claim) => claims.has(claim));
}

/** True if only a manual deploys a file, while a script or a pipeline deploys the other. */
export const isOnlyInManual = ({ deployed }: Candidate, other: Candidate): boolean =>
  deployed !== undefined &&
  isManual(deployed.script) &&
  other.deployed !== undefined &&
  !isManual(other.deployed.script);

/** Equal services alone prove nothing, as many stacks have a `web` with nginx. So the paths must be related too. */
function areVariants(a: Traits, b: Traits): boolean {
  const [one, other] = [a, b].map(({ candidate }) => candidate.deployed?.name ?? candidate.matched?.likelyName);
  // Two deployed names are two stacks. But staging that can't run beside production is meant for another swarm.
  const isOutdated = !a.hasStageWord && !b.hasStageWord && isOnlyInManual(b.candidate, a.candidate);
  const areNamedApart = one && other && one !== other && !isOutdated;
  if (areNamedApart && !((a.hasVariantWord || b.hasVariantWord) && cannotShareSwarm(a, b))) return false;
  if (a.candidate.files[0] === b.candidate.files[0]) return true;
  if (one && one === other) return [...a.images.keys()].some((service) => b.images.has(service));

  const isBeside = a.folder === b.folder;
  const isSameSubject = a.subject === b.subject;
  const extendsName = a.subject.startsWith(`${b.subject}-`) || b.subject.startsWith(`${a.subject}-`);
  if (!isSameSubject && !extendsName && !(isBeside && a.isUsual && b.isUsual)) return false;

  const shared = [...a.images.keys()].filter((service) => b.images.has(service));
  if (isSameSubject && (isBeside || a.hasVariantWord || b.hasVariantWord)) return shared.length > 0;

  const equal = shared.filter((service) => a.images.get(service) === b.images.get(service));
  if (2 * equal.length <= Math.min(a.images.size, b.images.size)) return false;
  if (a.entrances.length + b.entrances.length === 0) return isBeside && (extendsName || a.isPlain || b.isPlain);
  return a.entrances.some((entrance) => b.entrances.includes(entrance));
}
