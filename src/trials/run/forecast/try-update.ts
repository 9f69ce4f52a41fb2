// The preview of a rollout: the forecast of one service's update.

import type { Service, ServiceSpec } from '../../../api';
import { withContainer } from '../../../api/spec-edits';
import type { Message } from '../../../formats/message';
import { isUpdating } from '../../../observation/observation';
import type { Rollout } from '../../../observation/rollout';
import { verbatim } from '../../../observation/swarm-problem';
import type { TrialCluster } from '../../copy/trial-cluster';
import { describeBriefOutage, outagesOf } from '../../plan/outages';
import { updateTime } from '../change/stuck';
import type { ForecastOptions } from './forecast-requests';
import { tryForecast } from './forecast-requests';

export interface UpdateTrialOptions extends Omit<ForecastOptions, 'requests'> {
  readonly service: Service;
  readonly spec: ServiceSpec;
  /** True to make the new tasks exit with an error one second after they start. */
  readonly isMeantToFail?: boolean;
}

export interface UpdateTrial {
  /** The engine's error if it rejects the update. */
  readonly refusal?: string | undefined;
  readonly rollout?: Rollout | undefined;
  /** The outage of an update that completes, in the words of a plan. */
  readonly outage?: Message | undefined;
  /** The questions about what the copy lacks or has guessed. */
  readonly doubts: readonly Message[];
}

export async function tryUpdate({
  service,
  spec,
  isMeantToFail,
  ...options
}: UpdateTrialOptions): Promise<UpdateTrial> {
  const path = `/services/${service.ID}/update?version=${service.Version.Index}`;
  const body = isMeantToFail ? withContainer(spec, failingProgram) : spec;
  const requests = [{ method: 'POST', path, body }] as const;
  const afterSending = isMeantToFail ? (trial: TrialCluster) => letFail(trial, service, options.signal) : undefined;
  const { plan, facts, seen } = await tryForecast({ ...options, requests, afterSending, skipsConnections: true });

  const rollout = plan.rollouts.find((one) => one.service === service.Spec.Name);
  const isCompleted = rollout?.updates.at(-1)?.state === 'completed' && !isMeantToFail;
  const [outage] = isCompleted ? outagesOf({ rollouts: [rollout], pending: [] }) : [];
  const guessed = isMeantToFail ? [] : seen.filter(({ kind }) => kind === 'doubt').map(({ message }) => message);
  return {
    refusal: plan.refusal,
    rollout,
    outage: outage?.milliseconds === undefined ? undefined : describeBriefOutage(outage),
    doubts: [...(facts.uncopied ?? []).map(verbatim), ...guessed],
  };
}

const failingProgram = { Command: ['/bin/sh', '-c', 'sleep 1; exit 1'], Args: [] };

/** A forecast would start the new tasks as it does the old ones, and give up on a crash loop before the update ends. */
async function letFail(trial: TrialCluster, { Spec }: Service, signal: AbortSignal | undefined): Promise<void> {
  const Command = Spec.TaskTemplate.ContainerSpec?.Command ?? null;
  trial.changePrecedents(Spec.Name, (known) => known.map((one) => ({ ...one, When: { ...one.When, Command } })));

  const read = () => trial.swarm.store.named('service', Spec.Name)!;
  await trial.pass(1_000);
  await trial.pass(updateTime(read(), trial.engines.length), () => !isUpdating(read()), undefined, signal);
}
