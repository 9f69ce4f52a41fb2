import type { Node, Service, Task } from '../../api';
import { isTerminal } from '../../api';
import type { Observation } from '../../diagnosis';
import { isDone, stateOf } from '../../diagnosis/state';
import { hiddenValue } from '../../formats/credentials';
import type { QuotedOutput } from '../../formats/credentials/private-texts';
import { formatSize } from '../../formats/size';
import { isGlobal, isJob, nodeNameOf, runsNow } from '../../observation/observation';
import type { Slot } from '../../observation/slots';
import { slotsOf } from '../../observation/slots';
import { standIn } from '../../simulation/daemon/agent/stand-in';
import { nodeMatches, parseConstraints } from '../../simulation/swarm/constraint';
import { gapBehind } from '../../simulation/unix/gap';
import type { ServiceNameFilter } from './settled';
import { observe } from './sick-services';
import type { TrialCluster } from './trial-cluster';
import { findUnseenFile } from './unseen-files';

/** A task that finds no node, or whose container does not stay up. */
export interface WaitingTask {
  readonly service: string;
  readonly slot: number | string;
  readonly state: string;
  readonly message: string;
  readonly remedies: readonly string[];
}

type NamedSlot = readonly [name: number | string, slot: Slot];

type Explained = Awaited<ReturnType<TrialCluster['client']['lab']['explain']>> | undefined;

/** Returns the selected services' slots that have no running task, each with the reason. */
export async function waitingTasks(
  trial: TrialCluster,
  counts: ServiceNameFilter = () => true,
): Promise<WaitingTask[]> {
  const { client } = trial;
  const swarm = await observe(trial);
  const { nodes = [] } = swarm;
  // Skip the services whose tasks all run. That applies to most services.
  const troubled = new Set(
    trial.all('task').flatMap((task) => (task.Status.State === 'running' ? [] : task.ServiceID)),
  );
  const restless = (swarm.services ?? []).filter(({ ID, Spec }) => troubled.has(ID) && counts(Spec.Name));
  const pending: WaitingTask[] = [];
  // Pending tasks of a service with the same error share one cached explanation.
  const known = new Map<string, Explained>();
  const explain = async ({ ID, ServiceID, Status: { State, Err } }: Task): Promise<Explained> => {
    const key = `${ServiceID} ${Err}`;
    const found =
      (State === 'pending' && Err && known.get(key)) || (await trial.client.lab.explain(ID).catch(() => undefined));
    if (State === 'pending' && Err) known.set(key, found);
    return found;
  };
  for (const service of restless.sort((a, b) => (a.Spec.Name < b.Spec.Name ? -1 : 1))) {
    const own = await client.tasks.list({ service: [service.ID] });
    if (isJob(service) && stateOf(service, own, swarm).kind === 'well') continue;
    for (const [slot, found] of namedSlots(service, own, swarm)) {
      const { current: newest, tasks, failures } = found;
      if (failures.length === 0 && tasks.some((task) => runsNow(task, swarm))) continue;
      // A task that was shut down on purpose, as on a drained node, isn't waiting.
      if (newest.Status.State === 'shutdown') continue;
      // A task that seems complete may have been stopped by its health check, which the copy can verify.
      const ended = isDone(found) && tasks.find(({ Status }) => isTerminal(Status.State));
      if (ended && (await containerExitOf(trial, ended, nodes))?.reason !== 'unhealthy') continue;
      const explained = await explain(newest);
      const isPending = explained?.outcome === 'pending';
      // Report the failed task, because its replacement has no error yet.
      const failed = isPending ? undefined : tasks.find(({ Status }) => Status.Err || isTerminal(Status.State));
      const { Status } = failed ?? newest;
      const end = failed && (await containerExitOf(trial, failed, nodes));
      const contradiction = isPending ? contradictionOf(service) : undefined;
      const message = contradiction
        ? `no node can meet ${contradiction}`
        : isPending
          ? unmetConstraints(service, nodes) + (Status.Err ?? explained.message)
          : (end?.message ?? stripRuntimePrefix(Status.Err ?? explained?.message ?? Status.Message ?? ''));
      const remedies = isPending && !contradiction ? explained.remedies : [];
      const state = end?.reason === 'unhealthy' ? 'unhealthy' : Status.State;
      pending.push({ service: service.Spec.Name, slot, state, message, remedies });
    }
  }
  return pending;
}

