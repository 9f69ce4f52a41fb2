import { describe, expect, it } from 'vitest';
import { frozenCopies } from './frozen-copies';

const spec = { Image: 'nginx', Env: ['A=1', 'B=2'], Nothing: undefined };
const tasks = [1, 2, 3].map((Slot) => ({
  Slot,
  Spec: spec,
  Status: { State: 'running', Slots: [Slot] },
  Volumes: null,
}));

describe('frozenCopies', () => {
  it('frozen copies equal the result of a round trip through JSON', async () => {
    expect(await frozenCopies(tasks)).toStrictEqual(JSON.parse(JSON.stringify(tasks)));
  });

  it("frozen copies are separate from their originals, and can't be modified", async () => {
    const [copy] = (await frozenCopies(tasks)) as typeof tasks;
    expect(copy).not.toBe(tasks[0]);
    expect(copy!.Spec.Env).not.toBe(spec.Env);
    expect(() => copy!.Spec.Env.push('C=3')).toThrow();
    expect(() => Object.assign(copy!.Status, { State: 'failed' })).toThrow();
  });

  it('frozenCopies copies each object only once', async () => {
    const before = await frozenCopies(tasks);
    const after = await frozenCopies([...tasks].reverse());
    expect(after[2]).toBe(before[0]);
  });

  it('frozenCopies yields to the event loop while it copies a long list', async () => {
    const many = Array.from({ length: 60_000 }, (_, Slot) => ({ Slot, Status: { Message: `message ${Slot}` } }));
    let turns = 0;
    const turn = () => {
      turns++;
      timer = setTimeout(turn);
    };
    let timer = setTimeout(turn);
    expect(await frozenCopies(many)).toHaveLength(many.length);
    clearTimeout(timer);
    expect(turns).toBeGreaterThan(1);
  });
});
