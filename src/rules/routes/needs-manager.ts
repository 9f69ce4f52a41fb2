import type { StackNames } from '../../stack/checks/discovery/names';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { commandAndEnvText, watchesSwarm } from '../../stack/checks/watchers';
import { mountsSocket } from '../../stack/compose/socket';
import type { ComposeService } from '../../stack/compose/types';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { editFix } from '../../stack/fixes/fix';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const needsManager: Cause = {
  code: 'needs-manager',
  level: 'harm',
  provenBy: 'files',
  mayExplainFailure: true,
  inFiles: checkPlacement,
  mayBeSolvedBy: 'extends',
  page: {
    title: 'The service needs to run on a manager node',
    what: 'On a worker, the application can’t list the swarm’s services. For example, a proxy then has no routes, and a job scheduler starts no jobs.',
    rule: 'Only a manager’s engine can list the swarm’s services, nodes and events.',
    fix: 'Constrain the service to manager nodes.',
    example: 'deploy:\n  placement: {constraints: [node.role == manager]}',
  },
};

/** Matches a constraint that may keep a service on the managers. */
const choosesNodes = /node\.(role\s*==\s*manager|role\s*!=\s*worker|id|hostname|ip|labels)/i;

const isPlaced = (service: ComposeService | undefined): boolean =>
  service?.deploy?.placement?.constraints?.some((text) => choosesNodes.test(text) || hasUnknownPart(text)) ?? false;

function checkPlacement(
  { view, names, cluster, earlier, isOneNode, isOneNodeStated }: FileFacts,
  report: Report,
): void {
  if (cluster?.nodes?.every(({ Spec }) => Spec.Role === 'manager')) return;

  for (const [name, service] of view.services) {
    if (!mountsSocket(service) || isPlaced(service)) continue;

    const watcher = watchesSwarm(service) ? name : findWatcherBehind(view, names, name);
    if (watcher === undefined) continue;

    const path = ['services', name];
    const message =
      watcher === name
        ? say(
            '"{0}" lists the swarm’s services, which works only on a manager. On a worker it finds no services.',
            name,
          )
        : say('"{0}" lists the swarm’s services through "{1}", which can answer only on a manager.', watcher, name);
    const constrain = editFix(view.sourceOf(path), say('Run the service on managers only'), (yaml) =>
      yaml.append([...path, 'deploy', 'placement', 'constraints'], 'node.role == manager'),
    );
    // A constraint that the base had outweighs our guess that the swarm has no worker.
    const lacksWorkers = isPlaced(earlier?.config.services[name]) ? isOneNodeStated : isOneNode;
    report.add(view, path, lacksWorkers ? 'warning' : 'harm', message, { key: true, fixes: [constrain] });
  }
}

/** Captures the host of the engine that a flag or a variable names. */
const engineAddress = /(?:endpoint|docker_host)[= ](?:tcp|https?):\/\/([\w.-]+)/gi;

/** Returns a service that lists the swarm's services through a socket proxy. */
function findWatcherBehind(view: StackView, names: StackNames, socketProxy: string): string | undefined {
  const asksProxy = (service: ComposeService) =>
    [...commandAndEnvText(service).matchAll(engineAddress)].some(([, host = '']) =>
      names.find(host).some((entry) => entry.service === socketProxy),
    );
  return view.services.find(([, service]) => asksProxy(service) && watchesSwarm(service))?.[0];
}
