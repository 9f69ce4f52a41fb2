import { decodeUtf8File } from '../../../formats/text';
import { hasTrait, imageFacts } from '../../../simulation/daemon/images/facts';
import { fromBase64 } from '../../../simulation/runtime/base64';
import { unsetText } from '../../compose/interpolate';
import { toAbsolutePath } from '../../compose/paths';
import type { ComposeService } from '../../compose/types';
import { editFix } from '../../fixes/fix';
import { changeTo } from '../change-to';
import { say } from '../diagnostic';
import type { Report } from '../report';
import type { StackView } from '../stack-view';
import type { FileContents } from './files';
import { commandAndEnvText } from './watchers';

/** Reports RabbitMQ without a fixed hostname: it names its data folder after the host, which differs for each task. */
export function checkRabbitHostnames(view: StackView, report: Report, contents: FileContents): void {
  for (const [name, service] of view.services) {
    const { image = '', hostname, volumes = [] } = service;
    if (!hasTrait(imageFacts(image), 'named-after-host') || (hostname && !/\.Task\.(?:ID|Name)\b/.test(hostname)))
      continue;
    const keepsData = volumes.some(
      ({ source, target = '' }) => source && /^\/var\/lib\/rabbitmq(?:\/mnesia)?\/?$/.test(target),
    );
    if (!keepsData || mayNameNode(view, service, contents)) continue;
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
function mayNameNode(view: StackView, service: ComposeService, contents: FileContents): boolean {
  const { env_file: files = [], configs = [], volumes = [] } = service;
  const texts = files.map((file) =>
    decodeUtf8File(fromBase64(contents.get(toAbsolutePath(view.loaded.folder, file)) ?? '')),
  );
  const names = [commandAndEnvText(service), ...texts].flatMap((text) => text.match(/\bRABBITMQ_NODENAME=\S*/) ?? []);
  return (
    names.some((name) => name.includes('@') || name.includes(unsetText)) ||
    [...configs, ...volumes].some(({ target }) => target?.endsWith('/rabbitmq-env.conf'))
  );
}
