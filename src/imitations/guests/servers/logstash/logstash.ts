import type { HttpReply, Server } from '../../../../simulation/daemon/guest';
import { json } from '../../../../simulation/daemon/guests/http';
import { workInterval } from '../../../../simulation/daemon/guests/site';
import { second } from '../../../../simulation/runtime';
import type { HttpRequest, Process, Wait } from '../../../../simulation/unix';
import { forever, sleep } from '../../../../simulation/unix';
import type { LogEvent } from '../../common/log-events';
import { datedIndexName, driverLogEvent, indexLogEvent, logEventTime } from '../../common/log-events';
import type { Plugin } from './conf';
import { pluginsOf } from './conf';

const folders = ['/usr/share/logstash/pipeline', '/config-dir', '/etc/logstash/conf.d', '/config'];

/** The default port of each input plugin. */
const usualPorts: Readonly<Record<string, number>> = { beats: 5_044, gelf: 12_201, http: 8_080, syslog: 514 };

/**
 * Imitates Logstash. It passes the lines from Docker's log drivers to the pipeline's outputs, and ignores all filters
 * except `json`.
 */
export class Logstash implements Server {
  readonly #plugins: readonly Plugin[];

  constructor(private readonly process: Process) {
    this.#plugins = pluginsOf(this.#pipeline);
  }

  get #pipeline(): string {
    const { argv, fs } = this.process;
    const at = argv.findIndex((word) => /^-[ef]$|^--config\.string$|^--path\.config$/.test(word));
    const given = argv[at + 1];
    if (at >= 0 && given !== undefined && /^-e|string$/.test(argv[at]!)) return given;
    const inFolder = (folder: string) => fs.list(folder).map((name) => `${folder}/${name}`);
    const places = at >= 0 && given !== undefined ? [given] : folders;
    return places
      .flatMap((place) => (fs.isFolder(place) ? inFolder(place) : [place]))
      .filter((path) => !path.endsWith('.yml'))
      .map((path) => fs.read(path) ?? '')
      .join('\n');
  }

  #of(section: string): readonly Plugin[] {
    return this.#plugins.filter((one) => one.section === section);
  }

  #inputAt(port: number): Plugin | undefined {
    return this.#of('input').find(({ name, options }) => Number(options.port ?? usualPorts[name]) === port);
  }

  listens(port: number): boolean {
    return port === 9_600 || this.#inputAt(port) !== undefined;
  }

  answer(port: number, { method, body, client, path }: HttpRequest): HttpReply {
    const line = driverLogEvent(method, body);
    const input = this.#inputAt(port);
    if (!line) {
      if (port === 9_600) return json(200, { host: this.process.hostname, version: '8.17.0', status: 'green' });
      if (input) this.#take({ message: body.trimEnd(), host: client });
      return { status: 200, body: input ? 'ok' : '' };
    }
    const { short_message: message, timestamp: at, ...more } = line;
    if (path === '/gelf' && input?.name === 'gelf')
      this.#take({ ...more, message, source_host: client, '@timestamp': String(at).replace(/(\.\d{3})\d*Z$/, '$1Z') });
    else if (path !== '/gelf') this.#take({ message: line.message, host: client });
    return { status: 200, body: '' };
  }

  /** Filters an event and sends it to all outputs. */
  #take(given: LogEvent): void {
    const { process } = this;
    let event: LogEvent = { '@version': '1', '@timestamp': logEventTime(process), ...given };
    for (const { name, options } of this.#of('filter')) if (name === 'json') event = withJson(event, options);
    for (const { name, options } of this.#of('output')) {
      if (name === 'stdout') process.stdout(`${shown(event, options.codec)}\n`);
      if (name !== 'elasticsearch') continue;
      const [place = 'localhost'] = [options.hosts ?? options.host].flat().map(String);
      indexLogEvent(process, place, datedIndexName(process, String(options.index ?? 'logstash-%{+YYYY.MM.dd}')), event);
    }
  }

  *work(): Generator<Wait, undefined, void> {
    const heart = this.#of('input').find(({ name }) => name === 'heartbeat');
    if (!heart) yield forever;
    for (;;) {
      yield sleep(this.process.sim, workInterval(Number(heart?.options.interval) * second, 60 * second));
      this.#take({ message: heart?.options.message ?? 'ok', host: this.process.hostname });
    }
  }
}

function withJson(event: LogEvent, { source = 'message', target }: Plugin['options']): LogEvent {
  try {
    const found = JSON.parse(String(event[String(source)])) as LogEvent;
    return target === undefined ? { ...event, ...found } : { ...event, [String(target)]: found };
  } catch {
    return { ...event, tags: ['_jsonparsefailure'] };
  }
}

/** Formats an event as JSON for the JSON codecs, and otherwise as `rubydebug` does, with right-aligned names. */
function shown(event: LogEvent, codec: unknown): string {
  if (codec === 'json' || codec === 'json_lines') return JSON.stringify(event);
  const pairs = Object.entries(event).filter(([, value]) => value !== undefined);
  const width = Math.max(...pairs.map(([name]) => name.length)) + 6;
  const lines = pairs.map(([name, value]) => {
    const text = name === '@timestamp' ? String(value) : JSON.stringify(value);
    return `${`"${name}"`.padStart(width)} => ${text}`;
  });
  return `{\n${lines.join(',\n')}\n}`;
}
