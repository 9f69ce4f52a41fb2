import type { Service, Task } from '../../../api';
import type { Api, Query } from '../api';
import { DaemonError, encodePathSegment } from '../api';
import { noteAssumedLog } from '../assumed-log';
import type { Handler } from '../cli';
import { CliError } from '../errors';
import type { FlagValues } from '../flags/flag-values';
import { splitOnce } from '../flags/lists';
import { Names } from '../names';
import { copyFrames, framesOf } from '../streams';
import { sinceQuery } from '../times';

/** Prints the logs of a service's tasks, or of one task, with each line prefixed by its task and node (API-32). */
export const logs: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  const target = operands[0]!;
  const { path, spec, digits } = await findTarget(api, target);
  const tty = spec?.TTY ?? false;
  const raw = flags.is('raw');
  if (tty && !raw) throw new CliError('tty service logs only supported with --raw');
  const query: Query = {
    stdout: true,
    stderr: true,
    since: sinceQuery(flags.text('since'), cli.now()),
    timestamps: flags.is('timestamps'),
    follow: flags.is('follow'),
    tail: flags.changed('tail') ? flags.text('tail') : 'all',
    details: flags.is('details') || !raw,
  };
  await noteAssumedLog(cli, path, spec?.Image);
  const chunks = await api.stream('GET', path, { query });
  const { stdout, stderr } = cli.process;
  if (tty) for await (const chunk of chunks) stdout.write(chunk);
  else if (raw) await copyFrames(chunks, stdout, stderr);
  else await prettyLines(api, flags, digits, chunks, (name, line) => (name === 'stderr' ? stderr : stdout).write(line));
  return 0;
};

async function findTarget(api: Api, name: string) {
  const notFound = (error: unknown) => {
    if (error instanceof DaemonError && error.httpStatus === 404) return undefined;
    throw error;
  };
  const service = await api.get<Service>(`/services/${encodePathSegment(name)}`).catch(notFound);
  if (service) {
    const { TaskTemplate, Mode } = service.Spec;
    const digits = Mode?.Replicated ? String(Mode.Replicated.Replicas ?? 0).length : 1;
    return { path: `/services/${encodePathSegment(name)}/logs`, spec: TaskTemplate.ContainerSpec, digits };
  }
  const task = await api.get<Task>(`/tasks/${encodePathSegment(name)}`).catch(notFound);
  if (!task) throw new CliError(`no such task or service: ${name}`);
  const digits = String(task.Slot ?? 0).length;
  return { path: `/tasks/${encodePathSegment(name)}/logs`, spec: task.Spec.ContainerSpec, digits };
}

async function prettyLines(
  api: Api,
  flags: FlagValues,
  digits: number,
  chunks: AsyncIterable<Uint8Array>,
  write: (stream: string, line: string) => void,
): Promise<void> {
  const names = new Names(api, flags.is('no-resolve'));
  const known = new Map<string, string>();
  const decoder = new TextDecoder();
  const lineOf = async (text: string) => {
    const [time, rest] = flags.is('timestamps') ? splitOnce(text, ' ') : ['', text];
    const [details, message] = splitOnce(rest ?? '', ' ');
    if (message === undefined) throw new CliError(`invalid context in log message: ${text}`);
    const pairs = detailsOf(details);
    const origin = ['node', 'service', 'task'].map((kind) => {
      const name = `com.docker.swarm.${kind}.id`;
      const id = pairs.get(name);
      if (id === undefined) throw new CliError(`missing ${kind} id in details: ${details}`);
      pairs.delete(name);
      return id;
    });
    const key = origin.join(' ');
    if (!known.has(key))
      known.set(key, await originText(api, names, flags, digits, origin as [string, string, string]));
    const more = flags.is('details')
      ? `${[...pairs]
          .map(([name, value]) => `${name}=${value}`)
          .sort()
          .join(',')} `
      : '';
    return `${time === '' ? '' : `${time} `}${known.get(key)}    | ${more}${message}`;
  };
  for await (const { stream, payload } of framesOf(chunks)) write(stream, await lineOf(decoder.decode(payload)));
}

function detailsOf(text: string): Map<string, string> {
  return new Map(
    text.split(',').map((pair) => {
      const [name, value] = splitOnce(pair, '=');
      if (value === undefined || name === '') throw new CliError('invalid details format');
      const plain = (word: string) => decodeURIComponent(word.replaceAll('+', ' '));
      return [plain(name), plain(value)];
    }),
  );
}

async function originText(
  api: Api,
  names: Names,
  flags: FlagValues,
  digits: number,
  [node, service, taskID]: readonly [string, string, string],
): Promise<string> {
  const { ID, Slot = 0 } = await api.get<Task>(`/tasks/${encodePathSegment(taskID)}`);
  const id = flags.is('no-task-ids') ? '' : `.${flags.is('no-trunc') ? ID : ID.slice(0, 12)}`;
  const place = `${await names.service(service)}.${Slot}${id}@${await names.node(node)}`;
  return place + ' '.repeat(Math.max(0, digits - String(Slot).length));
}
