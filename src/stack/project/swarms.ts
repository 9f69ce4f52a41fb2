// Decides which stacks share a swarm. Two that can't run together are in different swarms, unless the repository binds them.
import { decodeTextFile } from '../../formats/text';
import { imageFacts, likelySoftware } from '../../simulation/daemon/images/facts';
import { parseDotEnv } from '../compose/dotenv';
import { loadStack } from '../compose/load';
import { toAbsolutePath } from '../compose/paths';
import type { StackPort } from '../compose/port-clash';
import { findClashingPorts, listStackPorts } from '../compose/port-clash';
import type { ComposeConfig } from '../compose/types';
import type { Candidate } from './candidates';
import type { ProjectDisk } from './disk';
import { pathParts, relativePath } from './disk';
import { onlyRunsOnce } from './helper-jobs';
import { findVariantWords, isForTests, productionWord, wordsOf } from './names';
import { deployToOneSwarm } from './scripts/repository-scripts';
import { sharedObjects } from './together';
import { unknownSwarm } from './types';

export interface Surroundings {
  /** The searched folder. */
  readonly folder: string;
  readonly names: ReadonlyMap<Candidate, string>;
  /** Maps each variant to the version that is preferred to it. */
  readonly twins: ReadonlyMap<Candidate, Candidate>;
  readonly disk: ProjectDisk;
}

interface Member {
  readonly candidate: Candidate;
  readonly name: string;
  readonly twin: Candidate | undefined;
  /** The parts of its path below the searched folder. */
  readonly path: readonly string[];
  readonly ports: readonly StackPort[];
  readonly isProxy: boolean;
  readonly creates: readonly string[];
  readonly needs: readonly string[];
  swarm: string | undefined;
}

/** Returns the swarm of each stack. That of the main swarm's stacks is undefined. */
export async function divideIntoSwarms(
  stacks: readonly Candidate[],
  surroundings: Surroundings,
): Promise<Map<Candidate, string | undefined>> {
  const members = byClaim(await Promise.all(stacks.map((stack) => readMember(stack, surroundings))));

  for (const [index, member] of members.entries()) {
    const counterpart = members.find((other, at) => at < index && !other.swarm && areCounterparts(member, other));
    if (counterpart && !member.swarm) moveFolder(member, counterpart, members);
  }

  const placed: Member[] = [];
  for (const member of members) {
    const findRival = () => placed.find((other) => other.swarm === member.swarm && areApart(member, other));
    const rival = findRival();
    if (rival) member.swarm = findStage(member, rival) ?? unknownSwarm;
    if (rival && findRival()) member.swarm = unknownSwarm;
    if (member.swarm !== unknownSwarm) placed.push(member);
  }
  return new Map(members.map(({ candidate, swarm }) => [candidate, swarm]));
}

async function readMember(candidate: Candidate, { folder, names, twins, disk }: Surroundings): Promise<Member> {
  const name = names.get(candidate) ?? '';
  const named = { stack: name, loaded: candidate.loaded };
  const services = Object.values(candidate.loaded.config.services);

  return {
    candidate,
    name,
    twin: twins.get(candidate),
    path: pathParts(relativePath(folder, candidate.path)),
    ports: listStackPorts(await readWithDotEnv(candidate, disk)),
    isProxy: services.some(
      ({ image, ports }) => ports && likelySoftware(imageFacts(image)).traits?.includes('reads-labels'),
    ),
    creates: sharedObjects(named, 'creates'),
    needs: sharedObjects(named, 'needs'),
    swarm: undefined,
  };
}

/** A plan takes the variables of the `.env` beside a stack, so they decide its ports. */
async function readWithDotEnv({ loaded }: Candidate, disk: ProjectDisk): Promise<ComposeConfig> {
  const { config, folder, sources } = loaded;
  if (!sources.some(({ templates }) => templates.some(({ path }) => path[2] === 'ports'))) return config;

  try {
    const env = parseDotEnv(decodeTextFile(await disk.read(toAbsolutePath(folder, '.env'))), () => undefined);
    const files = sources.map(({ name, document }) => ({ name, text: document.text, document }));
    return loadStack({ files, folder, env, keepUnset: true }).config;
  } catch {
    // Most stacks have no such file, and the analysis reports one that is wrong.
    return config;
  }
}

