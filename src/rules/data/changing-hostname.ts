import { hasTrait } from '../../simulation/daemon/images/facts';
import { serviceFacts } from '../../stack/checks/effective-service';
import { say } from '../../stack/checks/file-problem';
import { commandAndEnvText } from '../../stack/checks/watchers';
import type { ComposeService } from '../../stack/compose/types';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { editFix } from '../../stack/fixes/fix';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const changingHostname: Cause = {
  code: 'changing-hostname',
  level: 'harm',
  inFiles: checkRabbitHostnames,
  mayBeSolvedBy: 'extends',
  page: {
    title: 'RabbitMQ loses its data whenever its host name changes',
    what: 'RabbitMQ’s queues, messages and users are gone after each update and each crash. The old data stays in the volume, unused.',
    rule: 'RabbitMQ keeps its data in a folder with the name of its node, `rabbit@HOSTNAME`. Without `hostname`, each task has a different host name.',
    fix: 'Set a fixed `hostname`. With several replicas, include `{{.Task.Slot}}` in the host name. If RabbitMQ is already running, export its definitions first, because this fix also changes the host name.',
    example: 'services:\n  queue:\n    image: rabbitmq:4\n    hostname: queue',
  },
};

/** Reports RabbitMQ without a fixed hostname: it names its data folder after the host, which differs for each task. */
function checkRabbitHostnames({ view }: FileFacts, report: Report): void {
  for (const [name, service] of view.services) {
    const { hostname, volumes = [] } = service;
    if (!hasTrait(serviceFacts(service), 'named-after-host') || (hostname && !/\.Task\.(?:ID|Name)\b/.test(hostname)))
      continue;
    const keepsData = volumes.some(
      ({ source, target = '' }) => source && /^\/var\/lib\/rabbitmq(?:\/mnesia)?\/?$/.test(target),
    );
    if (!keepsData || mayNameNode(service)) continue;
    const message = say(
      '"{0}" starts empty after each restart, because RabbitMQ keeps its data under its host name, and each task has a different host name. Set a fixed "hostname".',
      name,
    );
    const replicas = view.replicasOf(service);
    const suffix = replicas === undefined ? '-{{.Node.ID}}' : replicas > 1 ? '-{{.Task.Slot}}' : '';
    const fixed = `${name.replace(/[^a-z\d-]/gi, '-')}${suffix}`;
    const path = ['services', name, hostname ? 'hostname' : 'image'];
    const set = editFix(view.sourceOf(path), say('Set a fixed host name'), (yaml) =>
      yaml.set(['services', name, 'hostname'], fixed),
    );
    report.add(view, path, 'harm', message, { fixes: [set] });
  }
}

/** Returns true if a variable or mounted file may give RabbitMQ a node name with a fixed host. */
function mayNameNode(service: ComposeService): boolean {
  const { configs = [], volumes = [] } = service;
  const [name = ''] = /\bRABBITMQ_NODENAME=\S*/.exec(commandAndEnvText(service)) ?? [];
  return (
    name.includes('@') ||
    hasUnknownPart(name) ||
    [...configs, ...volumes].some(({ target }) => target?.endsWith('/rabbitmq-env.conf'))
  );
}
