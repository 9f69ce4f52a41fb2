import { expect, it } from 'vitest';
import type { TaskExplanation } from '../api';
import { explainTask } from './explain';
import { readObservation } from './read';
import { testSwarm } from './testing/swarm';

it("explainTask derives the same explanation from the API's lists as the scheduler gives", async () => {
  const { client, create, pass } = await testSwarm();
  const MemoryBytes = (await client.nodes.list())[0]!.Description.Resources!.MemoryBytes! * 0.75;
  for (const name of ['runs', 'waits']) {
    await create(name, {
      on: 'swarm-2',
      task: { Resources: { Reservations: { MemoryBytes } } },
      EndpointSpec: { Ports: [{ TargetPort: 80, PublishedPort: 80, PublishMode: 'host' }] },
    });
    await pass(20);
  }
  const swarm = await readObservation(client);
  const gist = ({ outcome, chosen, remedies, nodes }: TaskExplanation) => [
    outcome,
    chosen,
    remedies,
    nodes.map(({ verdicts }) => verdicts),
  ];
  expect(swarm.tasks!.map(({ Status }) => Status.State).sort()).toEqual(['pending', 'running']);
  for (const { ID } of swarm.tasks!) expect(gist(explainTask(swarm, ID))).toEqual(gist(await client.lab.explain(ID)));
});
