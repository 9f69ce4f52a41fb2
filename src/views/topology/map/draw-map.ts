// Draws a map with a pen, for the screen, for the export and for a plan's page.
import type { Arrow, ArrowStatus } from '../../../trials/connections/map/connection-map';
import { culpritOf, serviceBoxID } from '../../../trials/connections/map/connection-map';
import type { Rect } from '../picture/arrangement';
import type { Pen, ShapeName } from '../picture/pen';
import type { Theme } from '../picture/theme';
import { isContrast } from '../picture/theme';
import { drawNetworkTags } from './draw-networks';
import type { FoldedBox, FoldedMap, Say } from './fold';
import { stackID } from './fold';
import type { MapLayout } from './layout';
import { isOnNetwork, networkWithID } from './networks';
import type { Direction, PlacedArrow, PlacedBox, Point } from './place';
import type { Measure } from './sizes';
import {
  changeRoom,
  cutToWidth,
  framePadding,
  hostFont,
  iconRoom,
  isOutside,
  labelFont,
  labelIconRoom,
  labelSize,
  nameFont,
  shortened,
  stackFont,
  tabRoom,
  tagRowHeight,
} from './sizes';

export interface MapScene {
  readonly map: FoldedMap;
  readonly layout: MapLayout;
  readonly theme: Theme;
  readonly say: Say;
  readonly measure: Measure;
  readonly selected?: string | undefined;
  /** The IDs that stand out. Everything else fades. */
  readonly emphasized?: ReadonlySet<string> | undefined;
  /** The stacks whose names are buttons that fold them. */
  readonly foldable?: ReadonlySet<string>;
}

interface Look {
  readonly colour: 'good' | 'accent' | 'quiet' | 'bad';
  readonly shape: ShapeName;
  readonly line: number;
  readonly dashes: readonly number[];
}

/** Each result has its own icon and line, so colour isn't needed. */
const looks: Readonly<Record<ArrowStatus, Look>> = {
  works: { colour: 'good', shape: 'complete', line: 1.6, dashes: [] },
  'partly checked': { colour: 'accent', shape: 'half', line: 1.4, dashes: [7, 3] },
  'not checked': { colour: 'quiet', shape: 'new', line: 1.4, dashes: [1.5, 3] },
  fails: { colour: 'bad', shape: 'failed', line: 2.4, dashes: [] },
};

const icons = { entrance: 'globe', proxy: 'fork', service: 'cube', host: 'cloud' } as const;
const fadedOpacity = 0.4;
/** The layout has made room for every text. */
const anyWidth = 1_000;

export function drawMap(scene: MapScene, pen: Pen): void {
  const { map, layout, say } = scene;
  const places = new Map(layout.boxes.map((place) => [place.id, place]));
  const ways = new Map(layout.arrows.map((way) => [way.id, way]));
  const names = new Map(map.boxes.map(({ id, name }) => [id, name]));
  const isBroken = ({ status }: Arrow) => Number(status === 'fails');
  const failing = map.arrows.flatMap(({ connections }) => connections.filter(({ result }) => result === 'fails'));
  const culprits = new Set(failing.map((connection) => serviceBoxID(culpritOf(connection))));

  const selectedNetwork = networkWithID(scene.selected);

  for (const frame of layout.frames) drawFrame(scene, pen, frame);

  // Broken arrows come last, so that no other arrow covers them.
  const arrows = map.arrows.toSorted((a, b) => isBroken(a) - isBroken(b));
  for (const arrow of arrows) {
    const way = ways.get(arrow.id);
    if (way) pen.group({ kind: 'line', data: { id: arrow.id } }, () => drawLine(scene, pen, arrow, way));
  }

  for (const arrow of arrows) {
    const { id, from, to, label, status, change } = arrow;
    const way = ways.get(id);
    if (!way) continue;

    const title = say('arrowLabel', names.get(from) ?? '', names.get(to) ?? '', label, say(change ?? status));
    pen.group({ kind: 'arrow', title, data: { id, status, change } }, () => drawLabel(scene, pen, arrow, way));
  }

  for (const frame of layout.frames) drawTab(scene, pen, frame);

  for (const box of map.boxes) {
    const { id, name, members, state } = box;
    const place = places.get(id);
    if (!place) continue;

    const kind = members ? say('folded', members.length) : say(box.kind);
    // A button's name has to contain its visible text, in the same order.
    const title = [kind, name, members?.length ?? stateText(box, say)].filter(Boolean).join(', ');
    const isRed = culprits.has(id) || Boolean(state?.sickness);
    const isMarked = selectedNetwork !== undefined && isOnNetwork(box, selectedNetwork);
    const data = { id, name, red: isRed ? 'true' : undefined, member: isMarked ? 'true' : undefined };
    const draw = () => drawBox(isMarked ? { ...scene, selected: id } : scene, pen, box, place, isRed);
    pen.group({ kind: members ? 'box folded' : 'box', title, data }, draw);
    drawNetworkTags(scene, pen, box, place, opacityOf(scene, id));
  }

  pen.setOpacity(1);
}

