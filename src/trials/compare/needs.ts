// Says what a change needs that its base didn't. The invented swarm has all that both sides need, so it can't tell.
import { once } from 'es-toolkit/function';
import { formatSize } from '../../formats/size';
import { commentLine, quoteIfNeeded } from '../../formats/words';
import { shortList } from '../../observation/swarm-problem';
import type { ComposeConfig } from '../../stack/compose/types';
import { scopedName } from '../../stack/convert/namespace';
import type { CompletedStack } from '../analysis/analysis';
import type { Assumption, AssumptionKind } from '../complete/fitting/assumption';
import { demandsOf } from '../complete/fitting/demands';
import { fittingCluster, sizeComment } from '../complete/fitting/fitting-cluster';

type Files = Pick<CompletedStack, 'stack' | 'loaded'>;

export interface Needs {
  /** All stacks of the base. */
  readonly before: readonly Files[];
  /** The new and the edited stacks. */
  readonly changed: readonly CompletedStack[];
  /** What the trials of the base and of the change have assumed. */
  readonly assumedBefore: readonly Assumption[];
  readonly assumedAfter: readonly Assumption[];
  readonly hasInventedNodes: boolean;
  readonly isOneNode: boolean;
}

/** A stack file asks for these by name. */
const objectKinds: readonly AssumptionKind[] = ['network', 'secret', 'config', 'volume', 'plugin', 'folder'];

const keyOf = ({ kind, name }: Assumption): string => `${kind} ${name}`;

const listObjects = (stacks: readonly Files[]): Assumption[] =>
  stacks.flatMap(({ loaded }) => fittingCluster(loaded.config).assumptions);

/** The nodes need the path that a stack names, not the repository's copy of it. */
const asWritten = ({ stack, loaded, unfitted = loaded.config }: CompletedStack): Files => ({
  stack,
  loaded: { ...loaded, config: unfitted },
});

export function findNewNeeds(needs: Needs): Assumption[] {
  const { before, changed, assumedBefore, assumedAfter, hasInventedNodes, isOneNode } = needs;
  if (changed.length === 0) return [];

  const assumed = new Set(assumedBefore.map(keyOf));
  const listKnown = once(() => new Set(listObjects(before).map(keyOf)));
  const asked = new Set(listObjects(changed.map(asWritten)).map(keyOf));
  const isNeed = (one: Assumption) => {
    if (one.kind === 'node' || keyOf(one) === 'setting resources') return false;
    if (one.kind === 'neighbour') return !before.some(({ stack }) => stack === one.name);
    return !objectKinds.includes(one.kind) || asked.has(keyOf(one));
  };

  const objects = assumedAfter.filter((one) => isNeed(one) && !assumed.has(keyOf(one)) && !listKnown().has(keyOf(one)));
  return [...(hasInventedNodes ? findNodeNeeds(needs) : []), ...objects.map((one) => withoutExamples(one, isOneNode))];
}

const stated = (kind: AssumptionKind, name: string, text: string): Assumption => ({
  kind,
  name,
  text,
  line: commentLine(text),
});

/** A trial's own command would set an example value, or write over a real file. */
function withoutExamples(assumption: Assumption, isOneNode: boolean): Assumption {
  const { kind, name, line, text } = assumption;
  if (text !== undefined || line.startsWith('#')) return assumption;

  const nodes = isOneNode ? 'the node' : 'each node that can run its service';
  if (kind === 'variable') return stated(kind, name, `Set the variable ${name}.`);
  if (kind === 'file') return stated(kind, name, `Provide the file ${name}.`);
  if (kind === 'folder') return stated(kind, name, `Put ${name} on ${nodes}.`);
  return isOneNode ? { ...assumption, line: line.replace(/ +# on each node$/, '') } : assumption;
}

function listDemands(stacks: readonly Files[]) {
  return stacks.flatMap(({ stack, loaded: { config } }) =>
    Object.entries(config.services).flatMap(([key, service]) => {
      const alone: ComposeConfig = { ...config, services: { [key]: service } };
      const hasData = service.volumes?.some(({ type, source, read_only }) => type !== 'tmpfs' && source && !read_only);
      return demandsOf(alone).map((demand) => ({ ...demand, service: scopedName(stack, key), hasData }));
    }),
  );
}

type ServiceDemand = ReturnType<typeof listDemands>[number];

/** Any swarm has a manager, and the invented one is no guide to the other roles and systems. */
const usualKey = /^node\.(?:role|platform\.os)$/i;
const nodeLabel = /^node\.labels\./i;

const listWishes = (demand: ServiceDemand) =>
  demand.constraints
    .filter(({ key, operator }) => operator === '==' && !usualKey.test(key))
    .map(({ key, value }) => ({ key, value, demand, id: `${key}=${value}`.toLowerCase() }));

function findNodeNeeds({ before, changed, isOneNode }: Needs): Assumption[] {
  const old = listDemands(before);
  const now = listDemands(changed);
  const findEarlier = ({ service }: ServiceDemand) => old.findLast((one) => one.service === service);
  const examples = changed.flatMap(({ examples, env }) => examples.variables.flatMap((name) => env[name] || []));

  const met = new Set(old.flatMap(listWishes).map(({ id }) => id));
  const wishes = now.flatMap(listWishes).filter(({ id, value }) => !met.has(id) && !examples.includes(value));
  const placements = [...Map.groupBy(wishes, ({ id }) => id)].flatMap(([id, same]) => {
    const { key, value } = same[0] ?? { key: '', value: '' };
    const services = shortList(same.map(({ demand }) => demand.service));
    if (!nodeLabel.test(key)) return stated('node', id, `A node must have ${key} == ${value}, for ${services}.`);

    const keeper = same.find(({ demand }) => demand.hasData && findEarlier(demand)?.hasData)?.demand.service;
    const chosen = keeper ? `the node that has the data of ${keeper}` : `the nodes that should run ${services}`;
    const label = quoteIfNeeded(`${key.replace(nodeLabel, '')}=${value}`);
    const command = `docker node update --label-add ${label} NODE`;
    return stated('node', id, `Put ${label} on ${isOneNode ? 'the node' : chosen}: ${command}`);
  });

  return [...placements, ...now.flatMap((demand) => findRoomNeeds(demand, findEarlier(demand)))];
}

function findRoomNeeds({ service, machines, reserves }: ServiceDemand, old: ServiceDemand | undefined): Assumption[] {
  const needs = [];
  if (machines > (old?.machines ?? 1)) needs.push(`${service} needs ${machines} nodes, as its tasks can’t share one.`);

  const { cpus, memory, generic } = reserves;
  const hasGrown = cpus > (old?.reserves.cpus ?? 0) || memory > (old?.reserves.memory ?? 0);
  const amounts = [cpus > 0 && `${cpus} CPUs`, memory > 0 && formatSize(memory)].filter(Boolean).join(' and ');
  if (hasGrown && sizeComment(service, reserves).length > 0) needs.push(`Each task of ${service} needs ${amounts}.`);

  for (const [kind, count] of generic)
    if (count > (old?.reserves.generic.get(kind) ?? 0)) needs.push(`Each task of ${service} needs ${count} ${kind}.`);
  return needs.map((text) => stated('node', service, text));
}
