import { coloursOf } from '../model/color-schemes';
import type { TaskItem } from '../model/items';
import { addressText, isStandalone, phaseOf } from '../model/items';
import type { TopologyGraph } from '../model/topology-graph';
import type { Block, Rect } from './arrangement';
import type { Pen, ShapeName } from './pen';
import type { Scene } from './scene';
import type { Theme } from './theme';
import { isContrast, mixColours, serviceColour } from './theme';

/** Returns the icon for a task's state. Similar states share an icon. */
function stateShape(task: TaskItem): ShapeName {
  if (phaseOf(task) === 'going') return 'stopping';
  switch (task.state) {
    case 'assigned':
    case 'accepted':
      return 'quarter';
    case 'preparing':
      return 'half';
    case 'ready':
    case 'starting':
      return 'most';
    case 'rejected':
      return 'failed';
    case 'remove':
    case 'orphaned':
      return 'shutdown';
    default:
      return task.state;
  }
}

/** Returns the colour of a task's state icon. Healthy tasks get a muted colour. */
function stateColour(task: TaskItem, theme: Theme): string {
  const phase = phaseOf(task);
  if (phase === 'failed') return theme.bad;
  if (phase === 'waiting') return theme.warn;
  return phase === 'well' ? theme.quiet : theme.text;
}

/** Returns a task's state as Docker prints it, or "Stopping" for a task that is being shut down. */
export function stateText({ graph, say }: Pick<Scene, 'graph' | 'say'>, task: TaskItem): string {
  const state = (isStandalone(task) && graph.services.get(task.service)?.update) || task.state;
  const word = state.charAt(0).toUpperCase() + state.slice(1);
  return phaseOf(task) === 'going' ? say('stopping') : word;
}

/** Returns a service's main and second colour. Standalone containers get a neutral colour. */
export function serviceColors(scene: Pick<Scene, 'graph' | 'theme'>, service: number): readonly [string, string] {
  if (scene.graph.isContainer(service)) return [scene.theme.quiet, scene.theme.quiet];
  return schemeColors(scene.theme, scene.graph.colorSchemeOf(service));
}

export function schemeColors(theme: Theme, scheme: number): readonly [string, string] {
  const [main, second] = coloursOf(scheme);
  return [serviceColour(theme, main), serviceColour(theme, second)];
}

export function drawTask(scene: Scene, pen: Pen, task: TaskItem, block: Block, rect: Rect): void {
  const [main, second] = serviceColors(scene, task.service);
  if (block.look === 'dots') drawDot(scene, pen, task, rect, main);
  else if (block.look === 'marks') drawMark(scene, pen, task, rect, main, second);
  else drawChip(scene, pen, task, block, rect, main, second);
  if (task.key === scene.selected || task.key === scene.hovered) {
    const { theme } = scene;
    const selected = task.key === scene.selected;
    const { x, y, width, height } = rect;
    pen.box(x - 1, y - 1, width + 2, height + 2, {
      stroke: selected ? theme.focus : theme.text,
      line: selected ? 2 : 1,
      radius: 5,
    });
  }
}

/** Draws a task as a dot: solid if it runs well, otherwise a frame around its state's colour. */
function drawDot({ theme, graph }: Scene, pen: Pen, task: TaskItem, { x, y, width, height }: Rect, main: string): void {
  const isMarked = graph.markedFailures(task) > 0;
  const isWell = phaseOf(task) === 'well' && !isMarked;
  pen.box(x, y, width, height, { fill: main });
  if (!isWell) pen.box(x + 1, y + 1, width - 2, height - 2, { fill: theme.background });
  if (!isWell) pen.box(x + 2, y + 2, width - 4, height - 4, { fill: isMarked ? theme.bad : stateColour(task, theme) });
}

