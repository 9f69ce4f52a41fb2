import type { ContainerInspect } from '../../../api';
import { encodePathSegment } from '../../../terminal/docker/api';
import { framesOf } from '../../../terminal/docker/streams';
import type { Session } from './session';

/** The ANSI colours of the containers' log prefixes, used in rotation. */
const colours = ['36', '33', '32', '35', '34', '36;1', '33;1', '32;1', '35;1', '34;1'];

export interface LogStyle {
  readonly colour: boolean;
  readonly prefix: boolean;
  /** True if each line starts with the time at which it is printed. */
  readonly timestamps?: boolean;
}

/** Prints the log lines of several containers, each prefixed with its container's coloured name. */
export class LogPrinter {
  readonly #colours = new Map<string, string | undefined>();

  constructor(
    private readonly session: Session,
    private readonly style: LogStyle,
  ) {}

  /** Registers a container's name before its first line, which determines its colour and the prefix width. */
  register(name: string): void {
    if (this.#colours.has(name)) return;
    const { stdout } = this.session.cli.process;
    const isColoured =
      this.style.colour && (this.session.mode === 'tty' || stdout.isTerminal) && !this.session.env.NO_COLOR;
    this.#colours.set(name, isColoured ? colours[this.#colours.size % colours.length] : undefined);
  }

  line(name: string, text: string, stream: 'stdout' | 'stderr' = 'stdout'): void {
    this.register(name);
    const width = Math.max(...[...this.#colours.keys()].map(({ length }) => length)) + 1;
    const prefix = this.style.prefix ? this.#painted(name, `${name.padEnd(width)} | `) : '';
    const time = this.style.timestamps ? new Date(this.session.cli.now()).toISOString().replace('Z', '000000Z') : '';
    this.session.cli.process[stream].write(`${prefix}${time}${text}\n`);
  }

  /** Prints a status line for a container, such as `exited with code 0`. */
  status(name: string, text: string): void {
    this.session.cli.out(this.#painted(name, `\r\x1b[K${name} ${text}\n`));
  }

  #painted(name: string, text: string): string {
    const code = this.#colours.get(name);
    return code === undefined ? text : `\x1b[${code}m${text}\x1b[0m`;
  }
}

export interface LogQuery {
  readonly follow: boolean;
  readonly since?: string | undefined;
  readonly until?: string | undefined;
  readonly tail?: string;
  readonly timestamps?: boolean;
}

/**
 * Yields each line of a container's log, or of its `attached` output, with its stream. The last line may lack a
 * newline.
 */
export async function* logLines(
  session: Session,
  id: string,
  query: LogQuery,
  signal?: AbortSignal,
  attached?: AsyncIterable<Uint8Array>,
): AsyncGenerator<{ readonly text: string; readonly stream: 'stdout' | 'stderr' }> {
  const api = await session.api();
  const { Config } = await api.get<ContainerInspect>(`/containers/${encodePathSegment(id)}/json`);
  const chunks =
    attached ??
    (await api.stream('GET', `/containers/${encodePathSegment(id)}/logs`, {
      query: { stdout: true, stderr: true, ...query },
      ...(signal ? { signal } : {}),
    }));
  const rest = { stdout: '', stderr: '' };
  const decoders = { stdout: new TextDecoder(), stderr: new TextDecoder() };
  const pieces = Config.Tty ? plain(chunks) : framesOf(chunks);
  for await (const { stream: from, payload } of pieces) {
    const stream = from === 'stderr' ? 'stderr' : 'stdout';
    const lines = (rest[stream] + decoders[stream].decode(payload, { stream: true })).split('\n');
    rest[stream] = lines.pop() ?? '';
    for (const text of lines) yield { text, stream };
  }
  for (const stream of ['stdout', 'stderr'] as const) if (rest[stream] !== '') yield { text: rest[stream], stream };
}

async function* plain(chunks: AsyncIterable<Uint8Array>) {
  for await (const payload of chunks) yield { stream: 'stdout' as const, payload };
}
