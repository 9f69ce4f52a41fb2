import { expect, it, vi } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { shownOutput } from '../../formats/credentials';
import { taskCredentialContext } from '../../observation/known';
import { readForReport } from './read-for-report';

it.each([
  ['CACHE_PASSWORD=plum-42', 'sent (hidden)'],
  ['CACHE_PASSWORD=pear-17', 'sent plum-42'],
])('with %s in the image, the doctor quotes "%s"', async (variable, quote) => {
  const { client } = await openSimulation({ paused: true });
  const ContainerSpec = { Image: 'alpine:3', Command: ['sh', '-c', 'echo sent plum-$((6*7)); exit 1'] };
  await client.services.create({ Name: 'app', Mode: { Global: {} }, TaskTemplate: { ContainerSpec } });
  await client.lab.step({ milliseconds: 60_000 });
  vi.spyOn(client.images, 'inspect').mockResolvedValue({ Config: { Env: [variable] } } as never);

  const swarm = await readForReport(client);
  expect([...swarm.logs!.values()].flat()).toContain(quote);
  expect(shownOutput('sent plum-42', taskCredentialContext(swarm.tasks![0]!, swarm))).toBe(quote);
});
