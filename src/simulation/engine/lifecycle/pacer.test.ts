import { describe, expect, it } from 'vitest';
import { Simulation, second } from '../../runtime';
import type { HostTimers } from './pacer';
import { Pacer } from './pacer';

/** Host timers with a clock that the test advances manually. */
class HandHost implements HostTimers {
  time = 0;
  readonly timers: { at: number; run: () => void }[] = [];
  now = () => this.time;
  schedule = (milliseconds: number, run: () => void) => {
    const timer = { at: this.time + milliseconds * 1_000, run };
    this.timers.push(timer);
    return () => {
      const index = this.timers.indexOf(timer);
      if (index >= 0) this.timers.splice(index, 1);
    };
  };
  drain = () => new Promise<void>((resolve) => setImmediate(resolve));
  /** Advances the wall time, and runs the timers that become due. */
  async pass(microseconds: number): Promise<void> {
    const end = this.time + microseconds;
    for (;;) {
      await this.drain();
      const due = this.timers.filter((timer) => timer.at <= end).sort((a, b) => a.at - b.at)[0];
      if (!due) break;
      this.timers.splice(this.timers.indexOf(due), 1);
      this.time = Math.max(this.time, due.at);
      due.run();
      await this.drain();
    }
    this.time = end;
  }
}

function setup(options: { speed?: number; paused?: boolean } = {}) {
  const sim = new Simulation({ seed: 1, start: 1_000 * second });
  const host = new HandHost();
  const pacer = new Pacer(sim, host, options);
  return { sim, host, pacer };
}

