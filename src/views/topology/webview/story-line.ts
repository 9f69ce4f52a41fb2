/** Animates task changes in the diagram, and announces them in a line below it. */

import { element, say } from '../../webview/dom';
import type { Cast, TaskChange } from '../model/cast';
import type { Happening } from '../model/story';
import { Story, sentences } from '../model/story';
import type { Stage } from './stage';

/** Events within this many milliseconds are announced together. */
const telling = 700;

export class StoryLine {
  readonly #cast: () => Cast;
  readonly #stage: Stage;
  readonly #line = element('story');
  readonly #story = new Story();
  #told: Happening[] = [];
  #timer: number | undefined;

  constructor(cast: () => Cast, stage: Stage) {
    this.#cast = cast;
    this.#stage = stage;
  }

  /** Takes the current tasks as the baseline, so that only later changes are announced. */
  begin(): void {
    this.#story.begin(this.#cast().tasks.values());
  }

  write(text: string): void {
    this.#line.textContent = text;
    this.#line.title = text;
  }

  /** Animates and announces task changes. */
  follow(changes: readonly TaskChange[]): void {
    const now = performance.now();
    const happenings = this.#story.tell(changes);
    const { arrangement, motion } = this.#stage;
    const block = arrangement.lanes.find((lane) => lane.kind === 'node' && lane.blocks.length > 0)?.blocks[0];
    const size = block && { width: block.chip.width, height: block.chip.height };
    for (const { before, after } of changes) {
      if (!before) motion.appear(after!.key, now);
      else if (!after && size) {
        const last = motion.last(before.key);
        if (last) motion.leave(before, { x: last.x, y: last.y, ...size }, now);
      }
    }
    for (const { kind, task, before = 0 } of happenings) {
      const last = kind === 'moves' ? motion.last(before) : undefined;
      if (last && size) motion.move(task.key, { x: last.x, y: last.y, ...size }, now);
    }
    this.#tell(happenings);
  }

  #tell(happenings: readonly Happening[]): void {
    if (happenings.length === 0) return;
    this.#told.push(...happenings);
    if (this.#timer !== undefined) return;
    this.#timer = window.setTimeout(() => {
      this.#timer = undefined;
      const lines = sentences(this.#cast(), this.#told, say);
      this.#told = [];
      this.write(lines.slice(-3).join(' '));
    }, telling);
  }
}
