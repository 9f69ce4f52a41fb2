import { isNearlyFull } from '../../observation/subnets';
import type { Message } from '../checks/file-problem';
import { say } from '../checks/file-problem';
import type { StackView } from '../checks/stack-view';
import type { ComposeService } from '../compose/types';
import type { Path } from '../yaml/values';
import type { LiveCluster } from './facts';
import { addressUse, capacityOf, deployedService, taskCountsByNode } from './facts';
import type { StackSymbols } from './symbols';

export interface Hint {
  /** The end of a line. */
  readonly offset: number;
  readonly text: Message;
}

const maxNamedNodes = 4;
const restOfLine = /.*/y;

/**
 * Returns inlay hints for nearly full subnets, and for the nodes on which replicas run or fit. A hint has
 * the form of a comment at the end of its line, so that it doesn't look like a value.
 */
export function hints({ view }: StackSymbols, cluster?: LiveCluster): Hint[] {
  const found: (Hint & { readonly subject: string })[] = [];
  const add = (subject: string, path: Path, text: Message | undefined) => {
    if (text) found.push({ subject, offset: endOfLine(view, path), text });
  };

  for (const [name, { external }] of Object.entries(view.config.networks)) {
    const path = ['networks', name];
    if (!external && view.has(path)) add(name, path, addressHint(view, name, cluster));
  }
  for (const [name, service] of view.services) {
    const path = ['services', name, 'deploy', 'replicas'];
    if (view.has(path)) add(name, path, runningHint(view, name, cluster) ?? roomHint(service, cluster));
  }

  // In flow style, or through an anchor, several objects share a line.
  const lines = [...Map.groupBy(found, ({ offset }) => offset)].sort(([a], [b]) => a - b);
  return lines.map(([offset, own]) => {
    const texts = own.map(({ subject, text }) => (own.length > 1 ? say('{0} {1}', subject, [text]) : text));
    return { offset, text: say('# {0}', texts) };
  });
}

function endOfLine(view: StackView, path: Path): number {
  restOfLine.lastIndex = view.keyRange(path).start;
  restOfLine.exec(view.sourceOf(path).document.text);
  return restOfLine.lastIndex;
}

function addressHint(view: StackView, network: string, cluster: LiveCluster | undefined): Message | undefined {
  const use = addressUse(view, network, cluster);
  if (!use || !isNearlyFull({ size: use.has, used: use.needs })) return undefined;

  return use.needs > use.has
    ? say('needs {0} addresses, but has only {1}', use.needs, use.has)
    : say('needs {0} of {1} addresses', use.needs, use.has);
}

function runningHint(view: StackView, service: string, cluster: LiveCluster | undefined): Message | undefined {
  const live = deployedService(view, service, cluster);
  const places = live && cluster ? taskCountsByNode(cluster.tasksOf(live.ID), cluster) : [];
  if (places.length === 0) return undefined;
  if (places.length > maxNamedNodes) return say('runs on {0} nodes', places.length);

  return say('runs on {0}', places.map(([node, count]) => (count > 1 ? `${node} (${count})` : node)).join(', '));
}

function roomHint(service: ComposeService, cluster: LiveCluster | undefined): Message | undefined {
  const room = capacityOf(service, cluster);
  if (!room) return undefined;

  const fitting = room.filter(({ tasks }) => tasks > 0).length;
  if (fitting === 0) return say('fits on no node');
  if (fitting < room.length) return say('fits on {0} of {1} nodes', fitting, room.length);
  return room.length === 1 ? say('fits on the only node') : say('fits on every node');
}
