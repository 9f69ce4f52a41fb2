import { arrayOrEmpty, jsonScalarText } from '../../../../formats/json';
import type { Neighbours } from '../../../../simulation/daemon/containers/network/neighbours';
import type { Guest, HttpReply, Memory, Server } from '../../../../simulation/daemon/guest';
import { json, parsePath, unknownReply } from '../../../../simulation/daemon/guests/http';
import { fieldsOf, parseObjectOrEmpty } from '../../../../simulation/daemon/guests/json-file';
import { second } from '../../../../simulation/runtime';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { optionValue } from '../../../../simulation/unix/option-value';
import type { Labels } from '../prometheus/promql';
import { matcher, QueryError, unquoted } from '../prometheus/promql';
import { parsePrometheusDuration } from '../prometheus/rules';

interface Entry {
  readonly stream: Labels;
  /** The timestamp in nanoseconds. */
  readonly time: bigint;
  readonly line: string;
}

/** Matches the images of log shippers, which would send lines to a real Loki. */
const shippers = /promtail|alloy|grafana\/agent|vector|fluent|logstash|otel|opentelemetry/;

/** Since Loki 3, a stream's `service_name` comes from the first of these labels that it has. */
const serviceLabels = 'service_name service app application name container container_name component workload job';

const quoted = /"(?:\\.|[^"\\])*"|`[^`]*`/.source;
const logQuery = new RegExp(
  `^\\s*\\{((?:\\s*\\w+\\s*[=!~]+\\s*(?:${quoted})\\s*,?)+)\\}((?:\\s*[|!][=~]\\s*(?:${quoted}))*)\\s*$`,
);
const condition = new RegExp(`(\\w*)\\s*([=!~|]+)\\s*(${quoted})`, 'g');

/**
 * Explains a limit of the simulation. The status is 200, as a real Loki would accept the request, so scripts that only
 * check the status continue.
 */
const lacks = (what: string): HttpReply => ({ status: 200, body: `The simulated Loki ${what}\n`, gap: 'Loki API' });

/** Compiles a query of label matchers and line filters into a predicate. Throws a `QueryError` for any other query. */
function filterOf(text: string): (entry: Entry) => boolean {
  const [, labels, lines] = logQuery.exec(text) ?? [];
  if (labels === undefined) throw new QueryError();
  const tests = [...(labels + lines).matchAll(condition)].map(([, label, sign = '', word = '']) => {
    const value = unquoted(word);
    if (!label && sign[1] === '=') return ({ line }: Entry) => line.includes(value) === (sign[0] === '|');
    const fits = label ? matcher(sign, value) : matcher(sign.replace('|', '='), `.*(?:${value}).*`);
    return ({ line, stream }: Entry) => fits(label ? (stream[label] ?? '') : line);
  });
  return (entry) => tests.every((test) => test(entry));
}

/** Parses a query's time, given in seconds, in nanoseconds or as a date, into nanoseconds. */
function momentOf(text: string): bigint {
  if (/^\d{11,}$/.test(text)) return BigInt(text);
  const milliseconds = /^[\d.]+$/.test(text)
    ? Number(text) * 1_000
    : /Z$|[+-]\d\d:\d\d$/.test(text) && Date.parse(text);
  if (milliseconds === false || !Number.isFinite(milliseconds)) throw new QueryError();
  return BigInt(Math.round(milliseconds)) * 1_000_000n;
}

/** Imitates Loki. It keeps the lines that clients push as JSON until its container exits. */
class Loki implements Server {
  #entries: readonly Entry[] = [];

  constructor(
    private readonly process: Process,
    private readonly neighbours: Neighbours,
    private readonly image = '',
  ) {}

  answer(_port: number, { method, path: whole, body }: HttpRequest): HttpReply {
    const { argv, fs } = this.process;
    const { path, query } = parsePath(whole);
    const [, call, label] =
      /^\/loki\/api\/v1\/(push|labels?|series|query_range|label\/(\w+)\/values)$/.exec(path) ?? [];
    const settings = fs.read(optionValue(argv, '-config.file', '--config.file') ?? '');
    // Tenants aren't simulated.
    if (!call || /^auth_enabled:\s*true/m.test(settings ?? '')) return unknownReply;
    if (call === 'push') return method === 'POST' ? this.#push(body) : unknownReply;
    try {
      return this.#read(call, label, new Map([...parsePath(`?${body}`).query, ...query]));
    } catch (error) {
      if (error instanceof QueryError) return lacks('knows only queries with labels and filters of lines');
      throw error;
    }
  }

