import { encodePathSegment } from '../../../terminal/docker/api';
import { framesOf } from '../../../terminal/docker/streams';
import type { Own } from '../engine/containers';
import type { Compose } from './compose';

/** The ANSI colours of the log prefixes, used in rotation. */
const colours = [36, 33, 32, 35, 34, '36;1', '33;1', '32;1', '35;1', '34;1'];

export interface LogOptions {
  readonly follow: boolean;
  readonly colour: boolean;
  readonly prefix: boolean;
  readonly timestamps: boolean;
  readonly tail?: string;
  readonly since?: string;
}

/** Returns a container's name without the project prefix. */
function shortName({ project }: Compose, { name }: Own): string {
  // A container created by `docker compose` has `-` instead of `_` in its name.
  return name.startsWith(project.name) ? name.slice(project.name.length).replace(/^[-_]/, '') : name;
}

/** Yields a container's log lines as they arrive, including a last line without a newline. */
async function* linesOf(
  compose: Compose,
  { id }: Own,
  options: LogOptions,
  signal?: AbortSignal,
): AsyncGenerator<string> {
  const { api } = compose;
  const { follow, timestamps, tail, since } = options;
  const { Config } = await api.get<{ Config: { Tty: boolean } }>(`/containers/${encodePathSegment(id)}/json`);
  const query = { stdout: true, stderr: true, follow, timestamps, tail, since };
  const stream = await api.stream('GET', `/containers/${encodePathSegment(id)}/logs`, {
    query,
    ...(signal ? { signal } : {}),
  });
  const decoder = new TextDecoder();
  let rest = '';
  const pieces = Config.Tty ? stream : payloads(stream);
  for await (const piece of pieces) {
    const lines = (rest + decoder.decode(piece, { stream: true })).split('\n');
    rest = lines.pop() ?? '';
    yield* lines;
  }
  if (rest !== '') yield rest;
}

async function* payloads(stream: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const { payload } of framesOf(stream)) yield payload;
}

/** Prints the logs of several containers, prefixing each line with its container's coloured name. */
export async function showLogs(
  compose: Compose,
  containers: readonly Own[],
  options: LogOptions,
  ended: (container: Own) => Promise<void> = async () => {},
  signal?: AbortSignal,
): Promise<void> {
  const { stdout } = compose;
  // The prefix width and the colours depend on the whole project, not on which containers are shown.
  const all = await compose.containers();
  const width = Math.max(0, ...[...all, ...containers].map((one) => shortName(compose, one).length));
  const show = async (container: Own): Promise<void> => {
    const index = all.findIndex(({ id }) => id === container.id);
    const text = `${shortName(compose, container).padEnd(width + 1)} |`;
    const colour = colours[Math.max(0, index) % colours.length];
    const prefix = !options.prefix ? '' : options.colour ? `\x1b[${colour}m${text}\x1b[0m ` : `${text} `;
    try {
      for await (const line of linesOf(compose, container, options, signal)) stdout.write(`${prefix}${line}\n`);
    } catch (error) {
      if (!signal?.aborted && !compose.process.signal.aborted) throw error;
      return;
    }
    if (!compose.process.signal.aborted) await ended(container);
  };
  // Without `--follow`, the containers' logs are printed one after the other.
  if (options.follow) await Promise.all(containers.map(show));
  else for (const container of containers) await show(container);
}
