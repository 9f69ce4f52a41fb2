import type { TaskLook } from '../model/look';
import type { Finder } from '../model/query';
import type { Scene } from './scene';

/** The opacity of each object, from 0 to 1, which highlights some objects by dimming the rest. */
export interface Emphasis {
  task(task: TaskLook): number;
  service(key: number): number;
  network(key: number): number;
  /** Returns the opacity of a service's group of tasks on a node. */
  group(service: number, node: number): number;
  readonly only?: Finder;
}

const back = 0.28;
const all = (): number => 1;

/**
 * Dims the objects that are off the traced path, or else unrelated to the selection, or else not matched by the search.
 */
export function emphasisOf(scene: Scene): Emphasis {
  const parts = partsOf(scene);
  const group = (service: number, node: number): number => {
    for (const task of scene.cast.onNode(node)) if (task.service === service && parts.task(task) === 1) return 1;
    return back;
  };
  return { ...parts, group: parts.task === all ? all : group };
}

function partsOf(scene: Scene): Omit<Emphasis, 'group'> {
  const { cast, selected, path, only } = scene;
  const keep = only && { only };
  if (path) {
    const on = new Set(path.flatMap(({ keys }) => keys));
    const of = (key: number) => (on.has(key) ? 1 : back);
    return { task: (task) => of(task.key), service: of, network: of, ...keep };
  }
  const service = cast.services.get(selected);
  if (service) {
    const networks = new Set(service.networks.map(({ network }) => network));
    return {
      task: (task) => (task.service === selected ? 1 : back),
      service: (key) => (key === selected ? 1 : back),
      network: (key) => (networks.has(key) ? 1 : back),
      ...keep,
    };
  }
  if (cast.networks.has(selected)) {
    const on = (key: number) => cast.services.get(key)?.networks.some(({ network }) => network === selected) ?? false;
    return {
      task: (task) => (on(task.service) ? 1 : back),
      service: (key) => (on(key) ? 1 : back),
      network: (key) => (key === selected ? 1 : back),
      ...keep,
    };
  }
  const { finder } = scene;
  if (!finder) return { task: all, service: all, network: all, ...keep };
  const found = (key: number) => (finder.thing(key) ? 1 : back);
  return { task: (task) => (finder.task(task) ? 1 : back), service: found, network: all, ...keep };
}
