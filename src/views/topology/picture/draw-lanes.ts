import { wrapWords } from '../../../formats/long-lines';
import { formatCpus } from '../../../formats/size';
import { capitalized } from '../../../formats/words';
import type { NodeItem } from '../model/items';
import type { Block, Lane, Rect } from './arrangement';
import { drawGroups } from './draw-groups';
import { serviceColors } from './draw-tasks';
import { drawPill } from './draw-top';
import type { Emphasis } from './emphasis';
import { isCompact, lineHeight, maxCells } from './formats';
import type { Pen, ShapeName } from './pen';
import type { Scene } from './scene';
import { isContrast, mixColours } from './theme';

/** The approximate width of a letter in a compact node header, in pixels. */
const letterWidth = 7;

/** Draws a node's or network's box and its header. Its tasks are drawn later, on top of the connecting lines. */
export function drawLane(scene: Scene, pen: Pen, lane: Lane, emphasis: Emphasis): void {
  const { name } = scene.arrangement.format;
  const node = lane.kind === 'node' ? scene.graph.nodes.get(lane.key) : undefined;
  if (lane.kind === 'waiting') drawWaiting(scene, pen, lane);
  else if (lane.kind === 'network') drawNetwork(scene, pen, lane, emphasis);
  else if (node && name === 'heat') drawHeat(scene, pen, lane, node);
  else if (node) {
    drawNode(scene, pen, lane, node);
    if (name === 'cells') drawCells(scene, pen, lane, emphasis);
  }
  if (lane.bands) drawGroups(scene, pen, lane, emphasis);
}

function drawBackground({ theme, selected, hovered }: Scene, pen: Pen, { key, ...rect }: Lane, off = false): void {
  const chosen = key !== 0 && selected === key;
  pen.box(rect.x + 0.5, rect.y + 0.5, rect.width - 1, rect.height - 1, {
    fill: isContrast(theme) ? theme.background : off ? mixColours(theme.lane, theme.background, 0.4) : theme.lane,
    stroke: chosen ? theme.focus : key !== 0 && hovered === key ? theme.quiet : theme.border,
    line: chosen ? 2 : 1,
    dash: off,
    radius: 6,
  });
}

/** Returns a node's abnormal status: its simulated fault, its state if it isn't ready, else its availability if it isn't active. */
export function nodeTrouble(node: NodeItem): { readonly word: string; readonly bad: boolean } | undefined {
  if (node.fault) return { word: node.fault, bad: true };
  if (node.state !== 'ready') return { word: capitalized(node.state), bad: node.state === 'down' };
  if (node.availability !== 'active') return { word: capitalized(node.availability), bad: false };
  return node.reachable ? undefined : { word: 'Unreachable', bad: true };
}

function roleShape(node: NodeItem): ShapeName | undefined {
  return node.leader ? 'leader' : node.role === 'manager' ? 'manager' : undefined;
}

