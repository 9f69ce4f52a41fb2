import type { Guest, HttpReply, Memory, Server } from '../../../../simulation/daemon/guest';
import { goError, parsePath, unknownReply } from '../../../../simulation/daemon/guests/http';
import { second } from '../../../../simulation/runtime';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import type { Labels } from '../prometheus/promql';

interface Series {
  readonly name: string;
  /** The labels, with their values still escaped. */
  readonly labels: Labels;
  readonly value: number;
}

/** A metric family: all series of one metric, including a histogram's `_bucket`, `_count` and `_sum`. */
interface Family {
  HELP?: string;
  TYPE: string;
  readonly series: Series[];
}

type Families = Map<string, Family>;

/** Parses metrics in Prometheus's text format. Returns an error message if they are invalid. */
function readMetrics(text: string, common: Labels): Families | string {
  const families: Families = new Map();
  const familyOf = (name: string) =>
    families.get(name) ?? families.set(name, { TYPE: 'untyped', series: [] }).get(name)!;
  const lines = text.split('\n').map((line) => line.replace(/^[ \t]+/, ''));
  for (const [index, line] of lines.entries()) {
    const mistake = (why: string) => `text format parsing error in line ${index + 1}: ${why}`;
    const [, kind, described = '', words = ''] = /^#\s*(HELP|TYPE)\s+(\S+)\s+(.*)/.exec(line) ?? [];
    if (kind) familyOf(described)[kind as 'HELP' | 'TYPE'] = words;
    if (/^(?:#|$)/.test(line)) continue;
    if (index === lines.length - 1) return mistake('unexpected end of input stream');
    const [, name, pairs = '', word = '', time] =
      /^([a-z_:][\w:]*)(?: *\{(.*)\})?[ \t]*([^ \t]*)[ \t]*(.*)/i.exec(line) ?? [];
    if (!name) return mistake('invalid metric name');
    const value = /^$|\s/.test(word) ? Number.NaN : Number(word.replace(/inf$/i, 'Infinity'));
    if (Number.isNaN(value) && word !== 'NaN') return mistake(`expected float as value, got ${JSON.stringify(word)}`);
    if (time)
      return 'pushed metrics are invalid or inconsistent with existing metrics: pushed metrics must not have timestamps';
    const own = [...pairs.matchAll(/\b(\w+) *= *"((?:[^"\\]|\\.)*)"/g)].map((pair) => pair.slice(1));
    const stem = name.replace(/_(?:bucket|count|sum)$/, '');
    const isPart = /histogram|summary/.test(families.get(stem)?.TYPE ?? '');
    familyOf(isPart ? stem : name).series.push({ name, labels: { ...Object.fromEntries(own), ...common }, value });
  }
  return families;
}

const byName = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number => (a < b ? -1 : 1);

function lineOf({ name, labels, value }: Series): string {
  const pairs = Object.entries({ instance: '', ...labels }).sort(byName);
  const isPlain = value === 0 || (Math.abs(value) >= 1e-4 && Math.abs(value) < 1e6);
  const shown = isPlain
    ? value
    : value
        .toExponential()
        .replace(/(?<=e.)(?=\d$)/, '0')
        .replace(/^I/, '+I')
        .replace('inity', '');
  return `${name}{${pairs.map(([label, text]) => `${label}="${text}"`).join()}} ${shown}\n`;
}

/** Formats groups of metrics as `/metrics` shows them. */
function pageOf(groups: readonly Families[]): string {
  const texts = new Map<string, string>();
  for (const [name, { HELP, TYPE, series }] of groups.flatMap((group) => [...group])) {
    const head = `${HELP ? `# HELP ${name} ${HELP}\n` : ''}# TYPE ${name} ${TYPE}\n`;
    if (series.length > 0) texts.set(name, (texts.get(name) ?? head) + series.map(lineOf).join(''));
  }
  return [...texts]
    .sort(byName)
    .map(([, text]) => text)
    .join('');
}

/** Imitates Prometheus's Pushgateway. It serves the metrics that scripts have pushed until its container exits. */
class Pushgateway implements Server {
  readonly #groups = new Map<string, Families>();

  constructor(private readonly process: Process) {}

  answer(_port: number, { method, path: whole, body }: HttpRequest): HttpReply {
    const { path } = parsePath(whole);
    if (/^\/-\/(?:healthy|ready)$/.test(path)) return { status: 200, body: 'OK' };
    if (path === '/metrics') return { status: 200, body: pageOf([...this.#groups.values()]) };
    const [, job, rest = ''] = /^\/metrics\/job\/([^/]+)(.*?)\/?$/.exec(path) ?? [];
    if (!job || path.includes('@base64')) return unknownReply;
    if (!/^(?:DELETE|POST|PUT)$/.test(method)) return goError(405, 'Method Not Allowed');
    if (rest.split('/').length % 2 === 0) return goError(400, `odd number of components in label string "${rest}"`);
    const pairs = [...`/job/${job}${rest}`.matchAll(/\/([^/]*)\/([^/]*)/g)]
      .map(([, name, text]) => [name!, JSON.stringify(text).slice(1, -1)] as const)
      .sort(byName);
    const key = JSON.stringify(pairs);
    if (method === 'DELETE') {
      this.#groups.delete(key);
      return { status: 202, body: '' };
    }
    const labels = Object.fromEntries(pairs);
    const pushed = readMetrics(body, labels);
    if (typeof pushed === 'string') return goError(400, pushed);
    const name = 'push_time_seconds';
    pushed.set(name, { TYPE: 'gauge', series: [{ name, labels, value: this.process.sim.now / second }] });
    this.#groups.set(key, new Map([...((method === 'POST' && this.#groups.get(key)) || []), ...pushed]));
    return { status: 200, body: '' };
  }

  memory(): Memory {
    return [...this.#groups].map(([key, families]) => [key, pageOf([families])]);
  }

  recall(groups: Memory): void {
    for (const [key, page] of groups) {
      const families = readMetrics(page, {});
      if (typeof families !== 'string') this.#groups.set(key, families);
    }
  }
}

export const pushgateway: Guest = { servers: { pushgateway: { open: ({ process }) => new Pushgateway(process) } } };
