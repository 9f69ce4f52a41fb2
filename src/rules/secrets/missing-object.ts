import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import type { ComposeConfig, ComposeService } from '../../stack/compose/types';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { joinedNetworks } from '../../stack/convert/objects';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { findRunningObjects } from './running-objects';

export const missingObject: Cause = {
  code: 'missing-object',
  provenBy: 'docker',
  errorTexts: [/is declared as external, but could not be found|\b(?:secrets?|configs?) not found: /i],
  whileRunning: 'settled',
  inFiles: checkExternalObjects,
  page: {
    title: 'The swarm lacks an object that the stack needs',
    what: 'docker stack deploy stops with an error. If the missing object is a secret or config, Docker may already have deployed a part of the stack.',
    rule: 'External objects must exist before the deployment. An external network must have the scope `swarm`, as overlay networks do.',
    fix: 'Create the missing object first: `docker network create -d overlay NAME`, `docker secret create NAME FILE`.',
  },
};

/** Reports external objects that the cluster lacks, and that no other stack of the project creates. */
function checkExternalObjects(facts: FileFacts, report: Report): void {
  const { view, cluster, project } = facts;
  if (cluster?.networks) checkNetworks(view, report, cluster, project);

  for (const { kind, key, object, existing } of findRunningObjects(facts)) {
    const { external, name = key } = object;
    if (!external || existing || isCreated(project?.[kind][name])) continue;
    // Docker looks an object up only for a service that uses it.
    if (!view.services.some(([, service]) => usesObject(service, kind, key))) continue;

    const message =
      kind === 'secrets'
        ? say('The swarm has no secret "{0}". Create it before you deploy the stack.', name)
        : say('The swarm has no config "{0}". Create it before you deploy the stack.', name);
    report.add(view, [kind, key], 'failure', message, { key: true, isAboutCluster: true });
  }
}

function usesObject(service: ComposeService, kind: 'secrets' | 'configs', key: string): boolean {
  const isCredential = kind === 'configs' && service.credential_spec?.config === key;
  return isCredential || (service[kind] ?? []).some(({ source = '' }) => source === key || hasUnknownPart(source));
}

const isCreated = (object?: { readonly external?: boolean }): boolean => object !== undefined && !object.external;

function checkNetworks(view: StackView, report: Report, cluster: ClusterView, project?: ComposeConfig): void {
  for (const key of joinedNetworks(view.config)) {
    if (!view.config.networks[key]?.external) continue;
    const name = view.networkName(key)!;
    if (['bridge', 'host', 'none', 'default'].includes(name) || hasUnknownPart(name)) continue;
    const found = cluster.networks!.find((network) => network.Name === name);
    if (found?.Scope === 'swarm' || (!found && isCreated(project?.networks[name]))) continue;
    const message = found
      ? say(
          'The network "{0}" exists on one node only. Create one for the whole swarm: docker network create -d overlay.',
          name,
        )
      : say('The swarm has no network "{0}". Create it before you deploy the stack.', name);
    report.add(view, ['networks', key], 'failure', message, { key: true, isAboutCluster: true });
  }
}
