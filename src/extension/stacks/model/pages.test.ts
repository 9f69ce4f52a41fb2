import { describe, expect, it } from 'vitest';
import { verbatim } from '../../../observation/swarm-problem';
import type { Sketch } from '../../../trials/report/testing/plans';
import {
  broken,
  connection,
  doubt,
  failing,
  failure,
  planWith,
  withConnections,
} from '../../../trials/report/testing/plans';
import { planPage } from './plan-page';
import { durationText } from './timeline-svg';

const options = { file: 'shop.yml', cluster: 'it', nonce: 'n0', link: (command: string) => `command:${command}?"` };
const sketch = (more: Sketch) => planWith({ services: undefined, settledAt: 0, ...more });
const empty = sketch({});

describe("the deployment plan's page", () => {
  it("the plan page has a verdict: no change, a refusal, or tasks that wouldn't run", () => {
    const verdict = (plan: Sketch) => /class="verdict \w+">([^<]*)</.exec(planPage(sketch(plan), options))?.[1];
    expect(verdict({})).toBe('Nothing would change.');
    expect(verdict({ refusal: 'no' })).toBe('The engine would refuse the deployment.');
    const pending = [
      { service: 'shop_web', slot: 1, state: 'pending', message: 'no suitable node', remedies: ['label it'] },
    ];
    expect(verdict({ ...failing(failure('shop_web')), pending })).toBe('The deployment would fail.');
  });

  it('the plan page lists broken connections below the verdict, with DNS links only if available', () => {
    const question = { from: 'shop_web', name: 'db', port: 5432 };
    const failed = (isNew: boolean) =>
      broken('shop_web', String(isNew), { question, cause: verbatim(`<${isNew}>`), before: isNew ? 'works' : 'fails' });
    const plan = sketch({
      ...withConnections(failed(true), failed(false), connection('shop_web', 'mail', { question })),
      lookups: [{ ...question, services: [], trace: [] }],
    });
    const page = planPage(plan, { ...options, ask: ({ name }) => `ask:${name}` });
    expect(page).toMatch(
      /verdict bad">The tasks would start, but a connection would fail.*&#60;true.*Already failing: [^<]*&#60;false.*1 connection works.*→ mail/s,
    );
    expect(page.match(/href="ask:db"/g)).toHaveLength(3);
    expect(planPage(plan, options)).not.toContain('Compare with the running swarm');
    expect(planPage(sketch(withConnections(failed(false))), options)).toContain('verdict warn');
  });

  it('an outdated plan page shows its verdict only as the earlier result, and offers Plan Again', () => {
    const page = planPage(empty, { ...options, changes: ['The swarm has changed.'] });
    expect(page).toMatch(
      /verdict warn"[^>]*>This plan is outdated. The swarm has changed.*The earlier result was: Nothing/,
    );
    expect(page).toMatch(/button primary"[^>]*>Plan Again/);
    expect(page).not.toContain('verdict good');
    expect(planPage(empty, options)).not.toContain('This plan is outdated');
  });

  it('the plan page lists the images that are only assumed to work, and says how to describe them', () => {
    const page = planPage({ ...empty, assumedImages: ['acme/shop:1.4'] }, options);
    expect(page).toContain('<code>acme/shop:1.4</code>');
    expect(page).toContain('x-swarmscope');
    expect(planPage(empty, options)).not.toContain('x-swarmscope');
  });

  it("the plan page shows the old and new values of a service's changed fields", () => {
    const path = ['environment', 'MODE'];
    const service = {
      service: 'shop_web',
      change: 'replace',
      fields: [{ path, old: '<b>', new: 'x' }, { path }],
    } as const;
    const objects = [{ kind: 'service', name: 'shop_web', change: 'update', fields: ['TaskTemplate'] }] as const;
    const page = planPage({ ...empty, objects, services: [service] }, options);
    expect(page).toContain('environment.MODE: &#60;b&#62; → x<br>environment.MODE (another order');
  });

  it("the plan page draws each task's running and stopping periods as bars on a time scale", () => {
    const running = (at: number) => ({ at, state: 'running' as const, message: '' });
    const over = { at: 2_000, state: 'shutdown' as const, message: '' };
    const page = planPage(
      {
        ...empty,
        settledAt: 10_000,
        rollouts: [
          {
            service: 'shop_web',
            before: 1,
            lowest: 0,
            updates: [],
            capacity: [
              { at: 0, running: 1 },
              { at: 2_000, running: 0 },
              { at: 5_000, running: 1 },
            ],
            tasks: [
              { id: 'a', slot: 1, image: 'nginx:1', node: 'one', states: [running(0), over], stopAt: 1_000 },
              {
                id: 'b',
                slot: 1,
                image: 'registry.example.com:5000/shop/web:2026-12-24-build-12345@sha256:0',
                node: 'two',
                states: [running(5_000)],
              },
            ],
          },
        ],
      },
      options,
    );
    const bars = [...page.matchAll(/<rect class="(running|stopping)" x="([\d.]+)%" y="30" width="([\d.]+)%"/g)];
    // Slot names take 8 percent of the width; the rest spans 12.5 seconds.
    expect(bars.map(([, kind, x, width]) => [kind, Number(x), Number(width)])).toEqual([
      ['running', 8, 7.36],
      ['stopping', 15.36, 7.36],
      ['running', 44.8, 55.2],
    ]);
    expect(page).toContain('at least 0 during it');
    expect(page).toContain('>web:2026-12-24-build-12… · two</text>');
  });

  it('the plan page escapes HTML in names and messages, and allows no scripts', () => {
    const evil = '"><img src=x onerror=alert(1)>';
    const page = planPage(sketch({ stack: evil, refusal: evil, notChecked: [doubt('job', evil)] }), {
      ...options,
      file: evil,
    });
    expect(page).not.toContain('<img');
    expect(page).toContain("default-src 'none'; style-src 'nonce-n0'");
  });
});

it('formats durations as seconds and minutes, such as "1 min 1 s"', () => {
  expect([0, 3_140, 59_960, 61_000, 120_000].map(durationText)).toEqual(['0 s', '3.1 s', '60 s', '1 min 1 s', '2 min']);
});
