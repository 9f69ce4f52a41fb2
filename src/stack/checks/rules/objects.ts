import type { Report } from '../../../rules/check/report';
import { fromBase64 } from '../../../simulation/runtime/base64';
import type { ComposeConfig, ComposeFileObject } from '../../compose/types';
import { joinedNetworks } from '../../convert/objects';
import { fingerprint } from '../../snapshot/fingerprint';
import type { ClusterView } from '../cluster/cluster-view';
import { say } from '../diagnostic';
import type { StackView } from '../stack-view';
import type { FileContents } from './files';

/**
 * Reports external objects that the cluster lacks, and existing secrets and configs that can't be changed. `project`
 * has the objects of all stacks that are deployed with this one, by their full names.
 */
export function checkObjects(
  view: StackView,
  report: Report,
  cluster: ClusterView | undefined,
  contents: FileContents,
  project?: ComposeConfig,
): void {
  if (cluster?.networks) checkNetworks(view, report, cluster, project);
  for (const kind of ['secrets', 'configs'] as const) {
    const existing = cluster?.[kind];
    if (!existing) continue;
    for (const [key, object] of Object.entries(view.config[kind])) {
      const name = object.name ?? (view.name === undefined ? undefined : `${view.name}_${key}`);
      // If the stack's name is unknown, match the object by the suffix of its name.
      const found = existing.find(({ Spec }) =>
        name === undefined ? Spec.Name.endsWith(`_${key}`) : Spec.Name === name,
      );
      if (object.external && !found && name !== undefined && !isCreated(project?.[kind][name])) {
        const message =
          kind === 'secrets'
            ? say('The swarm has no secret "{0}". Create it before you deploy the stack.', name)
            : say('The swarm has no config "{0}". Create it before you deploy the stack.', name);
        report.add(view, [kind, key], 'error', 'missing-object', message, { key: true, isAboutCluster: true });
      }
      if (!object.external && found) {
        // A snapshot has fingerprints of the configs instead of their contents.
        const known = kind === 'configs' ? cluster.fingerprints?.[found.Spec.Name] : undefined;
        checkChange(view, report, kind, key, object, found.Spec, contents, known);
      }
    }
  }
}

const isCreated = (object?: { readonly external?: boolean }): boolean => object !== undefined && !object.external;

function checkNetworks(view: StackView, report: Report, cluster: ClusterView, project?: ComposeConfig): void {
  for (const key of joinedNetworks(view.config)) {
    if (!view.config.networks[key]?.external) continue;
    const name = view.networkName(key)!;
    if (['bridge', 'host', 'none', 'default'].includes(name)) continue;
    const found = cluster.networks!.find((network) => network.Name === name);
    if (found?.Scope === 'swarm' || (!found && isCreated(project?.networks[name]))) continue;
    const message = found
      ? say(
          'The network "{0}" exists on one node only. Create one for the whole swarm: docker network create -d overlay.',
          name,
        )
      : say('The swarm has no network "{0}". Create it before you deploy the stack.', name);
    report.add(view, ['networks', key], 'error', 'missing-object', message, { key: true, isAboutCluster: true });
  }
}

/**
 * Reports an existing secret or config whose contents may differ. Only labels can change, so the deployment would fail.
 */
function checkChange(
  view: StackView,
  report: Report,
  kind: 'secrets' | 'configs',
  key: string,
  object: ComposeFileObject,
  existing: { readonly Name: string; readonly Data?: string },
  contents: FileContents,
  known: string | undefined,
): void {
  if (!object.file) return;
  const data = contents.get(object.file);
  if (kind === 'configs' && data && (existing.Data ?? known) !== undefined) {
    if (existing.Data === undefined ? known === fingerprint(fromBase64(data)) : data === existing.Data) return;
    const message = say(
      '"{0}" already exists with different contents, and secrets and configs can’t be changed. Give it a new name.',
      existing.Name,
    );
    report.add(view, [kind, key], 'error', 'fixed-contents', message, { key: true, isAboutCluster: true });
    return;
  }
  const message = say(
    'The secret or config "{0}" exists already. If its file has changed, the deployment fails unless you use a new name.',
    existing.Name,
  );
  report.add(view, [kind, key], 'note', 'fixed-contents', message, { key: true, isAboutCluster: true });
}
