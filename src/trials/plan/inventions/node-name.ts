// A swarm's DNS knows no node, but the network of a real swarm often does. So a copy can't say what such a name gives.
import type { ContainerSpec } from '../../../api';
import { commandLineOf } from '../../../observation/data/servers';
import { unknownHost } from '../../complete/fitting/neighbours';
import type { TaskEnd } from '../../copy/waiting-tasks';

const nodeTemplate = /\{\{\s*\.Node\.Hostname\s*\}\}/;
const hostWithPort = /([\w.-]+):\d{2,5}\b/;
const wordSeparator = /[^\w.-]+/;

/**
 * Returns the name of the node that a failed task has tried to reach. A program that says nothing may have used any
 * name in its command or its variables.
 */
export function findNodeBehind(
  container: ContainerSpec,
  end: TaskEnd,
  nodeNames: readonly string[],
): string | undefined {
  const { output, reason } = end;
  if (reason !== 'exit' && reason !== 'unhealthy') return undefined;

  const host = (unknownHost.exec(output) ?? hostWithPort.exec(output))?.[1];
  if (output !== '' || end.exitCode === 0) return nodeNames.find((name) => name === host);

  const line = reason === 'unhealthy' ? (container.Healthcheck?.Test ?? []).join(' ') : commandLineOf(container);
  const used = (container.Env ?? []).filter((pair) => line.includes(pair.split('=', 1)[0] ?? ''));
  const text = [line, ...used].join(' ');
  return nodeTemplate.test(text) ? nodeNames[0] : text.split(wordSeparator).find((word) => nodeNames.includes(word));
}