function drawNode(scene: Scene, pen: Pen, lane: Lane, node: NodeItem): void {
  const { theme, graph, say, arrangement } = scene;
  const { x, y, width } = lane;
  const trouble = nodeTrouble(node);
  drawBackground(scene, pen, lane, trouble !== undefined);
  const low = isCompact(arrangement.format);
  const size = arrangement.format.chip.height > 30 ? 14 : 12;
  const middle = low ? y + 13 : y + 17;
  const shape = roleShape(node);
  const left = x + 10;
  if (shape) pen.shape(shape, left + 5, middle, 12, theme.accent);
  const taskSet = graph.onNode(node.key);
  const count = taskSet.size - taskSet.containers;
  const counted = low ? String(count) : count === 1 ? say('task') : say('tasks', count);
  const room = width - 20;
  const inset = shape ? 16 : 0;
  const colour = trouble?.bad ? theme.bad : trouble ? theme.warn : theme.quiet;
  if (low) {
    // The node's name has priority. The task count appears only if both fit.
    const counts = node.name.length * letterWidth + inset + counted.length * letterWidth + 12 <= room;
    const end = trouble ? 14 : counts ? counted.length * letterWidth : 0;
    pen.text(node.name, left + inset, middle, room - inset - end + 4, {
      color: theme.text,
      size: 11.5,
      bold: true,
      cut: 'middle',
    });
    if (trouble && (node.name.length + trouble.word.length) * letterWidth + inset + 20 <= room)
      pen.text(trouble.word, x + width - 21, middle, room, { color: colour, size: 11, bold: true, align: 'right' });
    if (trouble) pen.shape(trouble.bad ? 'failed' : 'shutdown', x + width - 12, middle, 10, colour);
    else if (counts) pen.text(counted, x + width - 9, middle, 30, { color: theme.quiet, size: 11, align: 'right' });
    drawMissingBelow(scene, pen, lane, node);
    return;
  }
  pen.text(node.name, left + inset, middle, room - inset, { color: theme.text, size, bold: true, cut: 'middle' });
  const role = node.leader ? say('leader') : node.role === 'manager' ? say('manager') : say('worker');
  const below = middle + (arrangement.format.chip.height > 30 ? 20 : 16);
  if (trouble) {
    pen.shape(trouble.bad ? 'failed' : 'shutdown', left + 5, below, 10, colour);
    pen.text(trouble.word, left + 14, below, room - 14, { color: colour, size: 11, bold: true });
    if (width > Math.max(150, (trouble.word.length + counted.length) * letterWidth + 34))
      pen.text(counted, x + width - 10, below, 60, { color: theme.quiet, size: 11, align: 'right' });
  } else {
    pen.text(width > 150 ? `${role} · ${counted}` : counted, left, below, room, { color: theme.quiet, size: 11 });
  }

  // If the missing records don't fit below the tasks, their start takes the place of the reservations.
  if (node.missing && !drawMissingBelow(scene, pen, lane, node))
    pen.text(node.missing, left, below + 17, room, { color: theme.bad, size: 11 });
  else drawReservations(scene, pen, node, { x: left, y: below + 15, width: room });
}

/** Names a node's missing records below its tasks. Returns false if not even two lines fit there. */
function drawMissingBelow({ theme, arrangement }: Scene, pen: Pen, lane: Lane, { missing }: NodeItem): boolean {
  if (!missing) return false;

  const { name, head, chip } = arrangement.format;
  // Cells stand in one column, however wide the box is.
  const endOf = ({ y, height, count }: Block) =>
    y + (name === 'cells' ? count * (chip.height + chip.gap) - chip.gap : height);
  const tasksEnd = Math.max(lane.y + head, ...lane.blocks.map(endOf));
  const fitting = Math.floor((lane.y + lane.height - tasksEnd - 4) / lineHeight);
  if (fitting < 2) return false;

  const room = lane.width - 20;
  const lines = wrapWords(missing, room / letterWidth);
  const shown = [...lines.slice(0, fitting - 1), lines.slice(fitting - 1).join(' ')].filter(Boolean);
  for (const [index, line] of shown.entries())
    pen.text(line, lane.x + 10, tasksEnd + 11 + lineHeight * index, room, { color: theme.bad, size: 11 });
  return true;
}

/** Returns a node's reserved and total CPUs and memory in short, as `0.5/2 CPU` and `1/7.8 GiB`. */
export function reservationTexts({ cpu, memory }: NodeItem): readonly [cpu: string, memory: string] {
  const inGiB = (bytes: number) => Number((bytes / 2 ** 30).toFixed(bytes < 2 ** 30 ? 2 : bytes < 2 ** 34 ? 1 : 0));
  return [`${cpu.map(formatCpus).join('/')} CPU`, `${memory.map(inGiB).join('/')} GiB`];
}

/** Draws the reserved CPUs and memory side by side, each as a text above a bar. */
function drawReservations({ theme }: Scene, pen: Pen, node: NodeItem, line: Omit<Rect, 'height'>): void {
  const gap = 6;
  const width = (line.width - gap) / 2;
  const texts = reservationTexts(node);
  for (const [index, [reserved, total]] of [node.cpu, node.memory].entries()) {
    if (total === 0) continue;
    const x = line.x + index * (width + gap);
    const part = Math.min(1, reserved / total);
    pen.text(texts[index]!, x, line.y, width, { color: theme.quiet, size: 10 });
    pen.box(x, line.y + 7, width, 3, { fill: mixColours(theme.quiet, theme.lane, 0.25) });
    if (part > 0)
      pen.box(x, line.y + 7, Math.max(2, width * part), 3, { fill: part < 0.9 ? theme.accent : theme.warn });
  }
}

