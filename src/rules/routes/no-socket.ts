import { say } from '../../stack/checks/file-problem';
import { commandAndEnvText, watchesSwarm } from '../../stack/checks/watchers';
import { mountsSocket } from '../../stack/compose/socket';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { editFix } from '../../stack/fixes/fix';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const noSocket: Cause = {
  code: 'no-socket',
  provenBy: 'files',
  // The docker command prints the same words on a machine whose engine is stopped.
  errorTexts: [
    /(?:Provider (?:connection )?error|Failed to retrieve information of the docker client).{0,80}Cannot connect to the Docker daemon/,
  ],
  level: 'harm',
  mayExplainFailure: true,
  inFiles: checkSockets,
  mayBeSolvedBy: 'extends',
  page: {
    title: 'The service can’t reach the engine',
    what: 'The application runs, but can’t list the swarm’s services. For example, a proxy then has no routes, and a job scheduler starts no jobs.',
    rule: 'A container reaches its node’s engine through the Docker socket, which the service has to mount.',
    fix: 'Mount the Docker socket, or give the process the address of an engine.',
    example: 'volumes: ["/var/run/docker.sock:/var/run/docker.sock"]',
  },
};

const socket = '/var/run/docker.sock';
/** Matches settings that point a program at a remote engine. */
const otherEngine = /endpoint\s*=\s*(?!unix:)\S|docker_?(host|sock)/i;

function checkSockets({ view }: FileFacts, report: Report): void {
  for (const [name, service] of view.services) {
    if (!watchesSwarm(service) || mountsSocket(service) || otherEngine.test(commandAndEnvText(service))) continue;
    if (service.volumes?.some(({ source, target }) => target === socket && hasUnknownPart(source))) continue;

    const path = ['services', name];
    const message = say('"{0}" finds no services, because it doesn’t mount the Docker socket, {1}.', name, socket);
    const mount = editFix(view.sourceOf(path), say('Mount the socket'), (yaml) =>
      yaml.append([...path, 'volumes'], `${socket}:${socket}`),
    );
    report.add(view, path, 'harm', message, { key: true, fixes: [mount] });
  }
}
