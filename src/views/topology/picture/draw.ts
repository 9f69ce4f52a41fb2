import { phaseOf } from '../model/items';
import type { Lane, Rect } from './arrangement';
import { chipAt, overlaps } from './arrangement';
import { drawLane } from './draw-lanes';
import { drawLinks, drawMoves, drawPath } from './draw-links';
import { drawTask } from './draw-tasks';
import { drawEdge, drawMoreRails, drawRail } from './draw-top';
import type { Emphasis } from './emphasis';
import { emphasisOf } from './emphasis';
import { hasChips, tasksInBlock } from './hit-areas';
import type { Pen } from './pen';
import type { Scene } from './scene';

/** Draws the part of the diagram that is in the viewport. */
export function draw(scene: Scene, pen: Pen, viewport: Rect): void {
  const { arrangement, theme } = scene;
  const emphasis = emphasisOf(scene);
  pen.setOpacity(1);
  pen.box(viewport.x, viewport.y, viewport.width, viewport.height, { fill: theme.background });
  drawEdge(scene, pen, emphasis);
  for (const rail of arrangement.rails) if (overlaps(rail, viewport)) drawRail(scene, pen, rail, emphasis);
  drawMoreRails(scene, pen);
  for (const lane of arrangement.lanes) if (overlaps(lane, viewport)) drawLane(scene, pen, lane, emphasis);
  drawFadingChips(scene, pen);
  drawLinks(scene, pen, viewport);
  for (const lane of arrangement.lanes) if (overlaps(lane, viewport)) drawTasks(scene, pen, lane, viewport, emphasis);
  drawMoves(scene, pen);
  drawPath(scene, pen);
  pen.setOpacity(1);
  scene.motion.endFrame();
}

function drawTasks(scene: Scene, pen: Pen, lane: Lane, viewport: Rect, emphasis: Emphasis): void {
  const { graph, motion, now } = scene;
  for (const block of lane.blocks) {
    if (!hasChips(block) || !overlaps(block, viewport)) continue;
    const tasks = tasksInBlock(graph, block, emphasis.only);
    const step = block.chip.height + block.chip.gap;
    // Draw only the visible rows.
    const first = Math.max(0, Math.floor((viewport.y - block.y) / step)) * block.columns;
    const last = Math.min(
      block.count,
      tasks.length,
      Math.ceil((viewport.y + viewport.height - block.y) / step) * block.columns,
    );
    for (let index = first; index < last; index++) {
      const task = tasks[index]!;
      const rect = chipAt(block, index);
      // A task appears on each of its networks, so it is animated only in the node view.
      const place = block.network === undefined ? motion.place(task.key, rect.x, rect.y, now) : rect;
      pen.setOpacity(emphasis.task(task) * motion.opacity(task.key, now));
      drawTask(scene, pen, task, block, { ...rect, x: place.x, y: place.y });
    }
  }
  pen.setOpacity(1);
}

/** Draws removed tasks as they fade out, under their replacements. Failed tasks stay red. */
function drawFadingChips(scene: Scene, pen: Pen): void {
  const block = scene.arrangement.lanes.find(({ kind, blocks }) => kind === 'node' && blocks.some(hasChips))?.blocks[0];
  if (!block) return;
  for (const { fadingItem, left } of scene.motion.fadingChips(scene.now)) {
    const { what, rect } = fadingItem;
    const ended = phaseOf(what) === 'failed' ? what : { ...what, state: 'shutdown' as const };
    pen.setOpacity(left * 0.8);
    drawTask(scene, pen, ended, block, rect);
  }
  pen.setOpacity(1);
}
