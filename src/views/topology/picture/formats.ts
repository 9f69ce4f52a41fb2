/** How much of each thing is shown, from most to least. The picture takes the first that leaves everything on the screen. */
export interface Format {
  readonly name: 'sheets' | 'cards' | 'chips' | 'numbers' | 'marks' | 'groups' | 'cells' | 'dots' | 'heat';
  /** Least width of a lane, without the gap to the next. */
  readonly lane: number;
  /** Height of a lane's head. */
  readonly head: number;
  /** Space around the contents of a lane. */
  readonly pad: number;
  /** Size of what stands for a task (or, for `groups` and `cells`, for the tasks of one service), and the space between two. */
  readonly chip: { readonly width: number; readonly height: number; readonly gap: number };
}

const formats: readonly Format[] = [
  { name: 'sheets', lane: 226, head: 56, pad: 12, chip: { width: 196, height: 62, gap: 10 } },
  { name: 'cards', lane: 178, head: 54, pad: 10, chip: { width: 150, height: 42, gap: 8 } },
  { name: 'chips', lane: 132, head: 50, pad: 8, chip: { width: 108, height: 26, gap: 5 } },
  { name: 'numbers', lane: 128, head: 48, pad: 8, chip: { width: 40, height: 22, gap: 4 } },
  { name: 'marks', lane: 96, head: 26, pad: 6, chip: { width: 15, height: 15, gap: 3 } },
  { name: 'groups', lane: 128, head: 28, pad: 6, chip: { width: 30, height: 17, gap: 2 } },
  { name: 'cells', lane: 116, head: 24, pad: 5, chip: { width: 100, height: 16, gap: 2 } },
  { name: 'dots', lane: 96, head: 22, pad: 6, chip: { width: 7, height: 7, gap: 2 } },
  { name: 'heat', lane: 20, head: 0, pad: 0, chip: { width: 0, height: 0, gap: 0 } },
];

export const formatNamed = (wanted: Format['name']): Format => formats.find(({ name }) => name === wanted)!;

/** Numbers and marks have no room for a name, so they stand only beside their service, on its networks. */
export function formatsOf(view: 'nodes' | 'networks'): readonly Format[] {
  const absent = view === 'nodes' ? ['numbers', 'marks'] : ['groups', 'cells', 'dots'];
  return formats.filter(({ name }) => !absent.includes(name));
}

/** Space around the picture. */
export const margin = 14;
/** Space between lanes. */
export const laneGap = 10;
/** Services named in a lane of cells; the rest is counted. */
export const mostCells = 6;
