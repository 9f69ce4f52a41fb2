// Finds the data that stays on a node when a task leaves it.
import type { Mount, Task, TaskSpec } from '../../api';
import { hostnameOf, shortList } from '../../diagnosis/finding';
import { byID } from '../../diagnosis/observation';
import { groupBy } from '../../formats/collections';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { ClusterView } from '../../stack/checks';
import { storedDataOf } from '../../stack/data/stored-data';

/** Returns a task's volumes and bind mounts whose data exists only on its own node. */
export function localMounts({ ContainerSpec }: TaskSpec, { volumes }: ClusterView): Mount[] {
  return storedDataOf(ContainerSpec, volumes).flatMap(({ mount, place }) => (place === 'shared' ? [] : mount));
}

type Placed = Pick<Task, 'Spec' | 'NodeID'>;

/** The tasks of one service after a change. */
export interface Succession {
  readonly name: string;
  readonly stopped: readonly Placed[];
  /** The tasks that ran before, and still run. */
  readonly kept?: readonly Placed[];
  /** The new tasks that got a node. */
  readonly started?: readonly Placed[];
  /** The IDs of the nodes among which the scheduler chooses. It may choose differently in the real swarm. */
  readonly choices?: readonly string[];
}

/** Lists the stopped tasks' volumes and folders that no task uses afterwards, with their nodes. */
export function dataLeftBy(succession: Succession, cluster: ClusterView): Message[] {
  const { name, stopped, kept = [], started = [], choices = [] } = succession;
  const uses = stopped.flatMap(({ Spec, NodeID = '' }) =>
    localMounts(Spec, cluster).map((mount) => ({ mount, NodeID })),
  );
  return [...groupBy(uses, ({ mount }) => mount.Source || mount.Target).values()].flatMap((group) => {
    const { Type, Source, Target = '' } = group[0]!.mount;
    if (!Source) return say('{0} in {1} is lost: an anonymous volume is deleted with its task', Target, name);
    const nodesOf = (tasks: readonly Placed[]) =>
      new Set(tasks.flatMap(({ Spec, NodeID }) => (Spec.ContainerSpec?.Mounts?.some(isSame) ? [NodeID] : [])));
    const isSame = (mount: Mount) => mount.Source === Source;
    const [staying, next, holders] = [nodesOf(kept), nodesOf(started), nodesOf([...stopped, ...kept])];
    const left = [...new Set(group.map(({ NodeID }) => NodeID))].filter((id) => !staying.has(id));
    const place = (ids: readonly string[]) => {
      const nodes = shortList(
        ids
          .map((id) => byID(cluster.nodes, id))
          .flatMap((node) => (node ? hostnameOf(node) : []))
          .sort(),
      );
      return Type === 'volume' ? say('volume {0} on {1}', Source, nodes) : say('folder {0} on {1}', Source, nodes);
    };
    const mayReturn = (id: string) => next.size > 0 && choices.includes(id);
    const certain = left.filter((id) => !mayReturn(id) && !next.has(id));
    const possible = left.filter(
      (id) => mayReturn(id) && (!next.has(id) || choices.some((other) => !holders.has(other))),
    );
    return [
      ...(certain.length > 0 ? [place(certain)] : []),
      ...(possible.length > 0 ? [say('{0}, if {1} starts on another node', [place(possible)], name)] : []),
    ];
  });
}
