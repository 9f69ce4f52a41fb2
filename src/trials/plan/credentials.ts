// Keeps credentials out of a plan's messages, and restores the values that a snapshot hides.

import type { ServiceSpec } from '../../api';
import type { CredentialContext } from '../../formats/credentials';
import { credentialContextOf, hiddenValue, namesIn, shownOutput, shownText } from '../../formats/credentials';
import type { ClusterView } from '../../stack/checks';
import { withWantedValues } from '../../stack/compare/hidden-values';
import { scopedName } from '../../stack/convert/namespace';
import { wantedSpec } from '../../stack/convert/wanted-spec';
import type { TrialCluster } from '../copy/trial-cluster';
import { quotedOutputs } from '../copy/waiting-tasks';
import type { ChangeContext } from './evidence';
import type { Plan, PlanOptions } from './plan';

type Files = Pick<PlanOptions, 'loaded' | 'stack'>;

function specOf(key: string, { loaded, stack }: Files): ServiceSpec | undefined {
  try {
    return wantedSpec(key, loaded.config, stack);
  } catch {
    // Ignore the error here: the deployment reports the invalid service.
    return undefined;
  }
}

/**
 * Fills the values hidden by a snapshot with the files' values. The result's `hidden` names those values, by service.
 */
export function withFileValues(
  cluster: ClusterView,
  options: Files,
): { cluster: ClusterView; hidden: Map<string, string> } {
  const keys = new Map(Object.keys(options.loaded.config.services).map((key) => [scopedName(options.stack, key), key]));
  const wanted = new Map<string | undefined, ServiceSpec | undefined>();
  const hidden = new Map<string, string>();
  const services = cluster.services?.map((service) => {
    const { Name } = service.Spec;
    if (!keys.has(Name) || !JSON.stringify(service).includes(hiddenValue)) return service;
    const spec = specOf(keys.get(Name)!, options);
    wanted.set(service.ID, spec);
    const assumed = new Set<string>();
    const Spec = withWantedValues(service.Spec, spec, assumed);
    if (assumed.size > 0) hidden.set(Name, [...assumed].join(', '));
    return { ...service, Spec, PreviousSpec: withWantedValues(service.PreviousSpec, spec) };
  });
  if (wanted.size === 0) return { cluster, hidden };
  const tasks = cluster.tasks?.map((task) => ({
    ...task,
    Spec: withWantedValues(task.Spec, wanted.get(task.ServiceID)?.TaskTemplate),
  }));
  return { cluster: { ...cluster, services, tasks }, hidden };
}

/** Hides the values that a Docker error may quote from the files. */
export const shownRefusal = (refusal: string): string =>
  shownText(refusal).replace(
    /(interpolation format for \S+\.(?:environment|labels|command|entrypoint|test|options|driver_opts)\b\S*: )".*"/g,
    `$1${hiddenValue}`,
  );

/** Hides what a plan's errors and logs may quote: secrets' contents, and the credentials in the files and in `specs`. */
export function withoutQuotedValues(
  plan: Plan,
  context: ChangeContext,
  specs: readonly object[],
  trial: TrialCluster,
): Plan {
  const { stack = '', loaded, cluster, secrets } = context;
  let known: CredentialContext | undefined;
  const collect = (): CredentialContext => {
    const { nodes, services, networks } = cluster ?? {};
    const inFiles = loaded && Object.keys(loaded.config.services).map((key) => specOf(key, { stack, loaded }));
    return credentialContextOf([inFiles, specs], {
      values: new Set(secrets),
      names: namesIn([nodes, services, networks]),
    });
  };
  const shown = (text: string): string => {
    known ??= collect();
    return shownOutput(text, known);
  };
  const { onOutput } = context;
  const mayQuote = plan.pending.length > 0 || Boolean(plan.failures?.length);
  if (onOutput && mayQuote) quotedOutputs(trial, shown).forEach(onOutput);

  return {
    ...plan,
    ...(plan.refusal !== undefined && { refusal: shown(shownRefusal(plan.refusal)) }),
    failures: plan.failures?.map((failure) => ({ ...failure, evidence: failure.evidence.map(shown) })),
    pending: plan.pending.map((entry) => ({ ...entry, message: shown(entry.message) })),
    rollouts: plan.rollouts.map((rollout) => ({
      ...rollout,
      tasks: rollout.tasks.map((task) => (task.error ? { ...task, error: shown(task.error) } : task)),
    })),
  };
}
