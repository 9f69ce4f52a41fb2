/** A level of detail. The diagram uses the most detailed format that fits on the screen. */
export interface Format {
  readonly name: 'sheets' | 'cards' | 'chips' | 'numbers' | 'marks' | 'groups' | 'cells' | 'dots' | 'heat';
  /** The minimum width of a node's or network's box, without the gap to the next. */
  readonly lane: number;
  /** The height of the header of a node's or network's box. */
  readonly head: number;
  readonly pad: number;
  /** The size and spacing of a task's chip. In `groups` and `cells`, a chip stands for a service's tasks. */
  readonly chip: { readonly width: number; readonly height: number; readonly gap: number };
}

const formats: readonly Format[] = [
  { name: 'sheets', lane: 226, head: 74, pad: 12, chip: { width: 196, height: 62, gap: 10 } },
  { name: 'cards', lane: 178, head: 72, pad: 10, chip: { width: 150, height: 42, gap: 8 } },
  { name: 'chips', lane: 132, head: 66, pad: 8, chip: { width: 108, height: 26, gap: 5 } },
  { name: 'numbers', lane: 128, head: 48, pad: 8, chip: { width: 40, height: 22, gap: 4 } },
  { name: 'marks', lane: 96, head: 26, pad: 6, chip: { width: 15, height: 15, gap: 3 } },
  { name: 'groups', lane: 128, head: 28, pad: 6, chip: { width: 30, height: 17, gap: 2 } },
  { name: 'cells', lane: 116, head: 24, pad: 5, chip: { width: 100, height: 16, gap: 2 } },
  { name: 'dots', lane: 96, head: 22, pad: 6, chip: { width: 7, height: 7, gap: 2 } },
  { name: 'heat', lane: 20, head: 0, pad: 0, chip: { width: 0, height: 0, gap: 0 } },
];

export const formatNamed = (wanted: Format['name']): Format => formats.find(({ name }) => name === wanted)!;

/**
 * Returns a view's levels of detail. `numbers` and `marks` have no room for a task's name, so only the network view
 * uses them, where the service's label is beside the tasks.
 */
export function formatsOf(view: 'nodes' | 'networks'): readonly Format[] {
  const absent = view === 'nodes' ? ['numbers', 'marks'] : ['groups', 'cells', 'dots'];
  return formats.filter(({ name }) => !absent.includes(name));
}

/** Returns true if a node's header has only one line. */
export const isCompact = ({ head }: Format): boolean => head < 40;

export const lineHeight = 14;
export const margin = 14;
export const laneGap = 10;
/** The most services that a node's box names in the `cells` format. The rest are only counted. */
export const maxCells = 6;