describe('Pacer', () => {
  it('the pacer sets no host timer while no event is scheduled', async () => {
    const { sim, host, pacer } = setup();
    pacer.start();
    expect(host.timers).toHaveLength(0);
    sim.after(5 * second, () => {});
    await pacer.enter(() => {});
    expect(host.timers).toHaveLength(1);
    await host.pass(6 * second);
    expect(host.timers).toHaveLength(0);
  });

  it('the pacer runs events at their wall time, scaled by the speed', async () => {
    const { sim, host, pacer } = setup({ speed: 10 });
    const ran: number[] = [];
    sim.after(10 * second, () => ran.push(sim.now));
    pacer.start();
    await host.pass(second / 2);
    expect(ran).toEqual([]);
    await host.pass(second);
    expect(ran).toEqual([1_010 * second]);
  });

  it('the pacer runs a request at the current virtual time, after the events that are due', async () => {
    const { sim, host, pacer } = setup();
    const order: string[] = [];
    sim.after(second, () => order.push('event'));
    pacer.start();
    host.time += 3 * second;
    const at = await pacer.enter(() => {
      order.push('request');
      return sim.now;
    });
    expect(order).toEqual(['event', 'request']);
    // The clock lags by more than the pacer makes up, so it stops at the event's time and drops the rest of the lag.
    expect(at).toBe(1_001 * second);
    host.time += second;
    expect(await pacer.enter(() => sim.now)).toBe(1_002 * second);
  });

  it('on a slow host, the pacer runs a request after the events of one virtual time, without fully catching up', async () => {
    const { sim, host, pacer } = setup();
    const order: number[] = [];
    // Schedules two events per millisecond, each of which takes five milliseconds.
    for (let count = 0; count < 200; count++) {
      sim.after(Math.floor(count / 2) * 1_000, () => {
        order.push(count);
        host.time += 5_000;
      });
    }
    pacer.start();
    host.time += second;
    const entered = pacer.enter(() => [order.length, sim.now] as const);
    await host.pass(second);
    const [done, at] = await entered;
    expect(done).toBeGreaterThan(4);
    expect(done).toBeLessThan(20);
    expect(done % 2, 'all of the moment is done').toBe(0);
    expect(at).toBe(1_000 * second + (done / 2 - 1) * 1_000);
    await host.pass(3 * second);
    expect(order).toHaveLength(200);
  });

  /** Schedules many events at one moment, each taking a millisecond of wall time. */
  function longMoment(options: { paused?: boolean } = {}) {
    const made = setup(options);
    const { sim, host, pacer } = made;
    for (let count = 0; count < 1_000; count++) {
      sim.after(0, () => {
        host.time += 1_000;
      });
    }
    pacer.start();
    return made;
  }

  it('during a long batch of simultaneous events, the pacer runs reads at once and writes at the end', async () => {
    const { sim, host, pacer } = longMoment();
    const ask = () => pacer.ask(() => sim.executed);
    const first = [ask(), ask(), ask()];
    await host.pass(0.5 * second);
    // A read first waits for 40 events, which in a small cluster covers all effects of one event.
    expect(await first[0]).toBeGreaterThanOrEqual(40);
    expect(await first[2]).toBeLessThan(60);
    const before = sim.executed;
    const [later, entered] = [ask(), pacer.enter(() => sim.executed)];
    await host.pass(2 * second);
    expect((await later) - before).toBeLessThan(20);
    expect(await entered).toBe(1_000);
  });

  it('a paused pacer runs a read only after a whole batch of simultaneous events', async () => {
    const { sim, host, pacer } = longMoment({ paused: true });
    const asked = pacer.ask(() => sim.executed);
    await host.pass(2 * second);
    expect(await asked).toBe(1_000);
  });

  it.each([true, false])(
    'the pacer catches up to its previous clock time, and answers reads meanwhile (paused: %s)',
    async (paused) => {
      const { sim, host, pacer } = longMoment({ paused });
      const before = sim.now + 60 * second;
      pacer.returnTo(before);
      const asked = pacer.ask(() => sim.executed);
      const entered = pacer.enter(() => [sim.executed, sim.now]);
      await host.pass(2 * second);
      expect(await asked).toBeLessThan(60);
      expect(await entered).toEqual([1_000, before]);
      host.time += second;
      expect((await pacer.enter(() => sim.now)) > before).toBe(!paused);
    },
  );

  it('the pacer keeps running due events under a constant stream of reads', async () => {
    const { sim, host, pacer } = longMoment();
    let questions = 0;
    const ask = (): Promise<void> =>
      pacer.ask(() => {
        questions++;
        host.time += 5_000;
      });
    const asker = async () => {
      while (sim.executed < 1_000 && questions < 5_000) await ask();
    };
    const askers = Promise.all([1, 2, 3, 4, 5].map(asker));
    await host.pass(100 * second);
    await askers;
    expect(sim.executed).toBe(1_000);
    expect(questions).toBeGreaterThan(20);
    expect(questions).toBeLessThan(2_000);
  });

  it("the pacer's clock stands still while paused, and resumes from the same time", async () => {
    const { sim, host, pacer } = setup({ paused: true });
    sim.after(second, () => {});
    pacer.start();
    await host.pass(60 * second);
    expect(sim.now).toBe(1_000 * second);
    expect(host.timers).toHaveLength(0);
    pacer.set({ paused: false });
    await host.pass(2 * second);
    expect(sim.now).toBe(1_001 * second);
  });

  it('the pacer drains promises after each event while a request is in flight', async () => {
    const { sim, host, pacer } = setup({ paused: true });
    const seen: number[] = [];
    pacer.start();
    void pacer.enter(() => {
      pacer.inFlight = 1;
      void new Promise<void>((resolve) => sim.after(second, resolve)).then(() => {
        seen.push(sim.now);
        pacer.inFlight = 0;
      });
      sim.after(second + 1, () => {});
    });
    await pacer.advanceTo(1_010 * second);
    expect(seen).toEqual([1_001 * second]);
    expect(host.time).toBe(0);
  });

  it("the pacer yields to the host's event loop when a slice of events takes long", async () => {
    const { sim, host, pacer } = setup();
    for (let count = 0; count < 100; count++) {
      sim.after(count, () => {
        host.time += 1_000;
      });
    }
    pacer.start();
    const done = pacer.advanceTo(sim.now + second);
    await host.drain();
    expect(sim.executed).toBeGreaterThan(0);
    expect(sim.executed).toBeLessThan(100);
    await host.pass(second);
    await done;
    expect(sim.executed).toBe(100);
  });
});