/** Sorts stacks so that the one with the better claim to the main swarm comes first. */
function byClaim(members: readonly Member[]): Member[] {
  const needed = new Set(members.flatMap(({ needs }) => needs));
  const rankOf = ({ candidate: { deployed, matched }, twin, path, isProxy, creates }: Member) => {
    // Each drawback outweighs all that follow it.
    const drawbacks = [
      twin !== undefined,
      !deployed,
      (deployed?.rank ?? 0) > 0,
      !matched,
      isForTests(path.join('/')),
      !isProxy,
      !creates.some((object) => needed.has(object)),
    ];
    return drawbacks.reduce((sum, holds) => 2 * sum + Number(holds), 0);
  };

  const ranked = members.map((member) => ({ member, rank: rankOf(member) }));
  return ranked.sort((a, b) => a.rank - b.rank).map(({ member }) => member);
}

const areVersions = (member: Member, other: Member): boolean =>
  member.name === other.name || member.twin === other.candidate || (!!member.twin && member.twin === other.twin);

function areApart(member: Member, other: Member): boolean {
  if (areVersions(member, other)) return true;

  return findClashingPorts(member.ports, other.ports).length > 0 && !areBound(member, other);
}

/** True if one stack needs the other, or if commands deploy both. Only one script shows that for two proxies. */
function areBound(one: Member, other: Member): boolean {
  const needs = (user: Member, creator: Member) => user.needs.some((object) => creator.creates.includes(object));
  if (needs(one, other) || needs(other, one)) return true;

  const first = one.candidate.deployed?.script;
  const second = other.candidate.deployed?.script;
  if (first === undefined || second === undefined) return false;

  return one.isProxy && other.isProxy ? first === second : deployToOneSwarm(first, second);
}

/** Each swarm has its own proxy and its own version of a stack, so such a pair shows that there are two swarms. */
const areCounterparts = (member: Member, other: Member): boolean =>
  areVersions(member, other) || (member.isProxy && other.isProxy && areApart(member, other));

/** If counterparts are in two folders with several stacks, such as those of two servers, one folder is another swarm. */
function moveFolder(member: Member, counterpart: Member, members: readonly Member[]): void {
  const depth = member.path.findIndex((part, at) => part !== counterpart.path[at]);
  if (depth < 0) return;

  const own = readFolder(member.path.slice(0, depth + 1), members);
  const other = readFolder(counterpart.path.slice(0, depth + 1), members);
  const isOwnBetter = other.size > 1 && (own.claim - other.claim || own.size - other.size) > 0;
  const { name, inside, size } = isOwnBetter ? other : own;
  if (size > 1) for (const one of inside) one.swarm ??= name;
}

/** A folder for production has the best claim to the main swarm. Its size doesn't count the jobs of a stack. */
function readFolder(path: readonly string[], members: readonly Member[]) {
  const name = path.at(-1) ?? '';
  const inside = members.filter(
    (one) => one.path.length > path.length && path.every((part, at) => part === one.path[at]),
  );
  const isProduction = wordsOf(name).some((word) => productionWord.test(word));
  const size = inside.filter(({ candidate }) => !onlyRunsOnce(candidate)).length;

  return { name, inside, size, claim: Number(isProduction) - Number(isForTests(name)) };
}

/** Returns the word that tells a version of the main swarm's stack from it, such as `staging`. */
function findStage(member: Member, rival: Member): string | undefined {
  if (member.swarm !== undefined || !areVersions(member, rival)) return undefined;

  return findVariantWords(member.candidate.path, rival.candidate.path).at(-1);
}