function stateText({ state }: FoldedBox, say: Say): string {
  if (!state) return '';

  const replicas = `${state.running}/${state.desired}`;
  if (state.sickness) return `${replicas} · ${state.sickness}`;
  if (state.unread?.[0]) return state.unread[0].text;
  if (state.isCompleted) return say(state.isPlanned ? 'runsOnce' : 'completed');
  if (state.isPlanned) return state.desired === 1 ? say('oneReplica') : say('replicaCount', state.desired);

  return state.running > 0 ? say('replicasRunning', replicas) : replicas;
}

const opacityOf = ({ emphasized }: MapScene, id: string): number =>
  !emphasized || emphasized.has(id) ? 1 : fadedOpacity;

function colourOf(theme: Theme, { status, change }: Pick<Arrow, 'status' | 'change'>): string {
  if (change === 'lost') return theme.warn;
  return theme.isFaded && status !== 'fails' ? theme.quiet : theme[looks[status].colour];
}

/** These colours suit dark and light themes, and all are cool, so that only a failure is warm. */
const stackColours = ['#4c8df6', '#1aa5b8', '#9a7bf7'];

/** A stack's colour depends only on its name, so it is the same in every map. */
function stackColour(theme: Theme, stack = ''): string {
  const hash = [...stack].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 1_009, 0);
  return (!theme.isFaded && stackColours[hash % stackColours.length]) || theme.quiet;
}

const tabHeight = 18;

function drawFrame({ theme }: MapScene, pen: Pen, { id: stack, x, y, width, height }: PlacedBox): void {
  const colour = stackColour(theme, stack);
  const rect = [x, y + tabHeight / 2, width, height - tabHeight / 2] as const;

  pen.setOpacity(1);
  pen.box(...rect, { fill: theme.background, radius: 12 });
  pen.setOpacity(isContrast(theme) ? 0 : 0.07);
  pen.box(...rect, { fill: colour, radius: 12 });
  pen.setOpacity(isContrast(theme) ? 1 : 0.4);
  pen.box(...rect, { stroke: colour, radius: 12 });
}

/** Draws a stack's name on the edge of its frame. */
function drawTab(scene: MapScene, pen: Pen, { id: stack, x: left, y }: PlacedBox): void {
  const { theme, foldable, say, measure } = scene;
  const id = stackID(stack);
  const x = left + framePadding;
  const colour = stackColour(theme, stack);
  const canFold = foldable?.has(stack);

  const draw = () => {
    const place = { id, x, y, width: measure(shortened(stack), stackFont) + tabRoom, height: tabHeight };
    drawCard({ ...scene, emphasized: undefined }, pen, place, { colour, radius: 5, tint: 0.22, edge: 0.4 });
    pen.shape(canFold ? 'chevron' : 'layers', x + 11, y + tabHeight / 2, 10, colour);
    pen.text(shortened(stack), x + 21, y + tabHeight / 2, anyWidth, { ...stackFont, color: theme.text });
  };

  if (canFold) pen.group({ kind: 'stack', title: say('fold', stack), data: { id } }, draw);
  else draw();
}

