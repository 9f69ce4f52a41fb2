import type { TaskItem } from './items';
import { addressText, isTrouble } from './items';
import type { TopologyGraph } from './topology-graph';

/** A search in the topology: words that must all match, and a flag to show only problems. */
export interface Query {
  readonly text: string;
  readonly trouble: boolean;
}

export interface SearchMatcher {
  task(task: TaskItem): boolean;
  /** Returns true if a node, service or network itself matches the search. */
  object(key: number): boolean;
}

/**
 * Builds a matcher, or returns undefined for an empty search. Words match names, states, images and addresses, and
 * `web.2` matches one task. Names are compared once, not for each task.
 */
export function createMatcher(graph: TopologyGraph, { text, trouble }: Query): SearchMatcher | undefined {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0 && !trouble) return undefined;
  const tests = words.map((word) => wordMatcher(graph, word));
  return {
    task: (task) =>
      (!trouble || isTrouble(task) || graph.isSick(task.service)) && tests.every(({ task: fits }) => fits(task)),
    object: (key) => (trouble ? graph.isSick(key) : words.length > 0) && tests.every(({ things }) => things.has(key)),
  };
}

function wordMatcher(graph: TopologyGraph, word: string) {
  const things = new Set<number>();
  const has = (...texts: string[]) => texts.some((text) => text.toLowerCase().includes(word));
  for (const node of graph.nodes.values()) {
    if (has(node.name, node.role, node.availability, node.state) || node.address === word) things.add(node.key);
  }
  for (const network of graph.networks.values()) if (has(network.name, network.subnet)) things.add(network.key);
  for (const service of graph.services.values()) {
    const named = has(service.name, service.image, service.mode, service.update, service.sickness);
    const found = service.networks.some(
      ({ network, vip }) => vip === word || has(graph.networks.get(network)?.name ?? ''),
    );
    if (named || found || service.ports.some(({ published }) => String(published) === word)) things.add(service.key);
  }
  /** `web.2` names a task, and `util.swarm-1` a global task. The stack's prefix is optional. */
  const isNamed = (task: TaskItem): boolean =>
    word.includes('.') && `_${graph.taskName(task).toLowerCase()}`.endsWith(`_${word}`);
  // A word that starts with three dotted numbers is an address or its prefix.
  const isAddress = /^\d+\.\d+\.\d+(\.\d*)?$/.test(word);
  const fits = (task: TaskItem): boolean => {
    if (things.has(task.service) || things.has(task.node) || task.state.includes(word)) return true;
    if (isNamed(task)) return true;
    return isAddress && task.addresses.some((part, index) => index % 2 === 1 && addressText(part).startsWith(word));
  };
  return { things, task: fits };
}