  memory(): Memory {
    const streams = this.#entries.map(({ stream, time, line }) => ({ stream, values: [[`${time}`, line]] }));
    return streams.length > 0 ? [['push', JSON.stringify({ streams })]] : [];
  }

  recall(pushes: Memory): void {
    for (const [, body] of pushes) this.#push(body);
  }

  #push(body: string): HttpReply {
    const added: Entry[] = [];
    for (const one of arrayOrEmpty(parseObjectOrEmpty(body).streams).map(fieldsOf)) {
      const labels = new Map(
        Object.entries(fieldsOf(one.stream)).map(([name, value]) => [name, jsonScalarText(value)]),
      );
      if (labels.size === 0) return lacks('takes only streams with labels');
      const service = serviceLabels
        .split(' ')
        .map((name) => labels.get(name))
        .find(Boolean);
      if (!/:v?[012]\./.test(this.image)) labels.set('service_name', service ?? 'unknown_service');
      const stream = Object.fromEntries([...labels].sort(([a], [b]) => (a < b ? -1 : 1)));
      for (const [time, line] of arrayOrEmpty(one.values).map(arrayOrEmpty)) {
        if (typeof time !== 'string' || !/^\d{19}$/.test(time) || typeof line !== 'string')
          return lacks('takes only lines with a text of nanoseconds as their time');
        added.push({ stream, time: BigInt(time), line });
      }
    }
    if (added.length === 0) return lacks('takes only JSON with streams and their values');
    if (this.#entries.length + added.length > 10_000) return lacks('keeps 10,000 lines');
    this.#entries = [...this.#entries, ...added];
    return { status: 204, body: '' };
  }

  get #hasShippers(): boolean {
    const services = [...(this.neighbours.swarm('a manager')?.all('service') ?? [])];
    const tasks = services.map(({ Spec }) => Spec.TaskTemplate);
    const images = [
      ...tasks.map(({ ContainerSpec }) => ContainerSpec?.Image ?? ''),
      ...this.neighbours.usage(this.process.sim.now).map(({ image }) => image),
    ];
    return images.some((one) => shippers.test(one)) || tasks.some(({ LogDriver }) => LogDriver?.Name?.includes('loki'));
  }

  #read(call: string, label: string | undefined, query: ReadonlyMap<string, string>): HttpReply {
    const isRange = call === 'query_range';
    const now = BigInt(this.process.sim.now) * 1_000n;
    const end = query.get('end') ? momentOf(query.get('end')!) : now + 1n;
    const since = BigInt(Math.round(parsePrometheusDuration(query.get('since'), 3_600 * second))) * 1_000n;
    const start = query.get('start') ? momentOf(query.get('start')!) : end - since;
    const text = query.get('query') ?? query.get('match[]') ?? '';
    const fits = text || isRange ? filterOf(text) : () => true;
    const found = this.#entries.filter((one) => one.time >= start && one.time < end && fits(one));
    if ((found.length === 0 || !text) && this.#hasShippers)
      return lacks('gets no lines from log shippers and log drivers');
    const streamsOf = (all: readonly Entry[]) => [...new Set(all.map(({ stream }) => JSON.stringify(stream)))].sort();
    const success = (data: unknown) => json(200, { status: 'success', data });
    if (call === 'series') return success(streamsOf(found).map((one) => JSON.parse(one)));
    if (!isRange) {
      const words = new Set(
        found.flatMap(({ stream }) =>
          Object.entries(stream).flatMap(([name, value]) => (label ? (name === label ? value : []) : name)),
        ),
      );
      return success(words.size > 0 ? [...words].sort() : undefined);
    }
    const order = query.get('direction')?.toLowerCase() === 'forward' ? 1 : -1;
    const shown = found.sort((a, b) => Number(a.time - b.time) * order).slice(0, Number(query.get('limit')) || 100);
    const result = streamsOf(shown).map((key) => ({
      stream: JSON.parse(key),
      values: shown.filter(({ stream }) => JSON.stringify(stream) === key).map(({ time, line }) => [`${time}`, line]),
    }));
    return success({ resultType: 'streams', result });
  }
}

export const loki: Guest = {
  servers: { loki: { open: ({ process, neighbours, image }) => new Loki(process, neighbours, image) } },
};
