import type { Report } from '../../../rules/check/report';
import { hasTrait, likelySoftware } from '../../../simulation/daemon/images/facts';
import type { ComposeService } from '../../compose/types';
import { editFix } from '../../fixes/fix';
import type { Path } from '../../yaml/values';
import type { ClusterView } from '../cluster/cluster-view';
import type { Message } from '../diagnostic';
import { say } from '../diagnostic';
import { serviceFacts } from '../effective-service';
import type { StackView } from '../stack-view';

const socket = '/var/run/docker.sock';
/** Matches settings that point a program at a remote engine. */
const otherEngine = /endpoint\s*=\s*(?!unix:)\S|docker_?(host|sock)/i;

/** Checks that programs which watch the swarm mount the engine's socket and run on managers. */
export function checkWatchers(view: StackView, report: Report, cluster: ClusterView | undefined): void {
  const hasWorkers = !cluster?.nodes?.every(({ Spec }) => Spec.Role === 'manager');
  for (const [name, service] of view.services) {
    const appendFix = (title: Message, list: Path, item: string) =>
      editFix(view.sourceOf(['services', name]), title, (yaml) => yaml.append(['services', name, ...list], item));

    const mounts = service.volumes ?? [];
    const mountsSocket = mounts.some(({ source = '' }) => source.endsWith('/docker.sock'));
    if (!mountsSocket && watchesSwarm(service) && !otherEngine.test(commandAndEnvText(service))) {
      const message = say('"{0}" finds no services, because it doesn’t mount the Docker socket, {1}.', name, socket);
      const fixes = [appendFix(say('Mount the socket'), ['volumes'], `${socket}:${socket}`)];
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
    const title = say('Run the service on managers only');
    const fixes = [appendFix(title, ['deploy', 'placement', 'constraints'], 'node.role == manager')];
    report.add(view, ['services', name], 'warning', 'needs-manager', message, { key: true, fixes });
  }
}

const watchesSwarm = (service: ComposeService): boolean =>
  hasTrait(serviceFacts(service), 'lists-services') || followsSwarm(service);

/** Returns true for a Traefik that takes its routes from the labels of swarm services. */
export function followsSwarm(service: Settings & Pick<ComposeService, 'image'>): boolean {
  return (
    likelySoftware(serviceFacts(service)).family === 'traefik' &&
    /(?:-|traefik_)providers[._]swarm(?![a-z]|=false)|providers[._]docker[._]swarmmode(?!=false)|docker\.swarmmode(?!=false)/i.test(
      commandAndEnvText(service),
    )
  );
}

type Settings = Pick<ComposeService, 'command' | 'environment'>;

export const commandAndEnvText = ({ command = [], environment = {} }: Settings): string =>
  [...command, ...Object.entries(environment).map(([key, value]) => `${key}=${value}`)].join(' ');
