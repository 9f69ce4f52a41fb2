import { formatCpus, formatSize } from '../../../formats/size';
import { failedConstraint } from '../constraint';
import { filters, missingPlugin, normalizeArchitecture } from './filters';
import type { NodeView } from './node-info';
import { describedGeneric, freeCPUs, freeGeneric, freeMemory } from './node-info';
import type { Requirements } from './requirements';
import type { PastNode } from './rewind';

/** The limit on remedies of one kind, which keeps the response small in a large cluster. */
const most = 3;

/**
 * Suggests changes that would let a pending task run, for the nodes that fail the fewest filters. Each is one sentence
 * that names the node and the amount, label or port.
 */
export function remediesFor(task: Requirements, nodes: readonly PastNode[]): string[] {
  if (nodes.length === 0) return ['add a node to the swarm'];
  const failures = nodes.map((node) => ({
    node,
    failed: filters.filter((filter) => filter.enabled(task) && !filter.check(task, node, node.serviceTasks)),
  }));
  const fewest = Math.min(...failures.map(({ failed }) => failed.length));
  if (fewest === 0) return [];
  const nearest = failures.filter(({ failed }) => failed.length === fewest);
  const remedies = new Set<string>();
  for (const { name } of filters) {
    const here = nearest.filter(({ failed }) => failed.some((filter) => filter.name === name)).map(({ node }) => node);
    if (here.length === 0) continue;
    switch (name) {
      case 'Ready':
        for (const node of here.slice(0, most)) remedies.add(wake(node));
        break;
      case 'Resource':
        for (const remedy of freeResources(task, here)) remedies.add(remedy);
        break;
      case 'Plugin':
        for (const node of here.slice(0, most)) {
          const missing = missingPlugin(task, node.node);
          if (missing) remedies.add(`install the ${missing.type} plugin ${missing.name} on ${nameOf(node)}`);
        }
        break;
      case 'Constraint':
        for (const node of here.slice(0, most)) {
          const remedy = satisfyConstraint(task, node);
          if (remedy) remedies.add(remedy);
        }
        break;
      case 'Platform': {
        const built = task.platforms.map(({ OS, Architecture }) => `${OS || 'any'}/${Architecture || 'any'}`);
        const { OS, Architecture } = here[0]!.node.Description?.Platform ?? {};
        const needed = task.platforms.some((platform) => platform.OS === OS) ? normalizeArchitecture(Architecture) : OS;
        if (needed) remedies.add(`the image is for ${built.join(' and ')}: build it for ${needed}`);
        remedies.add(`add a node of platform ${built.join(' or ')}`);
        break;
      }
      case 'HostPort': {
        const ports = task.footprint.hostPorts.join(', ');
        for (const node of here.slice(0, most)) remedies.add(`free the host port ${ports} on ${nameOf(node)}`);
        remedies.add(`add a node on which ${ports} is free, or publish in ingress mode`);
        break;
      }
      case 'MaxReplicas':
        remedies.add(`raise the maximum replicas per node (now ${task.maxReplicas}), or add a node`);
        break;
      case 'Volumes': {
        const names = task.volumes.map(({ source }) => source).join(', ');
        if (here.some(({ volumes }) => task.volumes.some(({ source }) => !volumes.has(source)))) {
          remedies.add(`create the cluster volume ${names}`);
          break;
        }
        for (const node of here.slice(0, most)) {
          remedies.add(`make ${names} available to ${nameOf(node)}: ${node.volumes.why(task.volumes, node.node)}`);
        }
        break;
      }
    }
  }
  return [...remedies];
}

function nameOf(node: NodeView): string {
  return node.node.Description?.Hostname || node.node.ID;
}

function wake({ node }: NodeView): string {
  const name = node.Description?.Hostname || node.ID;
  if (node.Status.State !== 'ready') return `bring ${name} back: it is ${node.Status.State}`;
  return `set the availability of ${name} to active: it is ${node.Spec.Availability}`;
}

function satisfyConstraint(task: Requirements, node: NodeView): string | undefined {
  const failed = failedConstraint(task.constraints, node.node);
  if (!failed) return undefined;
  const { key, operator, value } = failed.constraint;
  const lower = key.toLowerCase();
  const label = lower.startsWith('node.labels.') ? key.slice('node.labels.'.length) : undefined;
  if (label) {
    return operator === '=='
      ? `add the label ${label}=${value} to ${nameOf(node)}`
      : `remove the label ${label}=${value} from ${nameOf(node)}`;
  }
  if (lower === 'node.role' && operator === '==' && (value === 'manager' || value === 'worker')) {
    return `${value === 'manager' ? 'promote' : 'demote'} ${nameOf(node)}`;
  }
  return `change the constraint ${key}${operator}${value}, or add a node that satisfies it`;
}

function isLargeEnough({ footprint }: Requirements, { node }: PastNode): boolean {
  const { NanoCPUs = 0, MemoryBytes = 0 } = node.Description?.Resources ?? {};
  return (
    footprint.nanoCPUs <= NanoCPUs &&
    footprint.memoryBytes <= MemoryBytes &&
    footprint.generic.every(({ kind, value }) => value <= describedGeneric(node, kind))
  );
}

/**
 * Suggests resources to free on the nodes with the smallest shortfall. Skips nodes that are too small even when empty.
 */
function freeResources(task: Requirements, nodes: readonly PastNode[]): string[] {
  const { footprint } = task;
  // Skip generic resources reserved by name: their amount is infinite, so no node could offer it.
  const absent = footprint.generic.filter(
    ({ kind, value }) => Number.isFinite(value) && nodes.every(({ node }) => describedGeneric(node, kind) < value),
  );
  if (absent.length > 0)
    return absent.map(({ kind, value }) => `add a node that offers ${value} ${kind}, or remove that reservation`);
  const lacking = nodes
    .filter((node) => isLargeEnough(task, node))
    .map((node) => {
      const cpus = Math.max(0, footprint.nanoCPUs - freeCPUs(node));
      const memory = Math.max(0, footprint.memoryBytes - freeMemory(node));
      const generic = footprint.generic.flatMap(({ kind, value }) => {
        const missing = value - freeGeneric(node, kind);
        return missing > 0 ? [`${missing} ${kind}`] : [];
      });
      const parts = [
        ...(cpus > 0 ? [`${formatCpus(cpus)} CPUs`] : []),
        ...(memory > 0 ? [`${formatSize(memory)} of memory`] : []),
        ...generic,
      ];
      const shortfall = cpus / (footprint.nanoCPUs || 1) + memory / (footprint.memoryBytes || 1) + generic.length;
      return { text: `free ${parts.join(' and ')} on ${nameOf(node)}`, shortfall };
    });
  lacking.sort((a, b) => a.shortfall - b.shortfall);
  return [...lacking.slice(0, most).map(({ text }) => text), 'reserve less, or add a node with enough resources'];
}
