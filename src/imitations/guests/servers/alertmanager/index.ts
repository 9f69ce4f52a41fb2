import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { parse } from 'yaml';
import type { Guest, HttpReply, Server } from '../../../../simulation/daemon/guest';
import { json, parsePath } from '../../../../simulation/daemon/guests/http';
import type { Micros } from '../../../../simulation/runtime';
import { second, timestamp } from '../../../../simulation/runtime';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import type { Labels } from '../prometheus/promql';

interface Given {
  readonly labels?: Labels;
  readonly annotations?: Labels;
  readonly startsAt?: string;
  readonly endsAt?: string;
  readonly generatorURL?: string;
}

interface Route {
  readonly receiver?: string;
  readonly match?: Labels;
  readonly matchers?: readonly string[];
  readonly routes?: readonly Route[];
}

/** An alert without an end time expires if no server repeats it for this long. */
const patience = 300 * second;

/** Imitates Alertmanager. It stores the alerts that servers send, but sends no notifications. */
class Alertmanager implements Server {
  readonly #alerts = new Map<string, { readonly given: Given; readonly told: Micros; readonly end: Micros }>();

  constructor(private readonly process: Process) {}

  listens(port: number): boolean {
    return port === 9_093 || port === 9_094;
  }

  answer(_port: number, { method, path: whole, body }: HttpRequest): HttpReply {
    const { path } = parsePath(whole);
    const plain = (text: string, status = 200): HttpReply => ({ status, body: text });
    switch (path) {
      case '/-/healthy':
      case '/-/ready':
      case '/-/reload':
        return plain(path === '/-/reload' ? '' : 'OK');
      case '/metrics':
        return plain(
          `# TYPE alertmanager_alerts gauge\nalertmanager_alerts{state="active"} ${this.#active().length}\n`,
        );
      case '/api/v1/alerts':
      case '/api/v2/alerts': {
        const isOld = path.includes('v1');
        if (method === 'GET') return json(200, isOld ? { status: 'success', data: this.#active() } : this.#active());
        if (!this.#take(body)) return json(400, { code: 400, message: 'bad request' });
        return isOld ? json(200, { status: 'success' }) : plain('');
      }
      case '/api/v2/silences':
        return json(200, []);
      case '/api/v2/status':
        return json(200, { cluster: { status: 'ready', peers: [] }, config: { original: this.#file } });
      default:
        if (path !== '/') return plain('404 page not found\n', 404);
        return {
          status: 200,
          headers: { 'content-type': 'text/html; charset=utf-8' },
          body: '<!DOCTYPE html>\n<html lang="en">\n    <head>\n        <title>Alertmanager</title>\n    </head>\n</html>\n',
        };
    }
  }

  get #file(): string {
    const { argv, fs } = this.process;
    const given = argv.map((word) => /^--?config\.file=(.*)$/.exec(word)?.[1]).find(Boolean);
    return fs.read(given ?? '/etc/alertmanager/alertmanager.yml') ?? '';
  }

  /** Stores the alerts of a JSON body and drops those whose end time has passed. Returns false for an invalid body. */
  #take(body: string): boolean {
    const { now } = this.process.sim;
    let all: unknown;
    try {
      all = JSON.parse(body);
    } catch {
      return false;
    }
    if (!Array.isArray(all)) return false;
    for (const given of all.map((one) => Object(one) as Given)) {
      const key = JSON.stringify(Object.entries(given.labels ?? {}).sort());
      const startsAt = given.startsAt ?? this.#alerts.get(key)?.given.startsAt ?? timestamp(now);
      const left = Date.parse(given.endsAt ?? '') - Date.parse(timestamp(now));
      // Go writes an unset time as the year 1.
      const isOpen = Number.isNaN(left) || String(given.endsAt).startsWith('0001');
      const end = now + (isOpen ? patience : left * 1_000);
      if (end <= now) this.#alerts.delete(key);
      else this.#alerts.set(key, { given: { ...given, startsAt }, told: now, end });
    }
    return true;
  }

  #active(): readonly object[] {
    const { now } = this.process.sim;
    const { route = {} } = (parse(this.#file) ?? {}) as { readonly route?: Route };
    return [...this.#alerts]
      .filter(([, { end }]) => now < end)
      .map(([key, { given, told, end }]) => ({
        annotations: given.annotations ?? {},
        endsAt: timestamp(end),
        fingerprint: bytesToHex(sha256(utf8ToBytes(key))).slice(0, 16),
        receivers: [{ name: receiverOf(route, given.labels ?? {}) }],
        startsAt: given.startsAt,
        status: { inhibitedBy: [], silencedBy: [], state: 'active' },
        updatedAt: timestamp(told),
        generatorURL: given.generatorURL ?? '',
        labels: given.labels ?? {},
      }));
  }
}

/** Returns the receiver of the innermost route that matches an alert's labels. */
function receiverOf({ receiver = '', routes = [] }: Route, labels: Labels): string {
  const found = routes.find(({ match = {}, matchers = [] }) => {
    const pairs = [...Object.entries(match), ...matchers.map((one) => one.split(/\s*=\s*/) as [string, string])];
    return pairs.every(([name, value]) => labels[name] === String(value).replace(/^"(.*)"$/, '$1'));
  });
  return found ? receiverOf({ receiver, ...found }, labels) : receiver;
}

export const alertmanager: Guest = { servers: { alertmanager: { open: ({ process }) => new Alertmanager(process) } } };
