// Tries each fix that moves or replaces tasks on a copy of the swarm, before a report prints its command.
import type { Config, Secret, Service } from '../../api';
import type { Observation, SwarmProblem } from '../../diagnosis';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { minute } from '../../observation/ends';
import { joinSentences } from '../../observation/fixes';
import { isJob } from '../../observation/observation';
import type { Fix, TaskStep } from '../../problems/fix';
import { runsNowhere } from '../../rules/placement/runs-nowhere';
import type { ClusterView } from '../../stack/checks';
import { editedSpec } from '../../stack/fixes/spec-steps';
import { settle } from '../copy/settled';
import { statesOf } from '../copy/sick-services';
import type { TrialCluster } from '../copy/trial-cluster';
import type { CopySettings } from '../copy/with-copy';
import { withCopy } from '../copy/with-copy';
import { withRivals } from './repair-scope';

export interface RepairOptions extends Pick<CopySettings, 'host' | 'signal'> {
  readonly cluster: ClusterView & Partial<Pick<Observation, 'now'>>;
}

/** The most fixes that one report tries. Each needs a copy of its own. */
const maxRepairs = 20;
/** The time for a repaired service to run, in virtual milliseconds, besides the delays of its update. */
const repairTimeout = 5 * minute;

type Verdict = 'helps' | 'untried' | { readonly reason: Message; readonly evidence: readonly Message[] };

/** Withdraws each command after which the service doesn't run in a copy, and says what is in the way instead. */
export async function withTriedRepairs<Found extends SwarmProblem>({
  problems,
  ...options
}: RepairOptions & { readonly problems: readonly Found[] }): Promise<Found[]> {
  const result: Found[] = [];
  let count = 0;

  for (const problem of problems) {
    const { repair } = problem;
    if (!repair) {
      result.push(problem);
      continue;
    }

    const verdict = count++ < maxRepairs ? await tryRepair(repair, options).catch(() => 'untried' as const) : 'untried';
    options.signal?.throwIfAborted();
    result.push(withVerdict(problem, repair, verdict));
  }

  return result;
}

function withVerdict<Found extends SwarmProblem>(
  problem: Found,
  { title, steps }: Fix<TaskStep>,
  verdict: Verdict,
): Found {
  if (verdict === 'helps') return problem;

  const withdrawn = { ...problem, command: undefined, repair: undefined };
  if (verdict === 'untried') {
    const caution = say("Swarmscope couldn't try this on a copy of the swarm, so it suggests no command.");
    return { ...withdrawn, fix: joinSentences(title, caution) };
  }

  const obstacle = say(
    "Something is in the way: on a copy of the swarm, {0} didn't run after the usual fix ({1}). Solve that first.",
    steps[0]?.service ?? '',
    [verdict.reason],
  );
  const evidence = verdict.evidence.map((fact) => say('On the copy, after the fix: {0}', [fact]));
  return { ...withdrawn, evidence: [...problem.evidence, ...evidence], fix: joinSentences(obstacle, title) };
}

async function tryRepair({ steps }: Fix<TaskStep>, { cluster, host, signal }: RepairOptions): Promise<Verdict> {
  const service = cluster.services?.find(({ Spec }) => Spec.Name === steps[0]?.service);
  if (!service || !cluster.nodes || !cluster.tasks) return 'untried';

  // Only a rejected task shows that a node lacks a folder, and the copy keeps that as a precedent.
  const source = { host, cluster, specs: specsOf(service), focus: () => withRivalsOnly(cluster, service) };
  return withCopy(source, async ({ trial }) => {
    for (const step of steps) await makeStep(trial, step);
    return verdictOn(trial, service, signal);
  });
}

const specsOf = ({ Spec, PreviousSpec }: Service) => (PreviousSpec ? [Spec, PreviousSpec] : [Spec]);

/** Reduces a swarm to one service and those that compete with it for room. Secrets and configs need only their names. */
function withRivalsOnly(cluster: RepairOptions['cluster'], service: Service): ClusterView {
  const services = withRivals(cluster.services ?? [], service.Spec.Name);
  const ids = new Set(services.map(({ ID }) => ID));

  const containers = services.flatMap(specsOf).flatMap(({ TaskTemplate }) => TaskTemplate.ContainerSpec ?? []);
  const secrets = new Set(containers.flatMap(({ Secrets = [] }) => Secrets.map(({ SecretName }) => SecretName)));
  const configs = new Set(containers.flatMap(({ Configs = [] }) => Configs.map(({ ConfigName }) => ConfigName)));

  return {
    nodes: cluster.nodes,
    networks: cluster.networks,
    services,
    tasks: cluster.tasks?.filter(({ ServiceID }) => ids.has(ServiceID ?? '')),
    secrets: [...secrets].map((Name) => ({ Spec: { Name } }) as Secret),
    configs: [...configs].map((Name) => ({ Spec: { Name } }) as Config),
    time: cluster.now ? new Date(cluster.now).toISOString() : cluster.time,
  };
}

async function makeStep(trial: TrialCluster, step: TaskStep): Promise<void> {
  const { service } = step;
  const edit = step.kind === 'update' ? step.edit : {};
  const before = await trial.client.services.inspect(service);
  const images = specsOf(before).map(({ TaskTemplate }) => TaskTemplate.ContainerSpec?.Image);
  for (const image of [edit.image, ...images]) if (image) trial.provideImage(image);

  // The copy can't judge the user's program. And a restart is advised for the time after the cause has been removed.
  trial.changePrecedents(service, (known) => [
    ...known.filter(({ Kind }) => Kind === 'rejected' && !edit.isForced),
    { Kind: 'runs', When: {} },
  ]);

  if (step.kind === 'node') await trial.changeNode(step.nodeID, step.change);
  else await trial.changeService(service, step.kind === 'rollback' ? step.kind : (spec) => editedSpec(spec, edit));
}

async function verdictOn(trial: TrialCluster, service: Service, signal: AbortSignal | undefined): Promise<Verdict> {
  const { Name, Mode, UpdateConfig, RollbackConfig, TaskTemplate } = service.Spec;
  const isOwn = (name: string) => name === Name;
  const delays = [UpdateConfig, RollbackConfig, TaskTemplate.RestartPolicy].map((config) => (config?.Delay ?? 0) / 1e6);
  const steps = Mode?.Replicated?.Replicas ?? trial.engines.length;

  // The old tasks still count as settled in the moment of the request.
  await trial.pass(1_000);
  if (isJob(service)) await trial.pass(minute);
  else await settle(trial, repairTimeout + steps * Math.max(...delays), signal, isOwn);

  const [{ state } = {}] = await statesOf(trial, isOwn);
  if (!state) return 'untried';

  const obstacle = state.problems.find(({ level, code }) => level === 'failure' || code === runsNowhere.code);
  if (obstacle) return { reason: obstacle.reason, evidence: obstacle.evidence.slice(0, 1) };
  return state.running + state.completed > 0 || state.wanted === 0 ? 'helps' : 'untried';
}
