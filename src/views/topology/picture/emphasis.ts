import type { TaskItem } from '../model/items';
import type { SearchMatcher } from '../model/query';
import type { Scene } from './scene';

/** The opacity of each object, from 0 to 1, which highlights some objects by dimming the rest. */
export interface Emphasis {
  task(task: TaskItem): number;
  service(key: number): number;
  network(key: number): number;
  /** Returns the opacity of a service's group of tasks on a node. */
  group(service: number, node: number): number;
  readonly only?: SearchMatcher;
}

const dimmed = 0.28;
const all = (): number => 1;

/**
 * Dims the objects that are off the traced path, or else unrelated to the selection, or else not matched by the search.
 */
export function emphasisOf(scene: Scene): Emphasis {
  const parts = partsOf(scene);
  const group = (service: number, node: number): number => {
    for (const task of scene.graph.onNode(node)) if (task.service === service && parts.task(task) === 1) return 1;
    return dimmed;
  };
  return { ...parts, group: parts.task === all ? all : group };
}

function partsOf(scene: Scene): Omit<Emphasis, 'group'> {
  const { graph, selected, path, only } = scene;
  const keep = only && { only };
  if (path) {
    const on = new Set(path.flatMap(({ keys }) => keys));
    const of = (key: number) => (on.has(key) ? 1 : dimmed);
    return { task: (task) => of(task.key), service: of, network: of, ...keep };
  }
  const service = graph.services.get(selected);
  if (service) {
    const networks = new Set(service.networks.map(({ network }) => network));
    return {
      task: (task) => (task.service === selected ? 1 : dimmed),
      service: (key) => (key === selected ? 1 : dimmed),
      network: (key) => (networks.has(key) ? 1 : dimmed),
      ...keep,
    };
  }
  if (graph.networks.has(selected)) {
    const on = (key: number) => graph.services.get(key)?.networks.some(({ network }) => network === selected) ?? false;
    return {
      task: (task) => (on(task.service) ? 1 : dimmed),
      service: (key) => (on(key) ? 1 : dimmed),
      network: (key) => (key === selected ? 1 : dimmed),
      ...keep,
    };
  }
  const { finder } = scene;
  if (!finder) return { task: all, service: all, network: all, ...keep };
  const found = (key: number) => (finder.object(key) ? 1 : dimmed);
  return { task: (task) => (finder.task(task) ? 1 : dimmed), service: found, network: all, ...keep };
}
