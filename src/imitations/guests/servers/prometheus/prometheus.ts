import { parse, parseDocument } from 'yaml';
import type { Neighbours } from '../../../../simulation/daemon/containers/network/neighbours';
import type { HttpReply, Server } from '../../../../simulation/daemon/guest';
import { json, parsePath } from '../../../../simulation/daemon/guests/http';
import { workInterval } from '../../../../simulation/daemon/guests/site';
import type { Micros } from '../../../../simulation/runtime';
import { second, timestamp } from '../../../../simulation/runtime';
import type { HttpRequest, Process, Wait } from '../../../../simulation/unix';
import { hostAddresses, httpRequest, sleep } from '../../../../simulation/unix';
import { exporterMayLackMetric, momentHeader } from '../exporters';
import type { Labels, Past, Sample, Value } from './promql';
import { numberText, Query, QueryError, readNumber } from './promql';
import type { Relabel } from './relabel';
import { relabelled } from './relabel';
import type { Alert } from './rules';
import { Alerts, parsePrometheusDuration, readRuleGroups } from './rules';
import type { SwarmRole } from './swarm-targets';
import { swarmTargets } from './swarm-targets';

/** The part of Prometheus's configuration that discovers servers: statically, by DNS or through the swarm. */
interface Places {
  readonly static_configs?: readonly { readonly targets?: readonly string[]; readonly labels?: Labels }[];
  readonly dns_sd_configs?: readonly { readonly names?: readonly string[]; readonly port?: number }[];
  readonly dockerswarm_sd_configs?: readonly {
    readonly role?: SwarmRole;
    readonly host?: string;
    readonly port?: number;
  }[];
  readonly relabel_configs?: readonly Relabel[];
}

interface Job extends Places {
  readonly job_name?: string;
  readonly metrics_path?: string;
  readonly scheme?: string;
  readonly honor_labels?: boolean;
}

interface Settings {
  readonly global?: { readonly evaluation_interval?: string };
  readonly rule_files?: readonly string[];
  readonly scrape_configs?: readonly Job[];
  readonly alerting?: { readonly alertmanagers?: readonly Places[] };
}

interface Target {
  readonly labels: Labels;
  readonly address: string;
  readonly path: string;
  readonly url: string;
  /** True if labels on the scraped page override the target's (`honor_labels`). */
  readonly isHonored: boolean;
  /** The scraped page, or undefined if the target is down. */
  readonly text: string | undefined;
}

/** The targets and rules used for one evaluation. */
interface Present {
  readonly targets: readonly Target[];
  readonly groups: ReturnType<typeof readRuleGroups>;
}

/** Refuses a query. The imitation knows only a part of the language, so the real server may accept it. */
const refusal = (error: string): HttpReply => ({
  ...json(400, { status: 'error', errorType: 'bad_data', error }),
  gap: 'PromQL',
});

/** Imitates Prometheus. It reports whether its configured targets are up, and queries their current metrics. */
export class Prometheus implements Server {
  constructor(
    private readonly process: Process,
    private readonly neighbours: Neighbours,
  ) {}

  readonly #alerts = new Alerts();

