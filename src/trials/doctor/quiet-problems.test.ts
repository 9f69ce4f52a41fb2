import { expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { stackLabel } from '../../stack';
import { judgeSwarm } from './judged';
import { readForReport } from './read-for-report';
import type { Examination } from './report';
import { markIgnored, reportOf, withFailure } from './report';
import { waitFor } from './testing/problems';

/** Examines a swarm on which two stacks have the name `app` on one network. */
async function reportWith(Env: string[]): Promise<Examination> {
  const { client } = await openSimulation({ paused: true });

  await client.networks.create({ Name: 'edge', Driver: 'overlay' });
  for (const stack of ['blog', 'shop']) {
    const TaskTemplate = { ContainerSpec: { Image: 'nginx', Env }, Networks: [{ Target: 'edge', Aliases: ['app'] }] };
    await client.services.create({ Name: `${stack}_app`, Labels: { [stackLabel]: stack }, TaskTemplate });
  }
  await client.lab.step({ milliseconds: 60_000 });
  return reportOf(await readForReport(client));
}

const levelOf = ({ problems }: Examination, code: string) => problems.find((problem) => problem.code === code)?.level;

it('an ambiguous name is a note until a service uses it', async () => {
  expect(levelOf(await reportWith(['API=http://shop_app']), 'ambiguous-name')).toBe('note');
  expect(levelOf(await reportWith(['API=http://app']), 'ambiguous-name')).toBe('harm');
});

it('a problem can be ignored by its code, unless it has ended a wait', async () => {
  const report = withFailure(await reportWith([]), 'probe', new Error('no image'));
  const problems = report.problems.map((one) => ({ ...one, endsWait: one.level === 'failure' }));
  const ignored = async (found: Examination, ...codes: string[]) =>
    judgeSwarm(await markIgnored(found, codes)).judgements.flatMap(({ code, outcome }) =>
      outcome === 'silenced' ? code : [],
    );

  expect(await ignored(report, 'ambiguous-name')).toEqual(['ambiguous-name']);
  expect(await ignored(report, 'probe-failed')).toEqual(['probe-failed']);
  expect(await ignored({ ...report, problems, wait: waitFor('failed') }, 'probe-failed', 'ambiguous-name')).toEqual([
    'ambiguous-name',
  ]);
});