function drawMark(
  { theme, graph }: Scene,
  pen: Pen,
  task: TaskItem,
  { x, y, width, height }: Rect,
  main: string,
  second: string,
): void {
  const phase = phaseOf(task);
  if (phase === 'well') {
    pen.box(x, y, width, height, { fill: main });
    if (second !== main) pen.box(x, y + height - 3, width, 3, { fill: second });
  } else {
    pen.box(x + 0.5, y + 0.5, width - 1, height - 1, { fill: theme.background, stroke: main, radius: 2 });
    pen.shape(stateShape(task), x + width / 2, y + height / 2, height - 4, stateColour(task, theme));
  }
  if (graph.markedFailures(task) > 0 && phase !== 'failed') pen.shape('corner', x + width - 3, y + 3, 12, theme.bad);
}

/** Returns up to two characters for a global task's node: `2` for swarm-2. */
function nodeMark(graph: TopologyGraph, { node }: TaskItem): string {
  const name = graph.nodes.get(node)?.name ?? '?';
  return (/\d+$/.exec(name)?.[0] ?? name).slice(-2);
}

function drawChip(
  scene: Scene,
  pen: Pen,
  task: TaskItem,
  block: Block,
  { x, y, width, height }: Rect,
  main: string,
  second: string,
): void {
  const { theme, graph } = scene;
  const over = phaseOf(task) !== 'well';
  const contrast = isContrast(theme);
  const isSick = graph.isSick(task.service);
  pen.box(x + 0.5, y + 0.5, width - 1, height - 1, {
    fill: contrast ? theme.background : mixColours(main, theme.lane, over ? 0.07 : 0.2),
    stroke: isSick ? theme.bad : contrast ? theme.border : mixColours(main, theme.lane, 0.5),
    line: isSick ? 2 : 1,
    dash: over,
    radius: 4,
  });
  pen.box(x, y, 5, height, { fill: main, radius: 2 });
  if (second !== main) pen.box(x, y + height / 2, 5, height / 2, { fill: second, radius: 2 });
  const colour = stateColour(task, theme);
  const name = graph.taskLabel(task);
  const isMarked = graph.markedFailures(task) > 0;
  if (block.look === 'numbers') {
    const label = task.slot > 0 ? String(task.slot) : nodeMark(graph, task);
    pen.text(label, x + 10, y + height / 2, width - 24, { color: theme.text, size: 11, cut: 'middle' });
    pen.shape(stateShape(task), x + width - 9, y + height / 2, 9, colour);
    if (isMarked) pen.shape('warning', x + width - 3, y + 4, 9, theme.bad);
    return;
  }
  const failures = isMarked ? 26 : 0;
  const sheet = block.look === 'sheets';
  const large = sheet || block.look === 'cards';
  const middle = sheet ? y + 15 : large ? y + 14 : y + height / 2;
  pen.shape(stateShape(task), x + 16, middle, sheet ? 13 : 11, colour);
  const title = { color: theme.text, bold: large, size: sheet ? 14 : 12, cut: 'middle' } as const;
  pen.text(name, x + 27, middle, width - 33 - failures, title);
  if (failures) {
    pen.shape('warning', x + width - 21, middle, 10, theme.bad);
    pen.text(String(task.failures), x + width - 13, middle, 12, { color: theme.bad, size: 11 });
  }
  if (!large) return;
  pen.text(subtitleOf(scene, task, block), x + 27, sheet ? y + 33 : y + height - 13, width - 33, {
    color: over && colour !== theme.text ? colour : theme.quiet,
    size: sheet ? 12 : 11,
  });
  if (sheet) {
    const image = graph.services.get(task.service)?.image ?? '';
    pen.text(image, x + 27, y + 49, width - 33, { color: theme.quiet, size: 11 });
  }
}

/** Returns the text below a task's name: its state, or for a healthy task on a network, its address and node. */
function subtitleOf(scene: Scene, task: TaskItem, { network }: Block): string {
  const { graph } = scene;
  const address = network === undefined ? 0 : graph.addressOn(task, network);
  if (address === 0 || phaseOf(task) !== 'well') return stateText(scene, task);
  return `${addressText(address)} · ${graph.nodes.get(task.node)?.name ?? ''}`;
}
