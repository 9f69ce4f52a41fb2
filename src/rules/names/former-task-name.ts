import type { Task } from '../../api';
import { say } from '../../formats/message';
import { byID, isRunning } from '../../observation/observation';
import type { Cause } from '../cause';
import type { LocatedSymptom, Verdict } from '../connection-symptom';
import type { ExaminedSwarm } from '../in-swarm';

export const formerTaskName: Cause = {
  code: 'former-task-name',
  connectionResult: 'fails',
  suggestedBy:
    /(?:ENOTFOUND|EAI_AGAIN|UnknownHostException:|lookup|host(?: name)?:?|address|resolve) ["']?(?:[\da-f]{12}|[\w-]+\.\w+\.[a-z\d]{25})\b/,
  test: testFormerTasks,
  page: {
    title: 'The name belonged to an earlier task',
    what: 'A container’s host name is its ID, unless the service sets another. A server such as Kafka tells its clients that name, and they keep calling it after the task is gone.',
    fix: 'Let the server announce its service’s name, or give it a fixed `hostname`. Then restart the clients that still have the old name.',
    example: 'hostname: "events-{{.Task.Slot}}"',
    manual: 'network-troubles.md#subnets-names-and-logins',
  },
};

const shortIdLength = 12;

/** A task has its container's short ID as a name, and also `SERVICE.SLOT.TASK`. */
const hasName = ({ ID, Status }: Task, name: string): boolean =>
  Status.ContainerStatus?.ContainerID?.slice(0, shortIdLength) === name || name.split('.')[2] === ID;

/** Returns the name of the service whose ended task had a symptom's host name. */
export function findFormerOwner({ host, isGuess }: LocatedSymptom, swarm: ExaminedSwarm): string | undefined {
  const task = host && !isGuess ? swarm.tasks?.find((one) => hasName(one, host) && !isRunning(one)) : undefined;
  return task && byID(swarm.services, task.ServiceID)?.Spec.Name;
}

function testFormerTasks(symptom: LocatedSymptom, swarm: ExaminedSwarm): Verdict {
  const { host = '', client } = symptom;
  const server = findFormerOwner(symptom, swarm);
  if (!server) return 'ruled-out';

  return {
    confirmed: say('The name {0} belonged to an earlier task of {1}, and ended with it.', host, server),
    fix: say(
      'Let {0} announce its service’s name, or give it a fixed hostname. Then restart {1}.',
      server,
      client.Spec.Name,
    ),
  };
}
