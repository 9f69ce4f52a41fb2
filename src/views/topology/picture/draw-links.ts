import type { Rect } from './arrangement';
import { overlaps } from './arrangement';
import { serviceColors } from './draw-tasks';
import type { HitArea } from './hit-areas';
import { hitAreasOf } from './hit-areas';
import type { Pen } from './pen';
import type { Scene } from './scene';

/** More connecting lines than this would hide their targets. */
const maxLinks = 60;

type Point = readonly [number, number];
const middle = ({ x, y, width, height }: Rect): Point => [x + width / 2, y + height / 2];

/** Draws lines from the selected service to its tasks, or from the selected task to its service on each network. */
export function drawLinks(scene: Scene, pen: Pen, viewport: Rect): void {
  const { graph, arrangement, selected, selectedOn, path, only } = scene;
  if (path || arrangement.rails.length === 0) return;
  const task = graph.tasks.get(selected);
  const service = task?.service ?? (graph.services.has(selected) ? selected : 0);
  if (service === 0) return;
  const pills = hitAreasOf(graph, arrangement, service, only).filter(({ on }) => on !== undefined);
  const chosen = pills.find(({ on }) => on === selectedOn) ?? pills.find(({ kind }) => kind === 'service');
  const from = task ? pills.filter(({ kind }) => kind === 'service') : chosen ? [chosen] : [];
  const tasks = task ? [task] : [...graph.ofService(service)];
  if (tasks.length * from.length > maxLinks) return;
  const [colour] = serviceColors(scene, service);
  pen.setOpacity(0.7);
  for (const { key } of tasks) {
    const [chip] = hitAreasOf(graph, arrangement, key, only);
    if (chip?.kind !== 'task' || !overlaps(chip, viewport)) continue;
    for (const pill of from) pen.verticalCurve(low(pill), high(chip), { stroke: colour, line: 1.5 });
  }
  pen.setOpacity(1);
}

const low = ({ x, y, height }: Rect): Point => [x + 12, y + height];
const high = ({ x, y, width }: Rect): Point => [x + Math.min(width / 2, 60), y];

/** Draws an arc with a moving dot for each slot whose task was replaced on another node. */
export function drawMoves(scene: Scene, pen: Pen): void {
  const { graph, arrangement, motion, now, only } = scene;
  for (const { move, done, left } of motion.moves(now)) {
    const task = graph.tasks.get(move.key);
    const to = task && hitAreasOf(graph, arrangement, move.key, only)[0];
    if (!to) continue;
    const [colour] = serviceColors(scene, task.service);
    const from = middle(move.from);
    const end = middle(to);
    pen.setOpacity(left * 0.9);
    pen.arc(from, end, 0.18, { stroke: colour, line: 2, dash: true });
    const [x, y] = pointOnArc(from, end, 0.18, done);
    pen.box(x - 5, y - 5, 10, 10, { fill: colour, stroke: scene.theme.background, radius: 5 });
  }
  pen.setOpacity(1);
}

/** Returns the point at the fraction `part` along a `Pen.arc`. */
function pointOnArc(from: Point, to: Point, bend: number, part: number): Point {
  const [cx, cy] = controlPoint(from, to, bend);
  const rest = 1 - part;
  return [
    rest * rest * from[0] + 2 * rest * part * cx + part * part * to[0],
    rest * rest * from[1] + 2 * rest * part * cy + part * part * to[1],
  ];
}

/** Returns the control point of an arc, as a quadratic curve. */
export function controlPoint(from: Point, to: Point, bend: number): Point {
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]];
  return [(from[0] + to[0]) / 2 + dy * bend, (from[1] + to[1]) / 2 - dx * bend];
}

/** Draws the path of a DNS query or HTTP request, with numbered stops. */
export function drawPath(scene: Scene, pen: Pen): void {
  const { path, graph, arrangement, theme, only, motion, now } = scene;
  if (!path) return;
  const services = path.flatMap(({ keys, on }) => (on > 0 ? keys.map((key) => ({ key, on })) : []));
  const stops = path.flatMap(({ keys, on, outcome }, index) => {
    const places = keys.flatMap((key) => {
      // If the traced path also visits a service on this network, mark the network's step at that service's label.
      const met = services.find((service) => service.on === key);
      const all = hitAreasOf(graph, arrangement, met?.key ?? key, only);
      return all.find((spot) => spot.on === (met?.on ?? on)) ?? all[0] ?? [];
    });
    return places.map((place) => ({ at: pointOf(place), number: index + 1, outcome }));
  });
  for (const [index, stop] of stops.entries()) {
    const before = stops[index - 1];
    if (!before || same(before.at, stop.at)) continue;
    const colour = stop.outcome === 'miss' ? theme.bad : theme.accent;
    pen.arc(before.at, stop.at, 0.14, { stroke: theme.background, line: 6 });
    pen.arc(before.at, stop.at, 0.14, { stroke: colour, line: 2.5, dash: stop.outcome === 'miss' });
    if (!motion.reduced) {
      const part = (now / 1_400 + index * 0.2) % 1;
      const [x, y] = pointOnArc(before.at, stop.at, 0.14, part);
      pen.box(x - 4, y - 4, 8, 8, { fill: colour, radius: 4 });
    }
  }
  // Several stops of a traced path in the same place share one label.
  const labels = new Map<string, { readonly at: Point; readonly numbers: number[]; miss: boolean }>();
  for (const { at, number, outcome } of stops) {
    const key = `${Math.round(at[0])},${Math.round(at[1])}`;
    const label = labels.get(key) ?? { at, numbers: [], miss: false };
    if (label.numbers.at(-1) !== number) label.numbers.push(number);
    label.miss ||= outcome === 'miss';
    labels.set(key, label);
  }
  for (const { at, numbers, miss } of labels.values()) {
    const text = formatRanges(numbers);
    const width = 14 + text.length * 7;
    const colour = miss ? theme.bad : theme.accent;
    pen.box(at[0] - width / 2, at[1] - 9, width, 18, { fill: theme.background, stroke: colour, line: 2, radius: 9 });
    pen.text(text, at[0], at[1], width, { color: theme.text, size: 11, bold: true, align: 'center' });
  }
}

/**
 * Returns the point at which a traced path meets an object. For a node's or network's box it is in the header, so that
 * tasks stay visible.
 */
function pointOf(spot: HitArea): Point {
  if (spot.kind === 'task') return [spot.x + spot.width - Math.min(20, spot.width / 2), spot.y + spot.height / 2];
  if (spot.kind === 'node') return [spot.x + spot.width - 22, spot.y + Math.min(18, spot.height / 2)];
  if (spot.kind !== 'network') return [spot.x + spot.width + 4, spot.y + spot.height / 2];
  return [spot.x + Math.min(spot.width - 10, 130), spot.y + Math.min(spot.height / 2, 18)];
}

const same = (a: Point, b: Point): boolean => a[0] === b[0] && a[1] === b[1];

/** Formats numbers as ranges, such as `1–3, 7`. */
function formatRanges(numbers: readonly number[]): string {
  const parts: string[] = [];
  for (let i = 0; i < numbers.length; i++) {
    const first = numbers[i]!;
    while (numbers[i + 1] === numbers[i]! + 1) i++;
    const last = numbers[i]!;
    parts.push(last > first ? `${first}–${last}` : String(first));
  }
  return parts.join(', ');
}
