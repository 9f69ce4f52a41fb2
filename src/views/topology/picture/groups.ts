/** Groups a node's tasks by stack and service, for swarms in which single tasks would be too small for their names. */
import { shortName } from '../../../stack/convert/namespace';
import { byName } from '../../model/rows/rows';
import { isTrouble } from '../model/items';
import type { TaskSet } from '../model/task-set';
import type { TopologyGraph } from '../model/topology-graph';
import type { ArrangeOptions, Band, Block } from './arrangement';
import { formatNamed } from './formats';

const { chip } = formatNamed('groups');
/** The font size of groups. `measure` assumes 12 pixels. */
export const groupFont = 11;
/** The room for a stack's colour bar, and for the sign in front of a sick service. */
export const groupInset = { bar: 7, sign: 12 };

type Groups = { readonly blocks: Block[]; readonly bands: Band[]; readonly height: number };

/**
 * Lays out a node's groups. Each stack starts a line with its name, followed by its services and their counts. Services
 * without a stack come last. With `isFlat`, the stacks have no lines of their own.
 */
export function layOutTaskGroups(
  graph: TopologyGraph,
  node: number,
  left: number,
  top: number,
  width: number,
  options: ArrangeOptions,
  isFlat = false,
): Groups {
  const measure = (text: string) => Math.ceil((options.measure(text) * groupFont) / 12);
  const groups = [...countsOf(graph.onNode(node), options)]
    .map(([key, counts]) => ({
      key,
      ...counts,
      name: isFlat ? graph.serviceLabel(key) : graph.serviceName(key),
      stack: isFlat ? '' : (graph.services.get(key)?.stack ?? ''),
    }))
    .sort((a, b) => Number(!a.stack) - Number(!b.stack) || byName(a.stack, b.stack) || byName(a.name, b.name));
  const isDown = graph.nodes.get(node)?.state === 'down';
  const blocks: Block[] = [];
  const bands: Band[] = [];
  let [x, y] = [left, top];
  for (const [index, { key, count, trouble, name, stack }] of groups.entries()) {
    const start = left + (stack ? groupInset.bar : 0);
    if (stack !== groups[index - 1]?.stack) {
      if (index > 0) y += chip.height + 2 * chip.gap;
      // Bold letters are about a tenth wider.
      x = start + (stack ? measure(stack) * 1.12 + 5 : 0);
      if (stack) bands.push({ stack, service: key, x: left, y, width, height: 0 });
    }
    const text = `${shortName(stack, name) || name}${count > 1 ? ` ×${count}` : ''}`;
    const sign = !isDown && (trouble > 0 || graph.isSick(key)) ? groupInset.sign : 0;
    const size = Math.min(measure(text) + 10 + sign + (stack ? 0 : 3), left + width - start);
    if (x + size > left + width) [x, y] = [start, y + chip.height + chip.gap];
    const rect = { x, y, width: size, height: chip.height };
    const pill = { ...rect, service: key, text, detail: '' };
    blocks.push({ ...rect, node, service: key, count, trouble, columns: 1, look: 'groups', chip, pill });
    x += size + chip.gap;
    const band = stack ? bands.pop() : undefined;
    if (band) bands.push({ ...band, height: y + chip.height - band.y });
  }
  return { blocks, bands, height: y + chip.height - top };
}

function countsOf(taskSet: TaskSet, { only }: ArrangeOptions): TaskSet['services'] {
  if (!only) return taskSet.services;
  const counts = new Map<number, { count: number; trouble: number }>();
  for (const task of taskSet) {
    if (!only.task(task)) continue;
    const { count = 0, trouble = 0 } = counts.get(task.service) ?? {};
    counts.set(task.service, { count: count + 1, trouble: trouble + Number(isTrouble(task)) });
  }
  return counts;
}
