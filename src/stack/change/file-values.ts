// Restores the values that a snapshot hides.
import type { ServiceSpec } from '../../api';
import { hiddenValue } from '../../formats/credentials';
import type { ClusterView } from '../checks/cluster/cluster-view';
import { withWantedValues } from '../compare/hidden-values';
import type { LoadedStack } from '../compose/load';
import { scopedName } from '../convert/namespace';
import { wantedSpec } from '../convert/wanted-spec';

type Files = { readonly loaded: LoadedStack; readonly stack: string };

export function specInFiles(key: string, { loaded, stack }: Files): ServiceSpec | undefined {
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
    const spec = specInFiles(keys.get(Name)!, options);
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
