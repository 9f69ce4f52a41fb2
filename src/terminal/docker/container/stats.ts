import type { ContainerStats, ContainerSummary } from '../../../api';
import { cpusUsed, memoryUsed } from '../../../api';
import { jsonLines } from '../../../client/json-lines';
import { formatSize } from '../../../formats/size';
import { humanSize } from '../../../formats/units';
import type { Api } from '../api';
import { encodePathSegment } from '../api';
import type { Cli, Handler } from '../cli';
import { CliError, exitCodeAfterSignal } from '../errors';
import type { Listing } from '../listing';
import { chosenFormat, expandFormat, printRows } from '../listing';

const listing: Listing = {
  type: '*container.statsContext',
  headers: {
    Container: 'CONTAINER',
    Name: 'NAME',
    ID: 'CONTAINER ID',
    CPUPerc: 'CPU %',
    MemUsage: 'MEM USAGE / LIMIT',
    MemPerc: 'MEM %',
    NetIO: 'NET I/O',
    BlockIO: 'BLOCK I/O',
    PIDs: 'PIDS',
  },
  table: '{{.ID}}\t{{.Name}}\t{{.CPUPerc}}\t{{.MemUsage}}\t{{.MemPerc}}\t{{.NetIO}}\t{{.BlockIO}}\t{{.PIDs}}',
};

/** The interval between redraws of the `docker stats` table, in milliseconds. */
const pause = 500;
/**
 * The time that a real engine needs for one sample, in milliseconds. In a script, `--no-stream` waits for two, which
 * paces polling loops.
 */
const sampleTime = 1_000;

function row(container: string, measured: ContainerStats | undefined, truncate: boolean) {
  const nothing = { CPUPerc: '--', MemUsage: '-- / --', MemPerc: '--', NetIO: '--', BlockIO: '--', PIDs: '--' };
  if (!measured) return { Container: container, Name: '--', ID: '', ...nothing };
  const { networks, blkio_stats: blocks, memory_stats: memory, id = '', name = '' } = measured;
  const sum = (values: readonly (number | undefined)[]) => values.reduce<number>((all, one) => all + (one ?? 0), 0);
  const cards = Object.values(networks ?? {});
  const moved = (letter: string) =>
    sum(
      (blocks?.io_service_bytes_recursive ?? []).map(({ op = '', value }) =>
        op.toLowerCase()[0] === letter ? value : 0,
      ),
    );
  const [used, limit] = [memoryUsed(measured), memory?.limit ?? 0];
  return {
    Container: container,
    Name: name.length > 1 ? name.slice(1) : '--',
    ID: truncate ? id.slice(0, 12) : id,
    CPUPerc: `${(cpusUsed(measured) * 100).toFixed(2)}%`,
    MemUsage: `${formatSize(used)} / ${formatSize(limit)}`,
    MemPerc: `${(limit > 0 ? (used / limit) * 100 : 0).toFixed(2)}%`,
    NetIO: `${humanSize(sum(cards.map((one) => one.rx_bytes)), 3)} / ${humanSize(sum(cards.map((one) => one.tx_bytes)), 3)}`,
    BlockIO: `${humanSize(moved('r'), 3)} / ${humanSize(moved('w'), 3)}`,
    PIDs: String(measured.pids_stats?.current ?? 0),
  };
}

/** Tracks the latest stats sample of each container. */
class Gauges {
  readonly last = new Map<string, ContainerStats | undefined>();

  constructor(
    private readonly api: Api,
    private readonly live: boolean,
  ) {}

  /**
   * Starts tracking a container, and resolves with its first sample. Later samples arrive in the background. Throws if
   * the request fails.
   */
  async add(container: string): Promise<void> {
    if (this.last.has(container)) return;
    this.last.set(container, undefined);
    const query = { stream: this.live ? '1' : '0' };
    const chunks = await this.api.stream('GET', `/containers/${encodePathSegment(container)}/stats`, { query });
    const lines = jsonLines<ContainerStats>(chunks)[Symbol.asyncIterator]();
    const first = await lines.next();
    if (!first.done) this.last.set(container, first.value);
    if (this.live) void this.#follow(container, lines);
  }

