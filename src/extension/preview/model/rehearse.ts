// Runs the preview's trial for *Run All Stacks*, and lists what the trial had to assume.

import type { ProfileName, ServiceSpec } from '../../../api';
import { imagesTextsFor } from '../../../simulation/daemon/images/catalogue-file';
import type { Outcome } from '../../../simulation/swarm/precedent';
import { isFailure } from '../../../simulation/swarm/precedent';
import { imageLabel, stackLabel } from '../../../stack/convert/namespace';
import { readSettings } from '../../../trials/analysis/settings';
import { profileOf } from '../../../trials/analysis/trial';
import { connectionKey } from '../../../trials/connections/connection';
import { culpritOf } from '../../../trials/connections/map/connection-map';
import type { TrialCluster } from '../../../trials/copy/trial-cluster';
import { requestFor, withoutDescribedSwarm } from '../../analysis/model/request';
import type { Preview, PreviewInputs } from './try-preview';
import { tryPreview } from './try-preview';

export interface Rehearsal {
  readonly profile: ProfileName;
  /** The services that no stack has, such as an ordinary Traefik. Their specs name the networks. */
  readonly services: readonly ServiceSpec[];
  /** The services that fail only for an example value or a gap of the simulation, with the outcome that they got. */
  readonly standIns: ReadonlyMap<string, Outcome>;
  /** The facts from the project's images file and its Dockerfiles, as a text for each image that has any. */
  readonly images: ReadonlyMap<string, string>;
  /** The failures, by the stack that has to change. Equal texts stand for equal failures. */
  readonly faults: ReadonlyMap<string, string>;
}

export async function rehearse(inputs: PreviewInputs): Promise<Rehearsal> {
  const stacks = new Set(inputs.sources.map(({ stack }) => stack));
  let assumed: Pick<Rehearsal, 'services' | 'standIns' | 'images'> = {
    services: [],
    standIns: new Map(),
    images: new Map(),
  };
  const afterTrial = async (trial: TrialCluster) => {
    assumed = { services: await addedServices(trial, stacks), standIns: standInsOf(trial), images: imagesOf(trial) };
  };

  const [, request] = requestFor(inputs);
  const profile = profileOf(await readSettings(inputs.sources[0]?.project, request));
  const preview = await tryPreview({ ...withoutDescribedSwarm(inputs), profile, afterTrial });
  return { ...assumed, profile: preview.profile, faults: faultsOf(preview) };
}

async function addedServices(trial: TrialCluster, stacks: ReadonlySet<string>): Promise<ServiceSpec[]> {
  const names = new Map(trial.all('network').map(({ ID, Spec }) => [ID, Spec.Name]));
  const specs = (await trial.client.services.list()).map(({ Spec }) => Spec);

  return specs
    .filter(({ Labels }) => !stacks.has(Labels?.[stackLabel] ?? ''))
    .map((spec) => {
      const Networks = spec.TaskTemplate.Networks?.map((joined) => ({
        ...joined,
        Target: names.get(joined.Target ?? '') ?? joined.Target,
      }));
      return { ...spec, TaskTemplate: { ...spec.TaskTemplate, Networks } };
    });
}

function imagesOf(trial: TrialCluster): Map<string, string> {
  const names = trial.all('service').flatMap(({ Spec }) => Spec.Labels?.[imageLabel] ?? []);
  return imagesTextsFor(trial.images ?? '', names);
}

function standInsOf(trial: TrialCluster): Map<string, Outcome> {
  const standIns = new Map<string, Outcome>();

  for (const { Spec, Precedents = [] } of trial.all('service')) {
    const outcome = Precedents.find((precedent) => !isFailure(precedent));
    if (outcome) standIns.set(Spec.Name, outcome);
  }
  return standIns;
}

function faultsOf({ connections, services, failures, refused }: Preview): Map<string, string> {
  const stacks = new Map(services.map(({ name, stack }) => [name, stack]));
  const failing = connections.filter(({ result }) => result === 'fails');
  const faults = [
    ...refused.map(({ stack }) => ({ stack, what: 'refused' })),
    ...failures
      .flatMap(({ services = [] }) => services)
      .map((service) => ({ stack: stacks.get(service) ?? service, what: service })),
    ...failing.map((one) => ({ stack: stacks.get(culpritOf(one)) ?? one.service, what: connectionKey(one) })),
  ];

  const byStack = [...Map.groupBy(faults, ({ stack }) => stack)];
  return new Map(
    byStack.map(([stack, own]) => [
      stack,
      own
        .map(({ what }) => what)
        .sort()
        .join(),
    ]),
  );
}
