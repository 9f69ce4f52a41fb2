import type { Cluster } from '../cluster';
import type { EventSubject } from './recorded-event';

/** A timeline event of a container. */
export type ContainerEvent = EventSubject & { readonly action: string; readonly text: string | undefined };

/**
 * Subscribes to the events of a node's containers that aren't tasks. Returns the unsubscribe function, or undefined for
 * an unknown node.
 */
export function listenToContainers(
  cluster: Cluster,
  node: string,
  tell: (event: ContainerEvent) => void,
): (() => void) | undefined {
  const engine = cluster.engines.find(({ name }) => name === node);
  return engine?.daemon.events.subscribe(({ Type, Action, Actor }) => {
    const { name = '' } = Actor.Attributes;
    if (Type !== 'container' || Actor.Attributes['com.docker.swarm.task.id'] !== undefined) return;
    if (!/^(start|die|oom|health_status)/.test(Action)) return;
    const exit = Actor.Attributes.exitCode;
    const failed = Action === 'die' && exit !== undefined && exit !== '0';
    const object = { kind: 'container', id: Actor.ID, name } as const;
    tell({ kind: 'container', object, action: failed ? 'failed' : Action, text: failed ? `exit ${exit}` : undefined });
  });
}