  async #follow(container: string, lines: AsyncIterator<ContainerStats>): Promise<void> {
    try {
      for (let next = await lines.next(); !next.done; next = await lines.next()) {
        if (!this.last.has(container)) return;
        this.last.set(container, next.value);
      }
    } catch {
      // The connection was lost. The last sample stays on screen, as in the real CLI.
    }
  }
}

/**
 * Watches events to add containers to the stats table when they start and, unless `all` is set, remove them when they
 * exit.
 */
async function followAll(api: Api, gauges: Gauges, all: boolean): Promise<void> {
  const query = { filters: { type: ['container'] } };
  const events = jsonLines<{ readonly Action: string; readonly Actor: { readonly ID: string } }>(
    await api.stream('GET', '/events', { query }),
  );
  const watch = async () => {
    for await (const { Action, Actor } of events) {
      const id = Actor.ID.slice(0, 12);
      if (Action === 'start' || (all && Action === 'create')) await gauges.add(id).catch(() => {});
      if (!all && Action === 'die') gauges.last.delete(id);
    }
  };
  watch().catch(() => {});
}

export const stats: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  const live = !flags.is('no-stream');
  const gauges = new Gauges(api, live);
  const all = flags.is('all');
  const { signal, clock } = cli.process;
  const isPaced = !live && clock.timeout !== undefined;
  // Wait a second first: a simulated engine answers at once with the past second's stats, which would predate this
  // command.
  if (isPaced) await clock.sleep(sampleTime, signal);
  if (signal.aborted) return exitCodeAfterSignal(signal);
  if (operands.length === 0) {
    if (live) await followAll(api, gauges, all);
    const containers = await api.get<ContainerSummary[]>('/containers/json', { all });
    await Promise.all(containers.map(({ Id }) => gauges.add(Id.slice(0, 12))));
  } else await addGiven(gauges, operands);
  const format = expandFormat(listing, await chosenFormat(cli, flags, 'statsFormat'), false);
  const truncate = !flags.is('no-trunc');
  do {
    await clock.sleep(isPaced ? sampleTime : pause, signal);
    if (signal.aborted) return exitCodeAfterSignal(signal);
    const text = listed(cli, format, gauges, truncate);
    cli.out(live ? redrawn(text) : text);
    if (gauges.last.size === 0 && operands.length > 0) break;
  } while (live);
  return 0;
};

async function addGiven(gauges: Gauges, names: readonly string[]): Promise<void> {
  const results = await Promise.allSettled(names.map((name) => gauges.add(name)));
  const errors = results.flatMap((result) => (result.status === 'rejected' ? [result.reason as unknown] : []));
  const other = errors.find((error) => !(error instanceof CliError));
  if (other) throw other;
  if (errors.length > 0) throw new CliError(errors.map((error) => (error as CliError).message).join('\n'));
}

function listed(cli: Cli, format: string, gauges: Gauges, truncate: boolean): string {
  const text: string[] = [];
  const output = { out: (chunk: string) => void text.push(chunk), error: (chunk: string) => cli.error(chunk) };
  const rows = [...gauges.last].map(([name, measured]) => ({ row: row(name, measured, truncate) }));
  printRows(output, listing, format, rows);
  return text.join('');
}

/**
 * Returns the output that redraws the screen. It writes the text from the top, writes it again while clearing the rest
 * of each line, and then clears everything below.
 */
function redrawn(text: string): string {
  const drawn = `\x1b[H${text}`;
  const cleared = drawn.split('\n').map((line) => `${line} \x1b[K\n`);
  return `${drawn}${cleared.join('')}\x1b[J`;
}
