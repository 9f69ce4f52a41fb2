import { describe, expect, it } from 'vitest';
import type { ContainerSummary, Node } from '../../api';
import { ClusterState } from '../model/cluster-state';
import { ContainerFeed } from './container-feed';
import { unpackTasks } from './model/items';
import { Keys } from './model/keys';
import { TopologyGraph } from './model/topology-graph';

const container = (name: string, more: object = {}): ContainerSummary =>
  ({
    Id: `id-of-${name}`,
    Names: [`/${name}`],
    Image: 'busybox',
    State: 'running',
    Ports: [
      { IP: '0.0.0.0', PrivatePort: 80, PublicPort: 8080, Type: 'tcp' },
      { IP: '::', PrivatePort: 80, PublicPort: 8080, Type: 'tcp' },
      { PrivatePort: 443, Type: 'tcp' },
    ],
    NetworkSettings: {
      Networks: { backend: { NetworkID: 'net', IPAddress: '10.0.1.9' }, none: { NetworkID: 'none', IPAddress: '' } },
    },
    ...more,
  }) as unknown as ContainerSummary;

const node = (name: string) => ({ ID: `node-${name}`, Description: { Hostname: name } }) as unknown as Node;

describe('standalone containers in the topology', () => {
  const objects = new ClusterState();
  objects.nodes.replace([node('swarm-1'), node('swarm-2')]);
  const keys = new Keys();
  const containers = new ContainerFeed({ objects, nodeName: 'swarm-2' }, keys);
  let graph = new TopologyGraph();
  /** Delivers all messages, and returns the `more` flag of each message with tasks. */
  const deliver = (): boolean[] => {
    const more: boolean[] = [];
    for (let message = containers.next(false); message; message = containers.next(false)) {
      if (message.kind === 'things') graph.updateObjects(message);
      if (message.kind !== 'tasks') continue;
      graph.updateTasks(unpackTasks(message.tasks), message.gone);
      more.push(message.more);
    }
    return more;
  };
  const names = () => [...graph.onNode(keys.find('node-swarm-2'))].map((task) => graph.taskName(task));

  it('the topology shows a standalone container on the connected node, with its address and ports', () => {
    // Even without containers, the webview learns that the initial load is complete.
    expect(deliver()).toEqual([true, false]);
    objects.containers.replace([container('plain')]);
    deliver();
    expect(names()).toEqual(['plain']);
    expect(graph.containers).toBe(1);
    const [look] = graph.sortedServices();
    expect(look).toMatchObject({ name: 'plain', image: 'busybox', networks: [{ vip: '10.0.1.9' }], update: '' });
    expect(look!.ports).toEqual([{ published: 8080, target: 80, protocol: 'tcp', host: true }]);
    expect(keys.objectOf(look!.key)).toEqual({ type: 'container', id: 'id-of-plain' });
  });

  it('a standalone container is sent to the topology only when it is new, changed or removed', () => {
    expect(deliver()).toEqual([]);
    objects.containers.replace([container('plain', { State: 'paused' }), container('other')]);
    deliver();
    expect(names().sort()).toEqual(['other', 'plain']);
    expect(graph.sortedServices().find(({ name }) => name === 'plain')?.update).toBe('paused');
    objects.containers.replace([container('other')]);
    deliver();
    expect(names()).toEqual(['other']);
    expect([graph.tasks.size, graph.services.size]).toEqual([1, 1]);
    graph = new TopologyGraph();
    containers.begin();
    deliver();
    expect(names()).toEqual(['other']);
  });
});