interface Card {
  readonly colour: string;
  readonly radius: number;
  /** The opacities of the filling and of the outline. */
  readonly tint: number;
  readonly edge: number;
  readonly dash?: boolean;
}

/** Draws the ground of a box or label. It tints by opacity, because a theme's colours may be CSS variables. */
function drawCard(scene: MapScene, pen: Pen, { id, x, y, width, height }: PlacedBox, card: Card): void {
  const { theme, selected } = scene;
  const { colour, radius, tint, edge, dash = false } = card;
  const opacity = opacityOf(scene, id);

  pen.setOpacity(1);
  pen.box(x, y, width, height, { fill: theme.background, radius });
  if (id === selected)
    pen.box(x - 3, y - 3, width + 6, height + 6, { stroke: theme.focus, line: 2, radius: radius + 3 });

  pen.setOpacity(isContrast(theme) ? 0 : opacity * tint);
  pen.box(x, y, width, height, { fill: colour, radius });
  pen.setOpacity(isContrast(theme) ? opacity : opacity * edge);
  pen.box(x, y, width, height, { stroke: colour, radius, dash });
  pen.setOpacity(opacity);
}

function drawBox(scene: MapScene, pen: Pen, box: FoldedBox, place: PlacedBox, isRed: boolean): void {
  const { theme, say, measure } = scene;
  const { x, y, width, height } = place;
  const middle = y + (height - (box.networks ? tagRowHeight : 0)) / 2;
  const card = cardOf(theme, box, isRed);

  if (box.members) drawCard(scene, pen, { ...place, x: x + 4, y: y + 3, width: width - 8 }, card);
  drawCard(scene, pen, place, card);

  const icon = box.members && !isOutside(box) ? 'layers' : icons[box.kind];
  if (box.state?.sickness) pen.shape('warning', x + 16, middle, 15, theme.bad);
  else if (box.state?.unread) pen.shape('warning', x + 16, middle, 15, theme.quiet);
  else pen.shape(icon, x + 16, middle, 15, isOutside(box) ? theme.quiet : card.colour);

  const font = isOutside(box) ? hostFont : nameFont;
  pen.text(shortened(box.label), x + iconRoom, box.state ? middle - 7 : middle, anyWidth, {
    ...font,
    color: theme.text,
  });

  if (box.state) {
    const text = cutToWidth(stateText(box, say), width - iconRoom - 5, labelFont, measure);
    const color = box.state.sickness ? theme.text : theme.quiet;
    pen.text(text, x + iconRoom, middle + 8, anyWidth, { ...labelFont, color });
  }

  if (box.members) {
    pen.text(`${box.members.length} ›`, x + width - 9, middle, anyWidth, {
      ...labelFont,
      color: theme.quiet,
      align: 'right',
    });
  }
}

function cardOf(theme: Theme, box: FoldedBox, isRed: boolean): Card {
  if (isOutside(box)) return { colour: theme.text, radius: 14, tint: 0, edge: 0.4, dash: box.kind === 'host' };
  if (isRed) return { colour: theme.bad, radius: 8, tint: 0.1, edge: 0.9 };

  const colour = stackColour(theme, box.members ? box.name : (box.stack ?? box.soleOf));
  return { colour, radius: 8, tint: theme.kind === 'light' ? 0.02 : 0.17, edge: 0.7 };
}

