import { describe, expect, it } from 'vitest';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import { loadStack } from '../../../stack/compose/load';
import type { ChaosOptions } from './chaos';
import { tryChaos } from './stack-chaos';

const text = (replicas: number) => `
services:
  web: {image: nginx, ports: ["80:80"], deploy: {replicas: ${replicas}}, networks: [front]}
  api: {image: nginx, environment: {WEB_URL: 'http://web:80'}, deploy: {replicas: 2}, networks: [front]}
networks: {front: {}}
`;
const read = () => Promise.reject(Object.assign(new Error('none'), { code: 'ENOENT' }));
const run = (options: Partial<ChaosOptions> = {}, replicas = 3) => {
  const loaded = loadStack({ files: [{ name: 'shop.yml', text: text(replicas) }], folder: '/shop', env: {} });
  return tryChaos(
    { stack: { stack: 'shop', loaded, read }, host: nodeTimers },
    { seed: 1, lasts: 6 * 60_000, ...options },
  );
};

describe('chaos runs, which inject random faults', () => {
  it('a chaos run reports the same for the same seed, and injects other faults for another seed', async () => {
    const [one, again, other] = [await run(), await run(), await run({ seed: 2 })];
    expect(again).toEqual(one);
    expect(other.faults).not.toEqual(one.faults);
    expect(one.faults.length).toBeGreaterThan(3);
    expect(one.services.map(({ service }) => service)).toEqual(['shop_api', 'shop_web']);
    expect(one.probes.map(({ kind, from, what }) => `${kind} ${from} ${what}`)).toEqual([
      'request undefined *:80',
      'name shop_api web',
      'request shop_api web:80',
    ]);
  });

  it.each([120_000, 7_000, 1_000.0004, 0])(
    'a chaos run lasts the requested %d ms, whatever the clock showed at its start',
    async (lasts) => {
      const loaded = loadStack({
        files: [{ name: 'a.yml', text: 'services: {a: {image: nginx}}' }],
        folder: '/a',
        env: {},
      });
      const report = await tryChaos({ stack: { stack: 'a', loaded, read }, host: nodeTimers }, { seed: 1, lasts });
      expect(report.lasted).toBeCloseTo(lasts);
    },
  );

  it("a chaos run reports a service that crashes by itself as already failing, and doesn't blame the faults", async () => {
    const [web, api] = [
      'web: {image: nginx}',
      'api: {image: busybox, command: [sh, -c, "sleep 2; exit 3"], deploy: {mode: global}}',
    ];
    const loaded = loadStack({
      files: [{ name: 'a.yml', text: `services:\n  ${web}\n  ${api}` }],
      folder: '/a',
      env: {},
    });
    const hour = 3_600_000;
    const report = await tryChaos(
      { stack: { stack: 'a', loaded, read }, host: nodeTimers },
      { seed: 1, lasts: 60_000, allow: { below: hour, down: hour, failed: 1 } },
    );
    expect(report.violations).toMatchObject([
      { kind: 'ill', service: 'a_api', why: expect.stringContaining('exits with 3') },
    ]);
    expect(report.services.map(({ service }) => service)).toEqual(['a_web']);
  });

  it('a chaos run counts a service as down while its only node is powered off', async () => {
    const on = (node: number) =>
      `on${node}: {image: nginx, deploy: {placement: {constraints: [node.hostname==swarm-${node}]}}}`;
    const loaded = loadStack({
      files: [{ name: 'a.yml', text: `services: {${on(2)}, ${on(3)}}` }],
      folder: '/a',
      env: {},
    });
    const { faults, services } = await tryChaos(
      { stack: { stack: 'a', loaded, read }, host: nodeTimers },
      { seed: 1, lasts: 120_000 },
    );
    const { at, until, fault } = faults.find(({ fault }) => fault.kind === 'node down')!;
    const { down } = services.find(({ service }) => 'node' in fault && service.endsWith(fault.node!.at(-1)!))!;
    expect(down).toBeGreaterThanOrEqual(until - at - 1);
  });

  it('a chaos run reports the downtime of a single replica as a violation, unless the limits allow it', async () => {
    const strict = await run({ seed: 3 }, 1);
    expect(strict.violations).toContainEqual(expect.objectContaining({ kind: 'down', service: 'shop_web' }));
    const hour = 3_600_000;
    const lenient = await run({ seed: 3, allow: { below: hour, down: hour, failed: 1 } }, 1);
    expect(lenient.violations).toEqual([]);
    expect(lenient.services).toEqual(strict.services);
  });
});
