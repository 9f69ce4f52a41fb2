import { describe, expect, it } from 'vitest';
import { makeCast, options, stackedCast } from '../testing/testbed';
import { arrange } from './arrange';
import { contains } from './arrangement';
import type { Direction, Spot } from './places';
import { nextSpot, spotAt, spotsOf } from './places';

const directions: readonly Direction[] = ['left', 'right', 'up', 'down'];

describe.each(['nodes', 'networks'] as const)('the picture of %s', (view) => {
  const cast = makeCast(5, 3, 40);
  const picture = arrange(cast, options(900, 700, { view }));

  it('arrow keys lead to everything', () => {
    const name = ({ kind, key, x, y }: Spot) => `${kind} ${key} ${x} ${y}`;
    const first = nextSpot(cast, picture, undefined, 'down')!;
    const found = new Map([[name(first), first]]);
    for (const spot of found.values())
      for (const direction of directions) {
        const next = nextSpot(cast, picture, spot, direction);
        if (next) found.set(name(next), next);
      }
    const keys = new Set([...found.values()].map(({ key }) => key));
    const all = [...cast.tasks.keys(), ...cast.services.keys(), ...cast.networks.keys()];
    expect(all.filter((key) => !keys.has(key))).toEqual([]);
    if (view === 'nodes') expect([...cast.nodes.keys()].filter((key) => !keys.has(key))).toEqual([]);
  });

  it('what is pointed at is what stands there', () => {
    for (const key of [...cast.tasks.keys(), ...cast.services.keys()]) {
      const places = spotsOf(cast, picture, key);
      expect(places.length).toBeGreaterThan(0);
      for (const { x, y, width, height } of places)
        expect(spotAt(cast, picture, x + width / 2, y + height / 2)?.key).toBe(key);
    }
    expect(spotAt(cast, picture, -5, -5)).toBeUndefined();
  });
});

describe('arrow keys on nodes side by side', () => {
  const cast = makeCast(3, 1, 6);
  const picture = arrange(cast, options(1_200, 700));
  const spot = (key: number) => spotsOf(cast, picture, key)[0]!;
  const [one, two, three] = cast.sortedNodes().map(({ key }) => spot(key)) as [Spot, Spot, Spot];

  it('left and right go from node to node, down to its tasks and up again', () => {
    expect(nextSpot(cast, picture, one, 'right')?.key).toBe(two.key);
    expect(nextSpot(cast, picture, three, 'left')?.key).toBe(two.key);
    expect(nextSpot(cast, picture, three, 'right')).toBeUndefined();
    const task = nextSpot(cast, picture, two, 'down')!;
    expect(cast.tasks.get(task.key)?.node).toBe(two.key);
    expect(nextSpot(cast, picture, task, 'up')?.key).toBe(two.key);
    expect(cast.tasks.get(nextSpot(cast, picture, task, 'right')!.key)?.node).toBe(three.key);
  });
});

it('a group stands for its service, and is the place of its tasks', () => {
  const cast = stackedCast();
  const picture = arrange(cast, options(1_000, 600));
  for (const task of cast.tasks.values()) {
    const { x, y, kind } = spotsOf(cast, picture, task.key)[0]!;
    expect([kind, spotAt(cast, picture, x + 2, y + 2)?.key]).toEqual(['task', task.service]);
    expect(picture.lanes.find((lane) => contains(lane, x, y))?.key).toBe(task.node);
  }
});