function namedSlots(service: Service, all: readonly Task[], swarm: Observation): NamedSlot[] {
  return slotsOf(service, all, swarm)
    .map((slot): NamedSlot => [isGlobal(service) ? nodeNameOf(swarm, slot.current) : (slot.current.Slot ?? 0), slot])
    .sort(([a], [b]) => Number(a) - Number(b));
}

/** Names two constraints of a service that contradict each other, if there are any. */
function contradictionOf({ Spec }: Service): string | undefined {
  const texts = Spec.TaskTemplate.Placement?.Constraints ?? [];
  const all = parseConstraints(texts).map(({ key, operator, value }, index) => ({
    text: texts[index]!,
    key: key.toLowerCase(),
    operator,
    value: value.toLowerCase(),
  }));
  for (const constraint of all) {
    if (constraint.operator !== '==' || constraint.key === 'node.ip') continue;
    const other = all.find(
      ({ key, operator, value }) => key === constraint.key && (operator === '==') === (value !== constraint.value),
    );
    if (other) return `both ${constraint.text} and ${other.text}`;
  }
  return undefined;
}

/** Returns a message prefix that names the constraints that no node meets. */
function unmetConstraints({ Spec }: Service, nodes: readonly Node[]): string {
  const constraints = Spec.TaskTemplate.Placement?.Constraints ?? [];
  const isMet = (texts: readonly string[]) =>
    nodes.some((node) => nodeMatches(parseConstraints(texts), { ...node, Role: node.Spec.Role }));
  if (constraints.length === 0 || isMet(constraints)) return '';
  const alone = constraints.filter((text) => !isMet([text]));
  const unmet = alone.length > 0 ? alone : constraints;
  return `no node meets ${unmet.join(' and ')}: `;
}

export const stripRuntimePrefix = (text: string): string =>
  text.replace(
    /(?:(?:OCI runtime|failed to create task).*)?unable to start container process: (?:error during container init: )?/,
    '',
  );

/** The way in which a task ended. */
export interface TaskEnd {
  /**
   * The reason. `unhealthy`: the engine stopped the container, whose own exit code may be 0. `engine-error` covers all
   * other errors.
   */
  readonly reason: 'exit' | 'unhealthy' | 'out-of-memory' | 'engine-error';
  /** The exit code of the program or of its health check. */
  readonly exitCode?: number;
  /** A line that the program, its health check or the engine wrote. */
  readonly output: string;
  /** A sentence for the user. */
  readonly message: string;
  /** The files that the container's script has run, read or looked for. */
  readonly usedFiles?: readonly string[];
  /** The last file that the script wasn't allowed to change. Not every program names it in its error. */
  readonly deniedFile?: string | undefined;
  /** A file of the image on which the end may rest, and whose contents or owner we haven't seen. */
  readonly unseenFile?: string | undefined;
  /** A program that the container's script didn't find, before its health check failed. */
  readonly missedProgram?: string | undefined;
  /** The program or option that an imitation lacked, so that the real task may not end this way. */
  readonly gap?: string | undefined;
}

export async function containerExitOf(trial: TrialCluster, task: Task, nodes: readonly Node[]) {
  const end = await readContainerExit(trial, task, nodes);
  if (end?.output) trial.taskEnds.push(end);
  return end;
}

