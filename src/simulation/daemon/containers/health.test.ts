import { describe, expect, it } from 'vitest';
import { second } from '../../runtime';
import { actions, exec, run, testNode } from '../testing/node';
import { healthPlan } from './health';
import { statusText } from './views';

const check = (Test: readonly string[], more: object = {}) => ({
  Healthcheck: { Test, Interval: 1e9, Retries: 2, ...more },
});

describe('health checks', () => {
  it('ORCH-119: a container is "starting" until its first health check after one interval, then healthy', () => {
    const { daemon, sim } = testNode();
    const container = run(daemon, 'nginx', [], check(['CMD-SHELL', 'curl -f http://localhost/ || exit 1']));
    sim.runFor(0.9 * second);
    expect(statusText(container, sim.now)).toBe('Up Less than a second (health: starting)');
    sim.runFor(0.3 * second);
    expect(statusText(container, sim.now)).toBe('Up 1 second (healthy)');
    expect(actions(daemon)).toContain('health_status: healthy');
  });

  it('ORCH-119: a container is unhealthy after Retries failed checks in a row, and healthy after one success', () => {
    const { daemon, sim } = testNode();
    const container = run(daemon, 'alpine', ['sleep', '1000'], check(['CMD', 'test', '-f', '/tmp/ok']));
    sim.runFor(1.5 * second);
    expect(container.health?.status).toBe('starting');
    sim.runFor(second);
    expect(container.health?.status).toBe('unhealthy');
    exec(daemon, container, ['touch', '/tmp/ok']);
    sim.runFor(1.5 * second);
    expect(container.health?.status).toBe('healthy');
    exec(daemon, container, ['rm', '/tmp/ok']);
    sim.runFor(2.5 * second);
    expect(container.health?.status).toBe('unhealthy');
  });

  it("ORCH-119: failed health checks in the start period don't count", () => {
    const { daemon, sim } = testNode();
    const container = run(
      daemon,
      'alpine',
      ['sleep', '1000'],
      check(['CMD-SHELL', 'exit 1'], { StartPeriod: 10e9, StartInterval: 1e9 }),
    );
    sim.runFor(9 * second);
    expect(container.health?.status).toBe('starting');
    sim.runFor(4 * second);
    expect(container.health?.status).toBe('unhealthy');
  });

  it("a health check that can't start has exit code -1", () => {
    const { daemon, sim } = testNode();
    const container = run(daemon, 'alpine', ['sleep', '1000'], check(['CMD', 'nosuch']));
    sim.runFor(40 * second);
    expect(container.health?.view().Log?.[0]?.ExitCode).toBe(-1);
  });

  it("ORCH-119: a health check that began in the start period doesn't count, however late it fails", () => {
    const { daemon, sim } = testNode();
    const slow = check(['CMD-SHELL', 'sleep 3; exit 1'], { StartPeriod: 2e9, StartInterval: 1e9, Retries: 1 });
    const container = run(daemon, 'alpine', ['sleep', '1000'], slow);
    sim.runFor(5 * second);
    expect(container.health?.view()).toMatchObject({ Status: 'starting', FailingStreak: 0, Log: [{ ExitCode: 1 }] });
    sim.runFor(5 * second);
    expect(container.health?.status).toBe('unhealthy');
  });

  it('ORCH-119: unset health options come from the image or the defaults; StartInterval needs API 1.44', () => {
    const Test = ['CMD', 'true'];
    const defaults = { interval: 30 * second, timeout: 30 * second, retries: 3, startPeriod: 0 };
    expect(healthPlan({ Test, Interval: 0, Retries: 0 }, undefined, true)).toMatchObject({
      ...defaults,
      startInterval: 5 * second,
    });
    const image = { Test: ['CMD', 'false'], Interval: 7e9, Timeout: 8e9, StartPeriod: 9e9, Retries: 4 };
    expect(healthPlan({ Test, Timeout: 2e9 }, image, false)).toMatchObject({
      argv: ['true'],
      interval: 7 * second,
      timeout: 2 * second,
      retries: 4,
      startPeriod: 9 * second,
      startInterval: 7 * second,
    });
    expect(healthPlan({ Retries: 1 }, image, true)).toMatchObject({ argv: ['false'], retries: 1 });
  });

  it('ORCH-119: a health check that exceeds its timeout fails', () => {
    const { daemon, sim } = testNode();
    const container = run(
      daemon,
      'alpine',
      ['sleep', '1000'],
      check(['CMD', 'sleep', '60'], { Timeout: 2e9, Retries: 1 }),
    );
    sim.runFor(3.5 * second);
    expect(container.health?.view()).toMatchObject({ Status: 'unhealthy', Log: [{ ExitCode: -1 }] });
  });

  it("ORCH-119: no health checks are scheduled while the result can't change, but the log still lists them", () => {
    const { daemon, sim } = testNode();
    const container = run(daemon, 'nginx', [], check(['CMD-SHELL', 'true']));
    sim.runFor(2 * second);
    const before = sim.executed;
    sim.runFor(1_000 * second);
    expect(sim.executed).toBe(before);
    const log = container.health!.view().Log;
    expect(log).toHaveLength(5);
    expect(log.at(-1)!.Start > '2026-01-01T00:16:40').toBe(true);
  });

  it('ORCH-116: NONE disables the health check, and pg_isready passes once PostgreSQL is ready', () => {
    const { daemon, sim } = testNode();
    expect(run(daemon, 'nginx', [], check(['NONE'])).health).toBeUndefined();
    const container = run(daemon, 'postgres', [], {
      ...check(['CMD-SHELL', 'pg_isready -U postgres'], { Retries: 5 }),
      Env: ['POSTGRES_PASSWORD=x'],
    });
    sim.runFor(1.2 * second);
    expect(container.health?.status).toBe('starting');
    sim.runFor(second);
    expect(container.health?.status).toBe('healthy');
  });
});
