import type { TaskItem } from '../model/items';
import type { SearchMatcher } from '../model/query';
import type { TopologyGraph } from '../model/topology-graph';
import type { Arrangement } from './arrangement';
import type { Motion } from './motion';
import type { Theme } from './theme';

/** All the inputs for drawing one frame of the diagram. */
export interface Scene {
  readonly graph: TopologyGraph;
  readonly arrangement: Arrangement;
  readonly theme: Theme;
  /** Returns a translated text by name. */
  readonly say: (name: string, ...values: (string | number)[]) => string;
  readonly motion: Motion<TaskItem>;
  readonly selected: number;
  /** The place where the selected service was clicked: a network's key, or -1 for its published port. */
  readonly selectedOn: number;
  readonly hovered: number;
  /** A search that hides everything except its matches. */
  readonly only?: SearchMatcher;
  /** A search that dims everything except its matches. */
  readonly finder?: SearchMatcher;
  /** The stops of the traced query or request, in order. */
  readonly path?: readonly PathStop[];
  /** The keys of the valid drop targets during a drag. */
  readonly targets?: ReadonlySet<number>;
  /** The frame's time, in milliseconds. */
  readonly now: number;
}

export interface PathStop {
  readonly keys: readonly number[];
  /**
   * The place where this step's services are drawn: a network's key, -1 for the row of published ports, or 0 for
   * anywhere.
   */
  readonly on: number;
  readonly outcome: 'step' | 'hit' | 'miss';
}