  get #path(): string {
    const given = this.process.argv.map((word) => /^--?config\.file=(.*)$/.exec(word)?.[1]).find(Boolean);
    return given ?? '/etc/prometheus/prometheus.yml';
  }

  /** The configuration file's text, as read at startup or at the last reload. */
  #text: string | undefined;

  get #file(): string {
    this.#text ??= this.process.fs.read(this.#path) ?? '';
    return this.#text;
  }

  /** Rereads the configuration file. Returns an error message and keeps the old text if the file is invalid. */
  #reload(): string | undefined {
    const text = this.process.fs.read(this.#path) ?? '';
    const [mistake] = parseDocument(text).errors;
    if (!mistake) this.#text = text;
    return mistake && `parsing YAML file ${this.#path}: ${mistake.message.split('\n')[0]}`;
  }

  hears(signal: number): boolean {
    if (signal === 1) this.#reload();
    return signal === 1;
  }

  get #settings(): Settings {
    return (parse(this.#file) ?? {}) as Settings;
  }

  /**
   * Discovers the targets of a job or an Alertmanager list. Returns all labels of each, and the labels that its samples
   * keep.
   */
  #found(places: Places, first: Labels = {}): readonly { readonly all: Labels; readonly labels: Labels }[] {
    const { static_configs = [], dns_sd_configs = [], dockerswarm_sd_configs = [], relabel_configs = [] } = places;
    const fixed = static_configs.flatMap(({ targets = [], labels = {} }) =>
      targets.map((address) => ({ __address__: address, ...labels })),
    );
    const named = dns_sd_configs.flatMap(({ names = [], port = 80 }) =>
      names.flatMap((name) =>
        hostAddresses(this.process, name).map((address) => ({ __address__: `${address}:${port}` })),
      ),
    );
    const inSwarm = dockerswarm_sd_configs.flatMap(({ role = 'tasks', host = '', port = 80 }) => {
      const swarm = this.#swarmAt(host);
      return swarm ? swarmTargets(swarm, role, port) : [];
    });
    return [...fixed, ...named, ...inSwarm].flatMap((one) => {
      const all = relabelled({ ...first, ...one }, relabel_configs);
      if (!all?.__address__) return [];
      const own = Object.entries({ instance: all.__address__, ...all }).filter(([name]) => !name.startsWith('__'));
      return [{ all, labels: Object.fromEntries(own) }];
    });
  }

  /**
   * Returns the swarm reached through the engine's socket, which only root may open, or through a proxy for a manager's
   * socket.
   */
  #swarmAt(host: string): ReturnType<Neighbours['swarm']> {
    const { machine, user } = this.process;
    const [, proxy] = /^(?:tcp|https?):\/\/([^:/]+)/.exec(host) ?? [];
    if (proxy) return hostAddresses(this.process, proxy).length > 0 ? this.neighbours.swarm('a manager') : undefined;
    const hasSocket = machine?.mounts.some(({ target }) => target.endsWith('docker.sock')) ?? false;
    return hasSocket && user === 'root' ? this.neighbours.swarm('here') : undefined;
  }

  #targets(): readonly Target[] {
    const found = (this.#settings.scrape_configs ?? []).flatMap((job) => {
      const { job_name = '', metrics_path = '/metrics', scheme = 'http' } = job;
      return this.#found(job, { job: job_name, __metrics_path__: metrics_path, __scheme__: scheme }).map((one) => ({
        ...one,
        isHonored: job.honor_labels === true,
      }));
    });
    // Merge targets that were discovered more than once.
    const places = new Map(
      found.map(({ all, labels, isHonored }) => {
        const { __address__: address = '', __metrics_path__: path = '', __scheme__: scheme } = all;
        const place = { labels, address, path, isHonored, url: `${scheme}://${address}${path}` };
        return [JSON.stringify(place), place];
      }),
    );
    return [...places.values()].map((one) => ({ ...one, text: this.#scraped(one.address, one.path) }));
  }

  /**
   * Scrapes a target's metrics, now or `at` an earlier time. Returns undefined if the target is down or can't report
   * that time.
   */
  #scraped(instance: string, path: string, at?: Micros): string | undefined {
    const [host = '', port = '80'] = instance.split(':');
    if (host === 'localhost' && port === '9090') return '';
    const address = /^[\d.]+$/.test(host) ? host : hostAddresses(this.process, host)[0];
    const headers: Labels = at === undefined ? {} : { [momentHeader]: `${at}` };
    const outcome = address
      ? this.process.http(address, Number(port), httpRequest(path, { headers, isConfigured: true }))
      : undefined;
    if (outcome?.kind !== 'answer' || outcome.status !== 200) return undefined;
    return at === undefined || outcome.headers[momentHeader] ? outcome.body : undefined;
  }

  /** Returns a counter's samples at the start of a range, or at the first scrape if that was later. */
  #past({ targets }: Present, name: string, range: string): ReturnType<Past> {
    const { sim, processes } = this.process;
    const length = parsePrometheusDuration(range, 0);
    if (length <= 0) throw new QueryError(`the simulated Prometheus doesn't know the range [${range}]`);
    const at = Math.max(sim.now - length, processes.get(1)!.started);
    const samples = targets.flatMap((target) => {
      if (samplesOf(name, target).length === 0) return [];
      const text = this.#scraped(target.address, target.path, at);
      if (text === undefined) throw new QueryError(`the simulated Prometheus doesn't know the past of ${name}`);
      return samplesOf(name, { ...target, text });
    });
    return { samples: sim.now - at < 15 * second ? undefined : samples, seconds: length / second };
  }

  answer(_port: number, { method, path: whole, body }: HttpRequest): HttpReply {
    const { path, query } = parsePath(whole);
    const asked = query.get('query') ?? parsePath(`?${body}`).query.get('query') ?? '';
    const success = (data: unknown): HttpReply => json(200, { status: 'success', data });
    const plain = (text: string, status = 200): HttpReply => ({ status, body: text });
    switch (path) {
      case '/':
        return { status: 302, headers: { location: '/query' }, body: '<a href="/query">Found</a>.\n\n' };
      case '/-/healthy':
        return plain('Prometheus Server is Healthy.\n');
      case '/-/ready':
        return plain('Prometheus Server is Ready.\n');
      case '/-/reload': {
        if (method === 'GET') return plain('Only POST or PUT requests allowed.\n', 405);
        if (!this.process.argv.includes('--web.enable-lifecycle')) return plain('Lifecycle API is not enabled.', 403);
        const mistake = this.#reload();
        return mistake ? plain(`failed to reload config: ${mistake}\n`, 500) : plain('');
      }
      case '/metrics':
        return plain(
          '# HELP prometheus_ready Whether Prometheus startup was fully completed.\n# TYPE prometheus_ready gauge\nprometheus_ready 1\n',
        );
      case '/api/v1/targets':
        return success({ activeTargets: this.#targets().map((one) => this.#shown(one)), droppedTargets: [] });
      case '/api/v1/query':
        return this.#queried(asked);
      case '/api/v1/query_range':
        return refusal('the simulated Prometheus keeps no series: use /api/v1/query');
      case '/api/v1/status/config':
        return success({ yaml: this.#file });
      case '/api/v1/alerts':
        return success({ alerts: this.#alertsNow() });
      case '/api/v1/rules':
        return success({ groups: this.#rules() });
      case '/api/v1/label/job/values':
        return success([...new Set(this.#targets().map(({ labels }) => labels.job))].sort());
      default:
        if (path.startsWith('/api/')) return { ...plain('404 page not found\n', 404), gap: 'Prometheus API' };
        return {
          status: 200,
          headers: { 'content-type': 'text/html; charset=utf-8' },
          body: '<!doctype html>\n<html lang="en">\n  <head>\n    <title>Prometheus Time Series Collection and Processing Server</title>\n  </head>\n</html>\n',
        };
    }
  }

  #shown({ labels, address, url, text }: Target): unknown {
    const { job } = labels;
    const why = `Get "${url}": dial tcp ${address}: connect: connection refused`;
    return {
      discoveredLabels: { __address__: address, __metrics_path__: url.replace(/^\w+:\/\/[^/]*/, ''), job },
      labels,
      scrapePool: job,
      scrapeUrl: url,
      globalUrl: url,
      lastError: text === undefined ? why : '',
      lastScrape: timestamp(this.process.sim.now),
      lastScrapeDuration: 0.0021,
      health: text === undefined ? 'down' : 'up',
      scrapeInterval: '15s',
      scrapeTimeout: '10s',
    };
  }

  /**
   * Evaluates a query at the current time. `within` lists the recording rules being evaluated, to detect cycles. Throws
   * a `QueryError`.
   */
  #evaluate(text: string, present = this.#present, within: readonly string[] = []): Value {
    const samples = (name: string): readonly Sample[] => {
      if (within.includes(name)) throw new QueryError(`${name} is made of its own values of the past`);
      const recorded = present.groups.flatMap(({ rules }) => rules.filter(({ record }) => record === name));
      const own = recorded.flatMap((rule) => {
        const value = this.#evaluate(rule.expr, present, [...within, name]);
        const all = typeof value === 'number' ? [{ metric: {}, value }] : value;
        return all.map((one) => ({ ...one, metric: { __name__: name, ...one.metric, ...rule.labels } }));
      });
      const all = [...own, ...present.targets.flatMap((target) => samplesOf(name, target))];
      if (all.length === 0 && present.targets.some(({ text = '' }) => exporterMayLackMetric(name, text)))
        throw new QueryError(`the simulated exporters don't have ${name}`);
      return all;
    };
    const past: Past = (name, range) => this.#past(present, name, range);
    return new Query(text, samples, this.process.sim.now / second, past).evaluate();
  }

  #queried(text: string): HttpReply {
    const now = this.process.sim.now / second;
    let value: Value;
    try {
      value = this.#evaluate(text);
    } catch (error) {
      if (!(error instanceof QueryError)) throw error;
      return refusal(error.message);
    }
    const pair = (one: number) => [now, numberText(one)];
    const data =
      typeof value === 'number'
        ? { resultType: 'scalar', result: pair(value) }
        : { resultType: 'vector', result: value.map((one) => ({ metric: one.metric, value: pair(one.value) })) };
    return json(200, { status: 'success', data });
  }

  #groups(): Present['groups'] {
    return readRuleGroups(this.process, this.#path, this.#settings.rule_files ?? []);
  }

  get #present(): Present {
    return { targets: this.#targets(), groups: this.#groups() };
  }

  /** Evaluates all rule groups, and returns them in the format of `/api/v1/rules`. */
  #rules() {
    const { now } = this.process.sim;
    const present = this.#present;
    const evaluate = (text: string) => this.#evaluate(text, present);
    return present.groups.map((group) => ({
      name: group.name,
      file: group.file,
      rules: group.rules.map((rule) => {
        const { alerts, trouble } = this.#alerts.of(group, rule, now, evaluate);
        const state = ['firing', 'pending'].find((one) => alerts.some((alert) => alert.state === one)) ?? 'inactive';
        const own = {
          state,
          duration: parsePrometheusDuration(rule.for, 0) / second,
          annotations: rule.annotations ?? {},
          alerts,
        };
        return {
          ...(rule.alert && own),
          name: rule.alert ?? rule.record,
          query: rule.expr,
          labels: rule.labels ?? {},
          health: trouble === undefined ? 'ok' : 'err',
          ...(trouble !== undefined && { lastError: trouble }),
          lastEvaluation: timestamp(now),
          type: rule.alert ? 'alerting' : 'recording',
        };
      }),
      interval: this.#interval / second,
    }));
  }

  #alertsNow(): readonly Alert[] {
    return this.#rules().flatMap(({ rules }) => rules.flatMap((rule) => rule.alerts ?? []));
  }

  get #interval(): Micros {
    return workInterval(parsePrometheusDuration(this.#settings.global?.evaluation_interval, 0), 60 * second);
  }

  /** Evaluates the rules periodically, and sends alerts to the configured Alertmanagers. */
  *work(): Generator<Wait, undefined, void> {
    let told: readonly Alert[] = [];
    while (this.#groups().some(({ rules }) => rules.some(({ alert }) => alert))) {
      yield sleep(this.process.sim, this.#interval);
      const firing = this.#alertsNow().filter(({ state }) => state === 'firing');
      const endsAt = timestamp(this.process.sim.now);
      const over = told.filter(
        (one) => !firing.some(({ labels }) => JSON.stringify(labels) === JSON.stringify(one.labels)),
      );
      told = firing;
      const all = [...firing, ...over.map((one) => ({ ...one, endsAt }))];
      if (all.length > 0) this.#tell(all.map(({ activeAt, ...one }) => ({ ...one, startsAt: activeAt })));
    }
  }

  #tell(alerts: readonly object[]): void {
    for (const { all } of (this.#settings.alerting?.alertmanagers ?? []).flatMap((one) => this.#found(one))) {
      const [host = '', port = '9093'] = all.__address__!.split(':');
      const [address] = hostAddresses(this.process, host);
      const headers = { 'content-type': 'application/json' };
      if (address)
        this.process.http(
          address,
          Number(port),
          httpRequest('/api/v2/alerts', { method: 'POST', headers, body: JSON.stringify(alerts) }),
        );
    }
  }
}

function samplesOf(name: string, { labels, text, isHonored }: Target): readonly Sample[] {
  if (name === 'up') return [{ metric: { __name__: name, ...labels }, value: text === undefined ? 0 : 1 }];
  const lines = (text ?? '').matchAll(/^([a-zA-Z_:][\w:]*)(?:\{(.*)\})? (\S+)$/gm);
  return [...lines].flatMap(([, own, given = '', value]) => {
    if (own !== name) return [];
    const more = [...given.matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g)].map(
      ([, label = '', word]) =>
        [isHonored || !labels[label] ? label : `exported_${label}`, word!.replace(/\\(["\\])/g, '$1')] as const,
    );
    const all = Object.entries({ __name__: name, ...labels, ...Object.fromEntries(more) });
    return [{ metric: Object.fromEntries(all.filter(([, word]) => word !== '')), value: readNumber(value) }];
  });
}
