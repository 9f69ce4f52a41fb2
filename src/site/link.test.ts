import { expect, it } from 'vitest';
import { EngineClient } from '../client/engine-client';
import { makeSimulation } from '../client/make-simulation';
import { nodeTimers, wallClock } from '../simulation/engine/listeners/host-timers';
import { fromFile } from '../views/sharing/file';
import { fromLink, toLink } from './link';

it("a share link restores the swarm's file and the viewed time", async () => {
  const link = await toLink('{"swarmscope":2}\n', '2026-01-01T00:00:05Z/3');
  const linked = await fromLink(link!);
  expect(new TextDecoder().decode(linked!.file)).toBe('{"swarmscope":2}\n');
  expect(linked!.moment).toBe('2026-01-01T00:00:05Z/3');
  expect(await fromLink('#lesson=x')).toBeUndefined();
});

it('refuses a share link that is truncated, altered or too large when decompressed', async () => {
  const link = (await toLink('the same again and again. '.repeat(50)))!;
  const large = (await toLink('0'.repeat(5 * 2 ** 20)))!;
  for (const bad of [link.slice(0, -9), `${link}%25`, '#swarm=', '#swarm=AAAA', large])
    await expect(fromLink(bad)).rejects.toThrow('the link is damaged');
});

it('creates no share link for a swarm that is too large', async () => {
  const numbers = Array.from({ length: 20_000 }, (_, index) => (index * 7_919) % 10_007);
  expect(await toLink(numbers.join())).toBeUndefined();
});

it('a share link from release 0.1.0 still opens', async () => {
  const { file } = (await fromLink(made))!;
  const openFormer = () => Promise.reject(new Error('the link has no early format'));
  const { lines } = fromFile(file);
  const simulation = await makeSimulation({ host: nodeTimers, wallClock, openFormer, journal: lines, paused: true });
  const services = await new EngineClient(simulation.transportFor('swarm-1')).services.list({ status: true });
  expect(services.map(({ Spec, ServiceStatus }) => [Spec.Name, ServiceStatus?.DesiredTasks])).toEqual([
    ['web', 3],
    ['cache', 1],
  ]);
  await simulation.close();
});

const made =
  '#swarm=rZI9b9swEIb3_Ix3phPqw6bEtV06NC0aTw0yUNJZoi1RMklbUQX994KOgaBoMgQIwIWHw93zPuQMNyrbubIfCDJmKKhRZ92fLCRcf7IlgaHszU7XkDMcUQUZMZi-IgeZMHTKqJqsu5QH2-90S5CIczBooz2ktydicF5ZDxmJPONiLbJErAXnnMFSrZ23EySUmbAwNNr5PhQiBtcoG3bOKEIHv41uORiUDzt4vFlF8SpOt5zLy_mNZbmZ8e8ikURp_MIcYoXEqwgMHfmmryDx88fDFgyD8g0k7gz5sbcHd1daUj4YKPpqCgz3qgsj1DCA4avVZwqi-jPZVl3QdeVC33UC5CPKOkmOPkkPydh40zRVIbrcTJnA0_-oGY8ynn8A1ZE965LeRx2pAMNWucOWuqENPXLGl954pQ3Zh4HKUPjWqTq0m1qbZ6naQRsKee6vKiAfZ2yVrclf8y9PC8P3C-eMXzS0ulT-5aWut_A_luVVypU1SMnrcag2RiS7yOUp7afyvNfxJpnelLL-bCmlKhv6iBZLlXYy-wQj0TtGdkLz52qn2v2fIeVHl_tCjMe6qN4wkvI0E5t4ufkL';
