// The simulation gets one fault, and the doctor sees only what the Engine API shows.
import { expect, it } from 'vitest';
import { planProbe } from '../../diagnosis/probe/probe';
import { nodeTimers as host } from '../../simulation/engine/listeners/host-timers';
import { probeCopy } from './probe-copy';
import { withProbe } from './report';
import type { Fault } from './testing/faulty-swarms';
import { buildFaultySwarm, examineFaults, faults, listNamedCauses } from './testing/faulty-swarms';

const codes = Object.keys(faults) as Fault[];
const seeds = [0, 1, 2, 3, 4, 5, 6, 7];

it('never rules out the true cause, confirms no other, and names it first in 8 of 10 swarms', async () => {
  let first = 0;
  for (const fault of codes)
    for (const seed of seeds) {
      const { report } = await examineFaults(await buildFaultySwarm(fault, seed));
      const { confirmed, possible } = listNamedCauses(report);

      expect
        .soft(
          confirmed.filter((code) => code !== fault),
          `${fault}, seed ${seed}`,
        )
        .toEqual([]);
      expect.soft([...confirmed, ...possible], `${fault}, seed ${seed}`).toContain(fault);
      first += Number([...confirmed, ...possible][0] === fault);
    }

  console.info(`The true cause comes first in ${first} of ${codes.length * seeds.length} swarms.`);
  expect(first / (codes.length * seeds.length)).toBeGreaterThanOrEqual(0.8);
}, 300_000);

it.each<Fault>([
  'data-port-closed',
  'advertised-address',
  'esp-blocked',
  'checksum-offload',
  'large-packets',
  'no-ipvs',
])('a probe leaves %s as the only cause', async (fault) => {
  for (const seed of [0, 5]) {
    const faulty = await buildFaultySwarm(fault, seed);
    const { report, swarm } = await examineFaults(faulty);
    const plan = planProbe(swarm, { network: 'inner' });
    const probed = await probeCopy({ plan, host, state: await faulty.client.lab.state() });

    expect(listNamedCauses(withProbe(report, probed))).toEqual({ confirmed: [fault], possible: [] });
  }
});

it.each(seeds)('names no cause in the sound swarm of seed %i', async (seed) => {
  const { report } = await examineFaults(await buildFaultySwarm('none', seed));
  expect(listNamedCauses(report)).toEqual({ confirmed: [], possible: [] });
});
