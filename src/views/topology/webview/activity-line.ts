/** Animates task changes in the diagram, and announces them in a line below it. */

import { batched } from '../../batched';
import { element, say } from '../../webview/dom';
import type { TaskEvent } from '../model/task-events';
import { describeEvents, TaskEventTracker } from '../model/task-events';
import type { TaskChange, TopologyGraph } from '../model/topology-graph';
import type { TopologyCanvas } from './topology-canvas';

/** Events within this many milliseconds are announced together. */
const batchDelay = 700;

export class ActivityLine {
  readonly #graph: () => TopologyGraph;
  readonly #canvas: TopologyCanvas;
  readonly #line = element('story');
  readonly #tracker = new TaskEventTracker();
  readonly #pending: TaskEvent[] = [];
  readonly #announceSoon = batched(() => {
    const lines = describeEvents(this.#graph(), this.#pending.splice(0), say);
    this.write(lines.slice(-3).join(' '));
  }, batchDelay);

  constructor(graph: () => TopologyGraph, canvas: TopologyCanvas) {
    this.#graph = graph;
    this.#canvas = canvas;
  }

  /** Takes the current tasks as the baseline, so that only later changes are announced. */
  begin(): void {
    this.#tracker.begin(this.#graph().tasks.values());
  }

  write(text: string): void {
    this.#line.textContent = text;
    this.#line.title = text;
  }

  /** Animates task changes in the diagram, and describes them in the line below it. */
  follow(changes: readonly TaskChange[]): void {
    const now = performance.now();
    const events = this.#tracker.track(changes);
    const { arrangement, motion } = this.#canvas;
    const block = arrangement.lanes.find((lane) => lane.kind === 'node' && lane.blocks.length > 0)?.blocks[0];
    const size = block && { width: block.chip.width, height: block.chip.height };
    for (const { before, after } of changes) {
      if (!before) motion.appear(after!.key, now);
      else if (!after && size) {
        const last = motion.last(before.key);
        if (last) motion.leave(before, { x: last.x, y: last.y, ...size }, now);
      }
    }
    for (const { kind, task, before = 0 } of events) {
      const last = kind === 'moves' ? motion.last(before) : undefined;
      if (last && size) motion.move(task.key, { x: last.x, y: last.y, ...size }, now);
    }
    this.#announce(events);
  }

  #announce(events: readonly TaskEvent[]): void {
    if (events.length === 0) return;
    this.#pending.push(...events);
    this.#announceSoon();
  }
}
