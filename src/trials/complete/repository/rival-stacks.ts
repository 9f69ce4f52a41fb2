// Two stacks that publish one port can't share a swarm. If nothing shows that they should, they may be alternatives.

import type { Problem } from '../../../problems/problem';
import { describeRivalPorts } from '../../../rules/ports/rival-stacks';
import type { ComposePort, ComposeService } from '../../../stack/compose/types';
import { scopedName } from '../../../stack/convert/namespace';
import type { NamedStack } from '../../../stack/project/together';
import { sharedObjects } from '../../../stack/project/together';
import type { Assumption } from '../fitting/assumption';
import { statedAssumption } from '../fitting/assumption';

interface Stack extends NamedStack {
  readonly isNeighbour?: boolean;
}

/** A stack whose ports another stack publishes too. */
export interface Rivalry {
  readonly stack: string;
  readonly rival: string;
  readonly services: readonly string[];
  /** Maps each of these ports to the one that `stack` gets in the trial. */
  readonly moved: ReadonlyMap<number, number>;
}

export type StackPair = Pick<Rivalry, 'stack' | 'rival'>;

const portsOf = ({ loaded }: NamedStack): ComposePort[] =>
  Object.values(loaded.config.services).flatMap(({ ports = [] }) => ports.filter(({ published }) => published));

/** True if the service with this port can't move to any free node. */
const isTied = (port: ComposePort, { loaded }: NamedStack): boolean =>
  Object.values(loaded.config.services).some(
    ({ ports, deploy }) =>
      ports?.includes(port) && (deploy?.mode === 'global' || deploy?.placement?.constraints?.length),
  );

/** Returns a stack's ports that a rival has too. Only ports in host mode may share a number (ALLOC-53), on two nodes. */
function findLostPorts(stack: NamedStack, rival: NamedStack): ComposePort[] {
  const theirs = portsOf(rival);
  const collide = (a: ComposePort, b: ComposePort) =>
    a.published === b.published &&
    (a.protocol || 'tcp') === (b.protocol || 'tcp') &&
    (a.mode !== 'host' || b.mode !== 'host' || (isTied(a, stack) && isTied(b, rival)));

  return portsOf(stack).filter((port) => theirs.some((other) => collide(port, other)));
}

function needs(user: NamedStack, creator: NamedStack): boolean {
  const created = sharedObjects(creator, 'creates');
  return sharedObjects(user, 'needs').some((object) => created.includes(object));
}

/** The ports that a trial gives out start here, below the range from which the swarm chooses. */
const firstSparePort = 20_000;

/**
 * Gives other ports to the stacks that lose theirs to a rival, so that both can be tried. `undeployed` names the stacks
 * that no deploy command names. Two other stacks, or a stack and one that it needs, run together and keep their clash.
 * So do the pairs in `together`.
 */
export function separateRivals<Given extends Stack>(
  given: readonly Given[],
  undeployed: readonly string[],
  together: readonly StackPair[] = [],
) {
  const isUndeployed = ({ stack }: Stack) => undeployed.includes(stack);
  const isPair = (a: Stack, b: Stack) => together.some(({ stack, rival }) => stack === a.stack && rival === b.stack);
  const isBound = (a: Stack, b: Stack) => needs(a, b) || isPair(a, b);
  const mayBeApart = (a: Stack, b: Stack) => (isUndeployed(a) || isUndeployed(b)) && !isBound(a, b) && !isBound(b, a);
  const claimOf = (stack: Stack) => 2 * Number(!stack.isNeighbour) + Number(!isUndeployed(stack));

  const taken = new Set(given.flatMap(portsOf).map(({ published }) => published));
  let spare = firstSparePort;
  const sparePort = () => {
    while (taken.has(spare)) spare++;
    return spare++;
  };

  const tried = new Map<Given, Given>();
  const rivalries: Rivalry[] = [];
  for (const original of given.toSorted((a, b) => claimOf(b) - claimOf(a))) {
    let stack = original;
    for (const rival of tried.values()) {
      const lost = findLostPorts(stack, rival);
      if (lost.length === 0 || !mayBeApart(stack, rival)) continue;

      const numbers = new Set(lost.map(({ published }) => Number(published)));
      const moved = new Map([...numbers].map((port) => [port, sparePort()]));
      const services = Object.entries(stack.loaded.config.services)
        .filter(([, { ports = [] }]) => ports.some((port) => lost.includes(port)))
        .map(([key]) => scopedName(original.stack, key));
      rivalries.push({ stack: stack.stack, rival: rival.stack, services, moved });
      stack = withMovedPorts(stack, moved);
    }
    tried.set(original, stack);
  }

  return { stacks: given.map((stack) => tried.get(stack) ?? stack), rivalries };
}

/** Returns the stacks that are assumed never to run together with a stack. */
export const rivalsOf = (name: string, pairs: readonly StackPair[]): string[] =>
  pairs.flatMap(({ stack, rival }) => (stack === name ? [rival] : rival === name ? [stack] : []));

/** Returns the rivalries that the earlier side lacks. There, each stack is compared only with the port's first holder. */
export function findNewRivalries(earlier: readonly Rivalry[], later: readonly Rivalry[]): Rivalry[] {
  const involves = ({ stack, rival }: Rivalry, name: string) => stack === name || rival === name;
  const contested = (name: string, port: number) => earlier.some((old) => involves(old, name) && old.moved.has(port));
  const isOld = ({ stack, rival, moved }: Rivalry) =>
    earlier.some((old) => involves(old, stack) && involves(old, rival)) ||
    [...moved.keys()].some((port) => contested(stack, port) && contested(rival, port));

  return later.filter((rivalry) => !isOld(rivalry));
}

function withMovedPorts<Given extends Stack>(stack: Given, moved: Rivalry['moved']): Given {
  const withPorts = (service: ComposeService): ComposeService => ({
    ...service,
    ports: service.ports?.map((port) => ({ ...port, published: moved.get(Number(port.published)) ?? port.published })),
  });

  const { config } = stack.loaded;
  const services = Object.entries(config.services).map(([key, service]) => [key, withPorts(service)]);
  return { ...stack, loaded: { ...stack.loaded, config: { ...config, services: Object.fromEntries(services) } } };
}

const maxNamedPorts = 3;

function portList(ports: Iterable<number>): string {
  const all = [...ports];
  const more = all.length > maxNamedPorts ? ' and more' : '';
  return `${all.length > 1 ? 'ports' : 'port'} ${all.slice(0, maxNamedPorts).join(', ')}${more}`;
}

export function rivalAssumption({ stack, rival, moved }: Rivalry): Assumption {
  const apart = `the stacks ${rival} and ${stack} never run together, because both publish ${portList(moved.keys())}`;
  return statedAssumption('rival', stack, `${apart}; here ${stack} gets ${portList(moved.values())}`);
}

export const rivalProblem = ({ stack, rival, services, moved }: Rivalry): Problem =>
  describeRivalPorts(stack, rival, portList(moved.keys()), services);