function drawLabel(scene: MapScene, pen: Pen, arrow: Arrow, way: PlacedArrow): void {
  const { theme, say, measure } = scene;
  const { label, status, change } = arrow;
  const colour = colourOf(theme, arrow);
  // A label may have gained its port since the layout.
  const { width } = labelSize(arrow, measure);
  const x = way.x + (way.width - width) / 2;
  const middle = way.y + way.height / 2;

  const strength = status === 'fails' || change ? { tint: 0.2, edge: 1 } : { tint: 0.08, edge: 0.35 };
  drawCard(scene, pen, { ...way, x, width }, { colour, radius: 9, ...strength });
  pen.shape(change === 'lost' ? 'shutdown' : looks[status].shape, x + 10, middle, 11, colour);
  pen.text(shortened(label), x + labelIconRoom, middle, anyWidth, { ...labelFont, color: theme.text });
  if (!change) return;

  const left = x + width - changeRoom;
  pen.box(left, way.y, changeRoom, way.height, { fill: colour, radius: 9 });
  pen.text(say(change), left + changeRoom / 2, middle, anyWidth, {
    size: 10,
    bold: true,
    color: theme.background,
    align: 'center',
  });
}

const headLength = 7;

function drawLine(scene: MapScene, pen: Pen, arrow: Arrow, { before, after }: PlacedArrow): void {
  const { direction } = scene.layout;
  const { dashes } = looks[arrow.status];
  const line = looks[arrow.status].line + Number(arrow.id === scene.selected);
  const stroke = colourOf(scene.theme, arrow);

  const [[lastX, lastY] = [0, 0], [x, y] = [0, 0]] = after.slice(-2);
  const stepX = direction === 'right' ? Math.sign(x - lastX) * headLength : 0;
  const stepY = direction === 'down' ? Math.sign(y - lastY) * headLength : 0;
  const neck: Point = [x - stepX, y - stepY];
  const wing = (side: number): Point => [neck[0] + side * stepY, neck[1] + side * stepX];
  const rest = [...after.slice(0, -1), neck];

  pen.setOpacity(opacityOf(scene, arrow.id));
  // This unseen path is the target for the mouse.
  pen.path(curveThrough([...before, ...rest], direction), { stroke: 'none', line: 10 });
  pen.path(curveThrough(before, direction), { stroke, line, dashes });
  // A broken arrow falls apart behind its label.
  pen.path(curveThrough(rest, direction), { stroke, line, dashes: arrow.status === 'fails' ? [3, 3] : dashes });
  pen.path(`M${pointText([x, y])}L${pointText(wing(0.55))}L${pointText(wing(-0.55))}Z`, { fill: stroke });
}

const pointText = (point: Point): string => point.map((value) => Math.round(value * 10) / 10).join(' ');

/** Hundreds of longer bends would blur into a bar, so they share a straight trunk. */
const longestBend = 700;

function trunkBetween([fromX, fromY]: Point, [x, y]: Point): string {
  const corner = Math.sign(y - fromY) * 30;
  const onTrunk = (height: number) => pointText([(fromX + x) / 2, height]);
  return `Q${onTrunk(fromY)} ${onTrunk(fromY + corner)}L${onTrunk(y - corner)}Q${onTrunk(y)} ${pointText([x, y])}`;
}

/** Returns a path that passes each point in the map's direction. */
function curveThrough(points: readonly Point[], direction: Direction): string {
  const pieces = points.map(([x, y], index) => {
    const last = points[index - 1];
    if (!last) return `M${pointText([x, y])}`;

    if (direction === 'right' && Math.abs(y - last[1]) > longestBend) return trunkBetween(last, [x, y]);

    const handle = ([ownX, ownY]: Point): Point =>
      direction === 'right' ? [(last[0] + x) / 2, ownY] : [ownX, (last[1] + y) / 2];
    return `C${pointText(handle(last))} ${pointText(handle([x, y]))} ${pointText([x, y])}`;
  });

  return pieces.join('');
}

export const sampleWidth = 32;

/** Draws the line and icon of a result, for a legend. */
export function drawSample(pen: Pen, theme: Theme, status: ArrowStatus, { x, y }: Pick<Rect, 'x' | 'y'>): void {
  const { shape, line, dashes } = looks[status];
  const stroke = colourOf(theme, { status });

  pen.path(`M${x} ${y}h17`, { stroke, line, dashes });
  pen.shape(shape, x + 25, y, 11, stroke);
}
