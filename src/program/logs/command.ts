// `swarmscope logs`: prints the logs of a stack or a service in the order of time. It only reads.
import { once } from 'node:events';
import { stripVTControlCharacters } from 'node:util';
import { memoize } from 'es-toolkit/function';
import type { Node, Service, Task } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { credentialContextOf, shownOutput } from '../../formats/credentials';
import { escapeCiCommands, oneLine } from '../../formats/one-line';
import { readImageVariables } from '../../observation/logs';
import { nodeNameOf, stackOf } from '../../observation/observation';
import { ask, infoOfManager } from '../../stack/snapshot/read-swarm';
import { toEngineTimestamp } from '../../terminal/docker/times';
import { printHelp } from '../options/help';
import type { OptionValues } from '../options/read';
import { readCommandLine } from '../options/read';
import { didYouMean } from '../options/words';
import { withSwarm } from '../real-swarm';
import { catchFailure, printError, UsageError } from '../usage';
import type { TaskLine } from './backlog';
import { readBacklog } from './backlog';
import { followLogs } from './follow';

const tailValue = /^(?:\d{1,9}|all)$/;

/** `signal` ends `--follow`. */
export async function logs(args: readonly string[], signal = new AbortController().signal): Promise<number> {
  const { values, positionals } = readCommandLine('logs', args);
  if (values.help) return printHelp('logs');

  const [name, ...others] = positionals;
  if (!name || others.length > 0) throw new UsageError('give one stack or service, as in: swarmscope logs shop');
  if (!tailValue.test(values.tail ?? 'all'))
    throw new UsageError(`--tail must be a number or all, not '${values.tail}'`);

  return catchFailure(() => withSwarm(values, (client) => printLogs(client, name, values, signal)));
}

async function printLogs(client: EngineClient, name: string, values: OptionValues<'logs'>, signal: AbortSignal) {
  const began = Date.parse(String((await infoOfManager(client)).SystemTime));
  const since = readSince(values.since, began);
  const [all, nodes] = await Promise.all([
    ask(client, 'services', client.services.list()),
    ask(client, 'nodes', client.nodes.list()),
  ]);
  const isMeant = chooseServices(all, name);
  const services = new Map(all.filter(isMeant).map((service) => [service.ID, service]));
  const tasks = await ask(client, 'tasks', client.tasks.list({ service: [...services.keys()] }));

  const { lines, gaps } = await readBacklog(client, tasks, { nodes }, { since, tail: values.tail });
  const print = makePrinter(client, services, nodes, values['show-values'] === true);
  for (const line of lines) await print(line);
  for (const gap of gaps) printError(gap);
  if (!values.follow) return gaps.length > 0 ? 2 : 0;

  async function listServices(): Promise<Service[]> {
    const listed = (await ask(client, 'services', client.services.list())).filter(isMeant);
    for (const service of listed) services.set(service.ID, service);
    return listed;
  }
  await followLogs(client, { tasks, began, backlog: lines, listServices, print, signal });
  return 0;
}

function readSince(text: string | undefined, now: number): string | undefined {
  try {
    return toEngineTimestamp(text ?? '', now);
  } catch {
    throw new UsageError(
      `--since must be a duration such as 42m, or a time such as 2027-01-02T13:23:37Z, not '${text}'`,
    );
  }
}

/** A stack goes before a service of the same name. Throws if the swarm has neither. */
function chooseServices(all: readonly Service[], name: string): (service: Service) => boolean {
  const isOfStack = (service: Service) => stackOf(service) === name;
  const isNamed = ({ ID, Spec }: Service) => Spec.Name === name || ID === name;
  const found = [isOfStack, isNamed].find((test) => all.some(test));
  if (found) return found;

  const names = all.flatMap((service) => [stackOf(service) ?? [], service.Spec.Name].flat());
  throw new Error(`the swarm has no stack or service ${name}${didYouMean(name, names)}`);
}

/** Prints a line as `TIME SERVICE.SLOT.ID | text`. The start of the ID tells the attempts of one slot apart. */
function makePrinter(
  client: EngineClient,
  services: ReadonlyMap<string, Service>,
  nodes: readonly Node[],
  showsValues: boolean,
): (line: TaskLine) => Promise<void> {
  const readVariables = memoize((task: Task) => readImageVariables(client, task), {
    getCacheKey: ({ Spec }) => Spec.ContainerSpec?.Image,
  });

  const describeTask = memoize(async (task: Task) => {
    const place = task.Slot || (task.NodeID && nodeNameOf({ nodes }, task));
    const name = [services.get(task.ServiceID ?? '')?.Spec.Name, place, task.ID.slice(0, 6)].filter(Boolean).join('.');
    if (showsValues) return { name, clean: stripVTControlCharacters };

    const known = credentialContextOf({ Env: await readVariables(task) }, credentialContextOf(task.Spec));
    return { name, clean: (text: string) => shownOutput(text, known) };
  });

  return async ({ task, stamp, text }) => {
    const { name, clean } = await describeTask(task);
    const hasRoom = process.stdout.write(
      escapeCiCommands(`${oneLine(`${stamp.slice(0, 23)}Z ${name} | ${clean(text)}`)}\n`),
    );
    if (hasRoom === false) await once(process.stdout, 'drain');
  };
}
