import { standingOf } from '../model/look';
import type { Lane, Rect } from './arrangement';
import { chipAt, overlaps } from './arrangement';
import { drawLane } from './draw-lanes';
import { drawTask } from './draw-tasks';
import { drawEdge, drawMoreRails, drawRail } from './draw-top';
import { drawLinks, drawMoves, drawPath } from './draw-ways';
import type { Emphasis } from './emphasis';
import { emphasisOf } from './emphasis';
import type { Pen } from './pen';
import { hasChips, tasksIn } from './places';
import type { Scene } from './scene';

/** Draws the part of the diagram that is in the viewport. */
export function draw(scene: Scene, pen: Pen, seen: Rect): void {
  const { arrangement, theme } = scene;
  const emphasis = emphasisOf(scene);
  pen.fade(1);
  pen.box(seen.x, seen.y, seen.width, seen.height, { fill: theme.background });
  drawEdge(scene, pen, emphasis);
  for (const rail of arrangement.rails) if (overlaps(rail, seen)) drawRail(scene, pen, rail, emphasis);
  drawMoreRails(scene, pen);
  for (const lane of arrangement.lanes) if (overlaps(lane, seen)) drawLane(scene, pen, lane, emphasis);
  drawLeavers(scene, pen);
  drawLinks(scene, pen, seen);
  for (const lane of arrangement.lanes) if (overlaps(lane, seen)) drawTasks(scene, pen, lane, seen, emphasis);
  drawMoves(scene, pen);
  drawPath(scene, pen);
  pen.fade(1);
  scene.motion.endFrame();
}

function drawTasks(scene: Scene, pen: Pen, lane: Lane, seen: Rect, emphasis: Emphasis): void {
  const { cast, motion, now } = scene;
  for (const block of lane.blocks) {
    if (!hasChips(block) || !overlaps(block, seen)) continue;
    const tasks = tasksIn(cast, block, emphasis.only);
    const step = block.chip.height + block.chip.gap;
    // Draw only the visible rows.
    const first = Math.max(0, Math.floor((seen.y - block.y) / step)) * block.columns;
    const last = Math.min(
      block.count,
      tasks.length,
      Math.ceil((seen.y + seen.height - block.y) / step) * block.columns,
    );
    for (let index = first; index < last; index++) {
      const task = tasks[index]!;
      const rect = chipAt(block, index);
      // A task appears on each of its networks, so it is animated only in the node view.
      const place = block.network === undefined ? motion.place(task.key, rect.x, rect.y, now) : rect;
      pen.fade(emphasis.task(task) * motion.presence(task.key, now));
      drawTask(scene, pen, task, block, { ...rect, x: place.x, y: place.y });
    }
  }
  pen.fade(1);
}

/** Draws removed tasks as they fade out, under their replacements. Failed tasks stay red. */
function drawLeavers(scene: Scene, pen: Pen): void {
  const block = scene.arrangement.lanes.find(({ kind, blocks }) => kind === 'node' && blocks.some(hasChips))?.blocks[0];
  if (!block) return;
  for (const { leaver, left } of scene.motion.leavers(scene.now)) {
    const { what, rect } = leaver;
    const ended = standingOf(what) === 'failed' ? what : { ...what, state: 'shutdown' as const };
    pen.fade(left * 0.8);
    drawTask(scene, pen, ended, block, rect);
  }
  pen.fade(1);
}
