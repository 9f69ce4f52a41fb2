import { describe, expect, it } from 'vitest';
import { Motion } from './motion';

const box = { x: 0, y: 0, width: 10, height: 10 };

describe("the topology's animation", () => {
  it('a task moves to its new position fast at first, and then the animation stops', () => {
    const motion = new Motion<string>();
    expect(motion.place(1, 0, 0, 1_000)).toEqual({ x: 0, y: 0 });
    motion.place(1, 100, 50, 1_000);
    const half = motion.place(1, 100, 50, 1_150);
    expect(half.x).toBeGreaterThan(50);
    expect(half.x).toBeLessThan(100);
    expect(motion.isMoving(1_150)).toBe(true);
    expect(motion.place(1, 100, 50, 2_000)).toEqual({ x: 100, y: 50 });
    expect(motion.isMoving(2_000)).toBe(false);
  });

  it('with reduced motion nothing is animated, and a temporary line shows where a task moved', () => {
    const motion = new Motion<string>();
    motion.reduced = true;
    motion.place(1, 0, 0, 0);
    expect(motion.place(1, 100, 50, 0)).toEqual({ x: 100, y: 50 });
    motion.appear(1, 0);
    motion.leave('web.1', box, 0);
    expect([motion.opacity(1, 0), motion.fadingChips(0).length, motion.isMoving(0)]).toEqual([1, 0, false]);
    motion.move(2, box, 0);
    expect([10, 2_000].map((now) => motion.moves(now)[0]?.done)).toEqual([1, 1]);
    expect(motion.moves(3_000)).toEqual([]);
  });

  it('the animation forgets the positions of items that are no longer drawn', () => {
    const motion = new Motion<string>();
    motion.place(1, 0, 0, 0);
    for (let frame = 0; frame < 100; frame++) {
      motion.place(2, 0, 0, 0);
      motion.endFrame();
    }
    expect(motion.last(1)).toBeUndefined();
    expect(motion.last(2)).toBeDefined();
  });
});