/** Draws a node's services instead of its tasks: as many as fit, and a count of the rest. */
function drawCells(scene: Scene, pen: Pen, lane: Lane, emphasis: Emphasis): void {
  const { graph, theme, arrangement } = scene;
  const { chip, head, pad } = arrangement.format;
  const services = [...graph.onNode(lane.key).services].sort(
    ([a, first], [b, other]) =>
      Number(b === scene.selected) - Number(a === scene.selected) ||
      Number(graph.isSick(b)) - Number(graph.isSick(a)) ||
      other.count - first.count ||
      a - b,
  );
  const most = services[0]?.[1].count ?? 1;
  const width = lane.width - 2 * pad;
  for (const [index, [key, { count, trouble }]] of services.slice(0, maxCells).entries()) {
    const x = lane.x + pad;
    const y = lane.y + head + index * (chip.height + chip.gap);
    if (index === maxCells - 1 && services.length > maxCells) {
      const rest = services.length - maxCells + 1;
      pen.setOpacity(1);
      pen.text(scene.say('moreServices', rest), x + 4, y + chip.height / 2, width - 6, {
        color: theme.quiet,
        size: 10.5,
      });
      break;
    }
    const [main, second] = serviceColors(scene, key);
    pen.setOpacity(emphasis.service(key));
    const length = Math.max(4, (width * count) / Math.max(most, count));
    pen.box(x, y, length, chip.height, {
      fill: isContrast(theme) ? undefined : mixColours(main, theme.lane, 0.3),
      radius: 2,
    });
    pen.box(x, y, 4, chip.height, { fill: main });
    if (second !== main) pen.box(x, y + chip.height / 2, 4, chip.height / 2, { fill: second });
    const hasSign = trouble > 0 || graph.isSick(key);
    const end = hasSign ? 36 : 24;
    pen.text(graph.serviceLabel(key), x + 8, y + chip.height / 2, width - 10 - end, {
      color: theme.text,
      size: 10.5,
    });
    if (hasSign) pen.shape('warning', x + width - 27, y + chip.height / 2, 9, theme.bad);
    pen.text(String(count), x + width - 3, y + chip.height / 2, 24, { color: theme.text, size: 10.5, align: 'right' });
  }
  pen.setOpacity(1);
}

/** Draws a node as a heat map cell, shaded by its number of tasks, or of the selected service's tasks. */
function drawHeat(scene: Scene, pen: Pen, lane: Lane, node: NodeItem): void {
  const { graph, theme, selected, hovered } = scene;
  const { x, y, width, height, key } = lane;
  const taskSet = graph.onNode(key);
  const service = graph.services.get(selected);
  const count = service ? (taskSet.services.get(selected)?.count ?? 0) : taskSet.size;
  const full = heatScale(scene);
  const share = count === 0 ? 0 : 0.12 + 0.5 * Math.min(1, count / full);
  const colour = service ? serviceColors(scene, selected)[0] : theme.accent;
  const trouble = nodeTrouble(node);
  pen.box(x, y, width, height, { fill: mixColours(colour, theme.lane, share), radius: width > 30 ? 4 : 2 });
  const marked = key === selected || key === hovered;
  if (marked || trouble || node.missing || isContrast(theme)) {
    pen.box(x + 0.5, y + 0.5, width - 1, height - 1, {
      stroke: marked ? theme.focus : trouble?.bad || node.missing ? theme.bad : trouble ? theme.warn : theme.border,
      line: marked ? 2 : 1,
      radius: width > 30 ? 4 : 2,
    });
  }
  const corner = Math.min(12, width * 0.4);
  const shape = roleShape(node);
  const ink = theme.text;
  if (shape) pen.shape(shape, x + corner * 0.7 + 1, y + corner * 0.7 + 1, corner, ink);
  // Centre the warning sign, unless the cell is wide enough to show the node's name there.
  const [across, down] = width < 44 ? [width / 2, height / 2] : [width - corner * 0.7 - 1, corner * 0.7 + 1];
  if (trouble) pen.shape(trouble.bad ? 'failed' : 'shutdown', x + across, y + down, corner * 1.2, ink);
  else if (taskSet.trouble > 0 && !node.missing)
    pen.shape('warning', x + width - corner * 0.7, y + height - corner * 0.7, corner, theme.bad);
  // A cell has no room for the missing records, which its hover names.
  if (node.missing)
    pen.text('DNS', x + width - 1, y + height - 5, width, { color: theme.bad, size: 8, bold: true, align: 'right' });
  if (width < 44) return;
  pen.text(node.name, x + 4, y + height / 2, width - 8, { color: ink, size: 10, cut: 'middle' });
  pen.text(String(count), x + 4, y + height / 2 + 13, width - 8, { color: ink, size: 10 });
}

