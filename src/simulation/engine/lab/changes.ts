import type { LabChanges } from '../../../api';
import type { Change } from '../../swarm/store';
import type { EngineResponse, RouteContext } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import { requireClusterControl } from './clock';

/** Changes are batched for this many wall milliseconds. */
const batchDelay = 50;

/**
 * Streams which services and nodes change in the swarm's store. This includes changes of tasks, which have no Docker
 * events (API-71).
 */
export function streamStoreChanges({ engine }: RouteContext<NodeEngine>): EngineResponse {
  const { host } = requireClusterControl(engine);
  return {
    status: 200,
    headers: { 'Content-Type': 'application/x-ndjson' },
    stream: (sink) => {
      let nodes = false;
      const services = new Set<string>();
      let cancel: (() => void) | undefined;
      const flush = () => {
        cancel = undefined;
        sink.write(`${JSON.stringify({ nodes, services: [...services] } satisfies LabChanges)}\n`);
        nodes = false;
        services.clear();
      };
      // Send an empty message at once, to signal that the subscription is active.
      flush();
      const { changeListeners } = engine.cluster;
      const listen = (changes: readonly Change[] | 'managers') => {
        if (changes === 'managers') nodes = true;
        else
          for (const change of changes) {
            const service = serviceOf(change);
            if (service !== undefined) services.add(service);
            else nodes ||= change.kind === 'node';
          }
        if (nodes || services.size > 0) cancel ??= host.schedule(batchDelay, flush);
      };
      changeListeners.add(listen);
      sink.onClose(() => {
        changeListeners.delete(listen);
        cancel?.();
      });
    },
  };
}

function serviceOf({ kind, object }: Change): string | undefined {
  if (kind === 'service') return object.ID;
  return kind === 'task' ? object.ServiceID : undefined;
}
