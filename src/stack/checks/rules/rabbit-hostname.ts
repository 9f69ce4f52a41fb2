import type { Report } from '../../../rules/check/report';
import { hasTrait } from '../../../simulation/daemon/images/facts';
import { unsetText } from '../../compose/interpolate';
import type { ComposeService } from '../../compose/types';
import { editFix } from '../../fixes/fix';
import { changeTo } from '../change-to';
import { say } from '../diagnostic';
import { serviceFacts } from '../effective-service';
import type { StackView } from '../stack-view';
import { commandAndEnvText } from './watchers';

/** Reports RabbitMQ without a fixed hostname: it names its data folder after the host, which differs for each task. */
export function checkRabbitHostnames(view: StackView, report: Report): void {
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
    const set = hostname
      ? changeTo(view, path, fixed)
      : editFix(view.sourceOf(path), say('Set a fixed host name'), (yaml) =>
          yaml.set(['services', name, 'hostname'], fixed),
        );
    report.add(view, path, 'warning', 'changing-hostname', message, { fixes: [set] });
  }
}

/** Returns true if a variable or mounted file may give RabbitMQ a node name with a fixed host. */
function mayNameNode(service: ComposeService): boolean {
  const { configs = [], volumes = [] } = service;
  const [name = ''] = /\bRABBITMQ_NODENAME=\S*/.exec(commandAndEnvText(service)) ?? [];
  return (
    name.includes('@') ||
    name.includes(unsetText) ||
    [...configs, ...volumes].some(({ target }) => target?.endsWith('/rabbitmq-env.conf'))
  );
}