/** Returns the highest task count of any node, which scales the heat map. It is cached for the frame. */
function heatScale(scene: Scene): number {
  let full = scales.get(scene);
  if (full === undefined) {
    const service = scene.graph.services.has(scene.selected);
    full = 1;
    for (const key of scene.graph.nodes.keys()) {
      const taskSet = scene.graph.onNode(key);
      full = Math.max(full, service ? (taskSet.services.get(scene.selected)?.count ?? 0) : taskSet.size);
    }
    scales.set(scene, full);
  }
  return full;
}

const scales = new WeakMap<Scene, number>();

function drawWaiting(scene: Scene, pen: Pen, lane: Lane): void {
  const { theme, graph, say } = scene;
  const { x, y, width, height } = lane;
  pen.setOpacity(scene.path || graph.services.has(scene.selected) ? 0.5 : 1);
  pen.box(x + 0.5, y + 0.5, width - 1, height - 1, {
    fill: isContrast(theme) ? theme.background : mixColours(theme.warn, theme.background, 0.08),
    stroke: theme.warn,
    dash: true,
    radius: 6,
  });
  pen.shape('pending', x + 15, y + 15, 11, theme.warn);
  pen.text(say('waiting', graph.onNode(0).size), x + 26, y + 15, width - 40, { color: theme.text, bold: true });
  pen.setOpacity(1);
}

function drawNetwork(scene: Scene, pen: Pen, lane: Lane, emphasis: Emphasis): void {
  const { theme, graph, say, targets } = scene;
  const look = graph.networks.get(lane.key);
  if (!look && lane.key !== 0) return;
  drawBackground(scene, pen, lane, !look);
  if (targets?.has(lane.key)) outline(pen, lane, theme.focus);
  const { x, y, width } = lane;
  if (look?.encrypted) pen.shape('lock', x + 17, y + 16, 11, theme.quiet);
  const inset = look?.encrypted ? 26 : 12;
  pen.text(look ? graph.networkLabel(look) : say('noNetwork'), x + inset, y + 16, width - inset - 20, {
    color: look ? theme.text : theme.quiet,
    size: 13,
    bold: look !== undefined,
  });
  const facts = look
    ? [
        look.driver,
        look.subnet,
        look.ingress && say('mesh'),
        look.encrypted && say('encrypted'),
        look.internal && say('internal'),
      ]
    : [say('noNetworkWhy')];
  pen.text(facts.filter(Boolean).join(' · '), x + 12, y + 32, width - 24, { color: theme.quiet, size: 11 });
  for (const { pill, service = 0, count } of lane.blocks) {
    if (!pill) continue;
    const alpha = Math.min(emphasis.service(service), emphasis.network(lane.key));
    drawPill(scene, pen, pill, false, alpha);
    const tasks = graph.ofService(service).size;
    if (count === 0 && tasks > 0 && !graph.isContainer(service)) {
      const text = tasks === 1 ? say('task') : say('tasks', tasks);
      const sickness = graph.services.get(service)?.sickness;
      const start = pill.x + pill.width + 14;
      const look = { color: sickness ? theme.bad : theme.quiet, size: 11 };
      pen.text(sickness || text, start, pill.y + 12, x + width - start - 12, look);
    }
  }
  pen.setOpacity(1);
}

function outline(pen: Pen, { x, y, width, height }: Rect, colour: string): void {
  pen.box(x - 1, y - 1, width + 2, height + 2, { stroke: colour, line: 2, dash: true, radius: 7 });
}
