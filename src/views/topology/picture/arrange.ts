import type { Cast } from '../model/cast';
import type { Arrangement, ArrangeOptions } from './arrangement';
import type { Format } from './formats';
import { formatNamed, formatsOf, laneGap, margin } from './formats';
import { networkLanes } from './network-lanes';
import { nodeLanes } from './node-lanes';
import { arrangeTop } from './top';

/** So many nodes are seen as lanes side by side, with tasks as small as in this format. */
const mostInRow = 8;
const leastInRow = formatNamed('chips');
/** Groups may need this many times the height, on up to so many nodes: names are worth some scrolling. */
const scrollForNames = 2.5;
const mostWithGroups = 40;
/** Up to so many tasks stand one by one even with shortened names. A chip needs `chipFrame` pixels beside its name. */
const mostCut = 30;
const chipFrame = 33;

/** Finds a place for everything: as large as the room allows, and where it was before if nothing speaks against it. */
export function arrange(cast: Cast, options: ArrangeOptions): Arrangement {
  const formats = formatsOf(options.view);
  const chosen = options.format === undefined ? undefined : (formats[options.format] ?? formats.at(-1));
  if (chosen) return lay(cast, options, chosen).made;
  const last = formats.at(-1)!;
  const before = options.before ? formats.indexOf(options.before.format) : -1;
  // Services have a row each on their networks, whatever is in it: tasks are only left out where that saves much.
  const rows = options.view === 'networks' ? lay(cast, options, last).needed * 1.25 : 0;
  const few = options.view === 'nodes' && cast.nodes.size <= mostInRow;
  const inRow = few && cast.nodes.size * (leastInRow.lane + laneGap) <= options.width - 2 * margin;
  for (const [index, format] of formats.slice(0, -1).entries()) {
    const height =
      options.height * (format.name === 'groups' && cast.nodes.size <= mostWithGroups ? scrollForNames : 1);
    if (options.view === 'nodes' && leastHeight(cast.nodes.size, format, options.width) > height * 1.05) continue;
    const { made, needed } = lay(cast, options, format);
    // A few nodes stand side by side, where smaller tasks let them.
    if (inRow && format.lane > leastInRow.lane && made.columns < cast.nodes.size) continue;
    if (options.view === 'nodes' && format.name === 'chips' && cutsNames(cast, made, options)) continue;
    // Growing needs some room to spare, so that the picture does not go to and fro with each task.
    const room = height * (before > index ? 0.85 : before === index ? 1.05 : 1);
    if (needed <= Math.max(room, rows)) return made;
  }
  return lay(cast, options, last).made;
}

/** Whether many chips are too narrow for the names of their tasks. */
function cutsNames(cast: Cast, { lanes }: Arrangement, { measure }: ArrangeOptions): boolean {
  const room = (lanes.at(-1)?.blocks[0]?.chip.width ?? 0) - chipFrame;
  return cast.tasks.size > mostCut && cast.sortedServices().some(({ name }) => measure(`${name}.0`) > room);
}

/** Height that so many nodes need even without tasks: what cannot fit is not tried. */
function leastHeight(nodes: number, { lane, head, chip, pad }: Format, width: number): number {
  const columns = Math.max(1, Math.floor((width - 2 * margin + laneGap) / (lane + laneGap)));
  return Math.ceil(nodes / columns) * (head + chip.height + pad + laneGap);
}

/** Everything in one format, and the height that it needs; lanes may be higher than that. */
function lay(cast: Cast, options: ArrangeOptions, format: Format): { made: Arrangement; needed: number } {
  const { bottom: top, ...above } = arrangeTop(cast, format, options);
  const lanes = options.view === 'nodes' ? nodeLanes : networkLanes;
  const { needed, bottom, ...laid } = lanes(cast, format, options, top);
  return {
    made: { width: options.width, height: bottom + margin, format, ...above, ...laid },
    needed: needed + margin,
  };
}