/** Returns what containers have printed, in the sentences that quote it. `shown` is what a result does to those. */
export const quotedOutputs = ({ taskEnds }: TrialCluster, shown = (text: string) => text): QuotedOutput[] =>
  taskEnds.map(({ output, message }) => ({
    output,
    sentence: shown(message),
    without: message.replace(`: ${output}`, `: ${hiddenValue}`),
  }));

async function readContainerExit(
  trial: TrialCluster,
  { Status, NodeID }: Task,
  nodes: readonly Node[],
): Promise<TaskEnd | undefined> {
  const id = Status.ContainerStatus?.ContainerID;
  const hostname = nodes.find(({ ID }) => ID === NodeID)?.Description.Hostname;
  if (!id || !hostname) return undefined;
  const { containers, images } = trial.clientOf(hostname);
  const found = await containers.inspect(id).catch(() => undefined);
  if (!found) return undefined;
  const { ExitCode, Health, OOMKilled } = found.State;
  const container = trial.engines.find(({ name }) => name === hostname)?.daemon.containers.find(id);
  const checked = Health?.Status === 'unhealthy' ? Health.Log?.at(-1) : undefined;
  // Docker calls every stopped container unhealthy, also one whose last check has passed.
  if (checked && checked.ExitCode !== 0) {
    const output = stripRuntimePrefix(checked.Output).trim().split('\n').at(-1)!;
    const message = `its health check ends with ${checked.ExitCode}: ${output || 'no output'}`;
    return {
      reason: 'unhealthy',
      exitCode: checked.ExitCode,
      output,
      message,
      gap: gapBehind(container?.checkGap, output),
      missedProgram: container?.missedProgram,
    };
  }
  const isComplete = Status.State === 'complete';
  if (!isComplete && !Status.Err?.startsWith('task: non-zero exit')) return undefined;
  const exit = { reason: 'exit', exitCode: ExitCode, output: '' } as const;
  if (found.Path === standIn) return { ...exit, message: `exits with ${ExitCode}, as its tasks do in the swarm` };
  if (OOMKilled) {
    const message = `killed: it needs more memory than its limit of ${formatSize(found.HostConfig?.Memory ?? 0)}`;
    return { ...exit, reason: 'out-of-memory', message };
  }
  const output = (await lastLine(containers.logs(id, { stdout: true, stderr: true, tail: '20' }))) ?? '';
  const message = `exits with ${ExitCode}${output ? `: ${output}` : ' and writes nothing'}`;
  const files = container && {
    usedFiles: [...(container.usedFiles ?? [])],
    deniedFile: container.deniedFile,
    unseenFile: findUnseenFile(container, output),
    gap: gapBehind(container.scriptGap, output),
  };
  if (!isComplete) return { ...exit, ...files, output, message };
  const image = found.Config.Cmd?.length ? undefined : (await images.inspect(found.Config.Image ?? '')).Config;
  const isSameScript = image?.Entrypoint?.length === 1 && found.Config.Entrypoint?.join(' ') === image.Entrypoint[0];
  const usual = isSameScript ? image.Cmd : undefined;
  const advice = usual?.length
    ? `With "entrypoint", a service loses the command of its image: ${usual.join(' ')}`
    : 'Its command finishes; set restart_policy condition: on-failure to run it only once';
  return { ...exit, ...files, output, message: `${message}. ${advice}` };
}

/** Returns the first log line that looks like an error, or else the last non-empty line. */
async function lastLine(log: AsyncIterable<Uint8Array>): Promise<string | undefined> {
  let text = '';
  for await (const part of log) text += new TextDecoder().decode(part);
  const lines = text
    // Without a terminal, eight bytes before each write name its stream and length.
    // biome-ignore lint/suspicious/noControlCharactersInRegex: the stream header consists of control characters
    .replace(/[\x00-\x02]\0{3}[\s\S]{4}/g, '')
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
  return lines.find((line) => /error|fatal|required|must/i.test(line)) ?? lines.at(-1);
}
