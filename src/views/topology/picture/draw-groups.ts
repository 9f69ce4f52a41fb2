import type { Lane } from './arrangement';
import { schemeColors, serviceColors } from './draw-tasks';
import type { Emphasis } from './emphasis';
import { groupFont, groupInset } from './groups';
import type { Pen } from './pen';
import type { Scene } from './scene';
import { isContrast, mixColours } from './theme';

/**
 * Draws the stacks in a node's box, and their services with task counts. Unhealthy services are red and have a warning
 * sign.
 */
export function drawGroups(scene: Scene, pen: Pen, lane: Lane, emphasis: Emphasis): void {
  const { graph, theme, selected, hovered } = scene;
  // The managers still list the tasks of a node that is down, but these don't run.
  const isDown = graph.nodes.get(lane.key)?.state === 'down';
  const ink = isDown ? theme.quiet : theme.text;
  const bar = ([main, second]: readonly [string, string], x: number, y: number, height: number) => {
    pen.box(x, y, 3, height, { fill: main });
    if (second !== main) pen.box(x, y + height / 2, 3, height / 2, { fill: second });
  };
  for (const { stack, service, x, y, width, height } of lane.bands ?? []) {
    bar(schemeColors(theme, graph.services.get(service)?.colorScheme ?? 0), x, y, height);
    pen.text(stack, x + groupInset.bar, y + 8.5, width - groupInset.bar, {
      color: ink,
      size: groupFont,
      bold: true,
    });
  }
  const chosen = graph.tasks.get(selected);
  for (const { pill, trouble = 0, node } of lane.blocks) {
    if (!pill) continue;
    const { service, text, x, y, width, height } = pill;
    const isSick = !isDown && graph.isSick(service);
    const alarm = isSick ? theme.bad : trouble > 0 && !isDown ? theme.warn : undefined;
    const isChosen = service === selected || (chosen?.service === service && chosen.node === node);
    pen.setOpacity(emphasis.group(service, lane.key));
    pen.box(x + 0.5, y + 0.5, width - 1, height - 1, {
      fill:
        isContrast(theme) || isDown
          ? theme.background
          : mixColours(alarm ?? serviceColors(scene, service)[0], theme.lane, 0.24),
      stroke: isChosen
        ? theme.focus
        : service === hovered
          ? theme.text
          : (alarm ?? (isContrast(theme) || isDown ? theme.border : undefined)),
      line: isChosen || isSick ? 1.5 : 1,
      dash: isDown,
      radius: 3,
    });
    let start = x + 5;
    if (lane.kind === 'waiting' || !graph.services.get(service)?.stack) {
      bar(serviceColors(scene, service), x, y, height);
      start += 3;
    }
    if (alarm) {
      pen.shape('warning', start + 4, y + height / 2, 10, alarm);
      start += groupInset.sign;
    }
    pen.text(text, start, y + height / 2, x + width - start, { color: ink, size: groupFont, cut: 'middle' });
  }
  pen.setOpacity(1);
}
