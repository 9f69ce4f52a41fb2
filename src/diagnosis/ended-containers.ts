// Asks a task's node why its container has ended, or doesn't get healthy.

import type { ContainerInspect, Task } from '../api';
import { credentialContextOf, shownOutput } from '../formats/credentials';
import { taskCredentialContext } from '../observation/known';
import type { NodeReader } from '../observation/node-reader';
import type { ContainerEnd, Observation } from '../observation/observation';
import { tasksByService } from '../observation/observation';
import { unlessGone } from '../observation/requests';
import { errorLine, isKilled } from '../rules/tasks/failures';
import { sameSpec } from '../simulation/swarm/orchestrator/spec-equality';

/** A task that has crashed didn't end by its health check. */
const mayHaveFailedCheck = ({ Status }: Task): boolean =>
  Status.State !== 'failed' || Boolean(Status.Err?.includes('unhealthy'));

export async function readContainerEnds(
  reader: NodeReader,
  tasks: readonly Task[],
  swarm: Observation,
): Promise<Pick<Observation, 'failedChecks' | 'containerEnds'>> {
  const failedChecks = new Map<string, string>();
  const containerEnds = new Map<string, ContainerEnd>();

  async function readEnd(task: Task): Promise<void> {
    const own = await inspect(reader, task, true);
    if (own) containerEnds.set(task.ID, endOf(own));
    if (!mayHaveFailedCheck(task)) return;

    const container = own ?? (await inspect(reader, findLikeOnManager(task, swarm), false));
    const output = container && failedCheckOf(container, task, swarm);
    if (output !== undefined) failedChecks.set(task.ID, output);
  }

  await Promise.all(tasks.filter((task) => mayHaveFailedCheck(task) || isKilled(task)).map(readEnd));
  return { failedChecks, containerEnds };
}

/** Returns undefined also if the node has removed the container. */
async function inspect(reader: NodeReader, task: Task | undefined, isOwn: boolean) {
  const id = task?.Status.ContainerStatus?.ContainerID;
  if (!id) return undefined;

  const topic = isKilled(task) ? 'kill' : 'health';
  return reader.ask(task.NodeID, isOwn ? { topic, serviceIDs: [task.ServiceID ?? ''] } : undefined, (engine) =>
    unlessGone(engine.containers.inspect(id)),
  );
}

const findLikeOnManager = (task: Task, swarm: Observation): Task | undefined =>
  tasksByService(swarm)
    .get(task.ServiceID)
    ?.find(
      ({ ID, NodeID, Status, Spec }) =>
        ID !== task.ID &&
        NodeID === swarm.self?.NodeID &&
        Status.State === task.Status.State &&
        sameSpec(Spec, task.Spec),
    );

const endOf = ({ State }: ContainerInspect): ContainerEnd => ({
  isOutOfMemory: State.OOMKilled,
  hasFailedCheck: State.Health?.Log?.some(({ ExitCode }) => ExitCode !== 0) ?? false,
});

/** Returns the output of a container's last health check, if that has failed. */
function failedCheckOf({ State, Config }: ContainerInspect, task: Task, swarm: Observation): string | undefined {
  const check = State.Health?.Log?.at(-1);
  if (!check?.ExitCode) return undefined;

  // The container also has its image's variables.
  const known = credentialContextOf({ Env: Config?.Env }, taskCredentialContext(task, swarm));
  const lines = check.Output.split('\n').map((line) => shownOutput(line, known));
  return errorLine(lines) ?? '';
}
