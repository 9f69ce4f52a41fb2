// Turns the project's swarms into rounds. A round is one swarm for the rules and for a trial.

import type { Problem } from '../../problems/problem';
import { describeRivalPorts } from '../../rules/ports/rival-stacks';
import { memoizeByObject } from '../../simulation/runtime/once';
import { findClashingPorts, listStackPorts } from '../../stack/compose/port-clash';
import { scopedName } from '../../stack/convert/namespace';
import { unknownSwarm } from '../../stack/project/types';
import type { ReadStack } from './read-stacks';
import { findHostsOfGuest, findHostsOfSwarm } from './ties';

export interface Round {
  readonly stacks: readonly ReadStack[];
  /** The other stacks that run there. They aren't reported. */
  readonly neighbours: readonly ReadStack[];
  /** The main swarm's stacks that are left out, because a guest has one of their ports. */
  readonly rivals?: readonly ReadStack[];
  /** Tells the round from the others of its project. The main swarm has none. */
  readonly key?: string | undefined;
}

/** Returns the form of a stack that shows whom it runs beside. In a comparison, that is the base's. */
type FormOf = (read: ReadStack) => ReadStack | undefined;

/** A guest is tried beside the main swarm's stacks, but isn't known to run there. So it changes none of their results. */
const isGuest = ({ isUnsure, swarm, opened }: ReadStack): boolean =>
  isUnsure || swarm === unknownSwarm || (swarm === undefined && opened.isUnlisted === true);

/** The main swarm comes first. Each other swarm gets those of its stacks that it needs. */
export function divideIntoRounds(
  stacks: readonly ReadStack[],
  neighbours: readonly ReadStack[],
  formOf: FormOf = () => undefined,
): Round[] {
  const reported = new Set(stacks);
  const isReported = (read: ReadStack) => reported.has(read);
  // The user means the guests that a command names to run together, and with the main swarm.
  const residents = [...stacks, ...neighbours].filter((read) => !isGuest(read) || read.opened.isNamed);
  const swarms = Map.groupBy(residents, (read) => (isGuest(read) ? undefined : read.swarm));
  const main = admit(swarms.get(undefined) ?? []);
  const hosts = main.filter((read) => !isGuest(read));

  const named = main.filter(isGuest);
  const rounds: Round[] = [
    {
      stacks: main.filter(isReported),
      ...makeRoom(
        named,
        main.filter((read) => !isReported(read)),
        formOf,
      ),
    },
  ];
  for (const [key, all] of swarms) {
    if (key === undefined) continue;

    const members = admit(all);
    const borrowed = findHostsOfSwarm(members, makeRoom(members, hosts, formOf).neighbours);
    const others = members.filter((read) => !isReported(read));
    rounds.push({ key, stacks: members.filter(isReported), neighbours: [...others, ...borrowed] });
  }

  const placed = new Set(rounds.flatMap((round) => round.stacks));
  for (const guest of stacks.filter((read) => !placed.has(read))) {
    const { neighbours: room, rivals } = makeRoom([guest], hosts, formOf);
    const key = [guest.stack, ...guest.opened.files].join('\n');
    rounds.push({ key, stacks: [guest], neighbours: findHostsOfGuest(guest, room), rivals });
  }
  return rounds.filter((round) => round.stacks.length > 0);
}

const portsOf = memoizeByObject(({ written }: ReadStack) => listStackPorts(written.config));

export const clash = (one: ReadStack, other: ReadStack): boolean =>
  findClashingPorts(portsOf(one), portsOf(other)).length > 0;

/** Returns the stacks that fit into one swarm: one of each name, and no two of different projects with one port. */
function admit(stacks: readonly ReadStack[]): ReadStack[] {
  const projectOf = ({ opened }: ReadStack) => opened.project?.file ?? opened.project?.root;
  const hasSeveralProjects = new Set(stacks.map(projectOf)).size > 1;

  const admitted = new Map<string | ReadStack, ReadStack>();
  for (const read of stacks) {
    const isStranger = (other: ReadStack) => projectOf(other) !== projectOf(read) && clash(read, other);
    const isTurnedAway = hasSeveralProjects && !read.opened.isNamed && [...admitted.values()].some(isStranger);
    if (!isTurnedAway && !admitted.has(read.knownName ?? read)) admitted.set(read.knownName ?? read, read);
  }
  return [...admitted.values()];
}

/** Takes the stacks out of `hosts` that have the name or a port of a newcomer. A clash that a change brings in stays. */
function makeRoom(newcomers: readonly ReadStack[], hosts: readonly ReadStack[], formOf: FormOf) {
  const areRivals = (one: ReadStack, other: ReadStack) => {
    const first = formOf(one);
    const second = formOf(other);
    return first && second ? clash(first, second) : clash(one, other);
  };

  const others = hosts.filter((host) => !newcomers.some(({ stack }) => stack === host.stack));
  const rivals = others.filter((host) => newcomers.some((read) => areRivals(read, host)));
  return { rivals, neighbours: others.filter((host) => !rivals.includes(host)) };
}

/** Returns a doubt for each stack that the round has left out for the sake of `guest`. */
export function doubtRivals(guest: ReadStack, { rivals = [] }: Round): Problem[] {
  const { stack } = guest;

  return rivals.flatMap((rival) => {
    const lost = findClashingPorts(portsOf(guest), portsOf(rival));
    const ports = [...new Set(lost.map(({ published = 0 }) => published))];
    const services = [...new Set(lost.map(({ service }) => scopedName(stack, service)))];
    return lost.length > 0 ? { ...describeRivalPorts(stack, rival.stack, ports, services), stack } : [];
  });
}
