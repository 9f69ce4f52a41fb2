import type { Container } from '../../daemon';
import type { Cluster } from '../cluster';
import type { NodeEngine } from '../machines/node-engine';

export interface FoundContainer {
  readonly engine: NodeEngine;
  readonly container: Container;
}

/**
 * Finds a container on any powered machine by ID, ID prefix, name, task ID, `service.slot`, or service (its first
 * container by name). Running containers are preferred.
 */
export function findContainer(cluster: Cluster, reference: string): FoundContainer | undefined {
  const engines = cluster.engines.filter(({ power }) => power === 'on');
  let stopped: FoundContainer | undefined;
  // IDs and names are indexed. Only other references need a scan of all containers.
  for (const engine of engines) {
    const container = engine.daemon.containers.find(reference);
    if (container?.sandbox) return { engine, container };
    if (container) stopped ??= { engine, container };
  }
  let first: FoundContainer | undefined;
  for (const engine of engines) {
    for (const container of engine.daemon.containers.list()) {
      if (container.task?.taskID === reference) {
        if (container.sandbox) return { engine, container };
        stopped ??= { engine, container };
      } else if (container.task && container.sandbox && isTaskOf(container.name, reference)) {
        if (!first || container.name < first.container.name) first = { engine, container };
      }
    }
  }
  return stopped ?? first;
}

/** Returns true if a container such as `web.1.<task>` matches a reference such as `web` or `web.1`. */
function isTaskOf(name: string, reference: string): boolean {
  if (!name.startsWith(reference)) return false;
  const slot = name.slice(0, name.lastIndexOf('.'));
  return slot === reference || slot.slice(0, slot.lastIndexOf('.')) === reference;
}
