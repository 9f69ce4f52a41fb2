import { hasTrait, imageFacts, likelySoftware } from '../../../simulation/daemon/images/facts';
import type { ComposeService } from '../../compose/types';
import type { SourceDocument } from '../../yaml/source';
import type { Path } from '../../yaml/values';
import type { ClusterView } from '../cluster/cluster-view';
import type { TextEdit } from '../diagnostic';
import { say } from '../diagnostic';
import { entryBefore, itemBefore, replacementEdits } from '../edits';
import type { Report } from '../report';
import { fix } from '../report';
import type { StackView } from '../stack-view';

const socket = '/var/run/docker.sock';
/** Matches settings that point a program at a remote engine. */
const otherEngine = /endpoint\s*=\s*(?!unix:)\S|docker_?(host|sock)/i;

/** Checks that programs which watch the swarm mount the engine's socket and run on managers. */
export function checkWatchers(view: StackView, report: Report, cluster: ClusterView | undefined): void {
  const hasWorkers = !cluster?.nodes?.every(({ Spec }) => Spec.Role === 'manager');
  for (const [name, service] of view.services) {
    const mounts = service.volumes ?? [];
    const mountsSocket = mounts.some(({ source = '' }) => source.endsWith('/docker.sock'));
    if (!mountsSocket && watchesSwarm(service) && !otherEngine.test(commandAndEnvText(service))) {
      const message = say('"{0}" finds no services, because it doesn’t mount the Docker socket, {1}.', name, socket);
      const fixes = [fix(view, ['services', name], say('Mount the socket'), (file) => socketMount(view, file, name))];
      report.add(view, ['services', name], 'warning', 'no-socket', message, { key: true, fixes });
    }
    if (!hasWorkers) continue;
    const constraints = service.deploy?.placement?.constraints ?? [];
    const isPlaced = constraints.some((text) =>
      /node\.(role\s*==\s*manager|role\s*!=\s*worker|id|hostname|ip|labels)/i.test(text),
    );
    if (!mountsSocket || isPlaced || !watchesSwarm(service)) continue;
    const message = say(
      '"{0}" lists the swarm’s services, which works only on a manager. On a worker it finds no services.',
      name,
    );
    const [before, entry] = managerEntry(view, name);
    const fixes = before
      ? [fix(view, before, say('Run the service on managers only'), (file) => entryBefore(file, before, entry))]
      : [];
    report.add(view, ['services', name], 'warning', 'needs-manager', message, { key: true, fixes });
  }
}

const watchesSwarm = (service: ComposeService): boolean =>
  hasTrait(imageFacts(service.image), 'lists-services') || followsSwarm(service);

/** Returns true for a Traefik that takes its routes from the labels of swarm services. */
export function followsSwarm(service: Settings & Pick<ComposeService, 'image'>): boolean {
  return (
    likelySoftware(imageFacts(service.image)).family === 'traefik' &&
    /(?:-|traefik_)providers[._]swarm(?![a-z]|=false)|providers[._]docker[._]swarmmode(?!=false)|docker\.swarmmode(?!=false)/i.test(
      commandAndEnvText(service),
    )
  );
}

type Settings = Pick<ComposeService, 'command' | 'environment'>;

export const commandAndEnvText = ({ command = [], environment = {} }: Settings): string =>
  [...command, ...Object.entries(environment).map(([key, value]) => `${key}=${value}`)].join(' ');

function socketMount(view: StackView, file: SourceDocument, name: string): TextEdit[] {
  const path: Path = ['services', name];
  const mount = `"${socket}:${socket}"`;
  if (view.has([...path, 'volumes', 0])) return itemBefore(file, [...path, 'volumes', 0], mount);
  if (view.has([...path, 'volumes'])) return replacementEdits(file, [...path, 'volumes'], `[${mount}]`);
  const [first] = Object.keys(view.at(path) as object);
  return entryBefore(file, [...path, first!], `volumes: [${mount}]`);
}

/** Returns the path to insert at, and the YAML entry that adds a manager constraint to a service. */
function managerEntry(view: StackView, name: string): [Path | undefined, string] {
  const constraints = '[node.role == manager]';
  const service: Path = ['services', name];
  const steps: [Path, string][] = [
    [[...service, 'deploy', 'placement'], `constraints: ${constraints}`],
    [[...service, 'deploy'], `placement: {constraints: ${constraints}}`],
    [service, `deploy: {placement: {constraints: ${constraints}}}`],
  ];
  if (view.has([...service, 'deploy', 'placement', 'constraints'])) return [undefined, ''];
  const [at, entry] = steps.find(([path]) => view.has(path))!;
  const value = view.at(at);
  const first = typeof value === 'object' && value !== null ? Object.keys(value)[0] : undefined;
  return [first === undefined ? undefined : [...at, first], entry];
}
