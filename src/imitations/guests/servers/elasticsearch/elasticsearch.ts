import { parseDocument } from 'yaml';
import type { HttpReply, Server } from '../../../../simulation/daemon/guest';
import { parsePath } from '../../../../simulation/daemon/guests/http';
import { isOlderVersion } from '../../../../simulation/daemon/images/releases';
import { stripPrefixLength } from '../../../../simulation/network/address';
import { hashText } from '../../../../simulation/runtime/hash';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { hostAddresses, httpRequest } from '../../../../simulation/unix';
import { basicAccount } from '../../../../simulation/unix/programs/accounts/passwords';
import type { Document, Index } from './search';
import { elasticId, elasticPrettyJson, matchesIndex, search } from './search';

const file = '/usr/share/elasticsearch/data/indices.json';
const official =
  /^(?:docker\.elastic\.co\/elasticsearch\/|(?:docker\.io\/)?(?:library\/)?)elasticsearch:(?:[89]|\d\d)\./;
const settingsFile = '/usr/share/elasticsearch/config/elasticsearch.yml';

/** Versions before 5 name a node after a comic-book character. */
const heroes = (
  'Angel Banshee Beast Bishop Blade Cable Colossus Cyclops Dazzler Domino Electro Falcon Forge Gambit Havok Hawkeye Iceman Jubilee Kang Loki ' +
  'Magneto Mantis Medusa Mystique Namor Nova Polaris Quasar Quicksilver Rhino Rogue Sandman Sentry Storm Sunspot Thor Tigra Ultron Venom Vision Warlock Wasp'
).split(' ');

/** The Lucene version in a late release of each major version of Elasticsearch. */
const lucenes: Readonly<Record<number, string>> = {
  1: '4.10.4',
  2: '5.5.4',
  5: '6.6.1',
  6: '7.7.3',
  7: '8.11.3',
  8: '9.12.0',
  9: '10.1.0',
};

interface Node {
  readonly name: string;
  readonly address: string;
}

type Query = ReadonlyMap<string, string>;
type Row = Readonly<Record<string, string | number>>;

/** Imitates Elasticsearch and OpenSearch: cluster nodes, indices and their documents. */
export class Elasticsearch implements Server {
  readonly #version: string;
  readonly #isOpenSearch: boolean;
  /** The parsed contents of `elasticsearch.yml`. */
  readonly #written: unknown;

  constructor(
    private readonly process: Process,
    private readonly image = '',
  ) {
    const { env, fs } = process;
    const document = parseDocument(fs.read(settingsFile) ?? '');
    this.#written = document.errors.length > 0 ? {} : document.contents?.toJSON();
    this.#isOpenSearch = env.has('OPENSEARCH_VERSION');
    this.#version = env.get('OPENSEARCH_VERSION') ?? env.get('ELASTICSEARCH_VERSION') ?? '8.18.0';
  }

  get #major(): number {
    return this.#isOpenSearch ? 7 : Number.parseInt(this.#version, 10);
  }

  /** Looks up a setting in the environment, then on the command line, then in `elasticsearch.yml`. */
  #setting(name: string): string | undefined {
    const { env, argv } = this.process;
    const written = this.#major < 5 ? undefined : settingIn(this.#written, name);
    const flag = new RegExp(`^(?:-E|-Des\\.|--)?${name.replaceAll('.', '\\.')}=(.*)$`);
    return env.get(name) ?? argv.map((word) => flag.exec(word)?.[1]).find((value) => value !== undefined) ?? written;
  }

  get #cluster(): string {
    return this.#setting('cluster.name') ?? (this.#major < 5 ? 'elasticsearch' : 'docker-cluster');
  }

  get #self(): Node {
    const { hostname, sandbox } = this.process;
    const address =
      (sandbox?.endpoints ?? []).map((one) => stripPrefixLength(one.address)).find(Boolean) ?? '127.0.0.1';
    const usual =
      this.#major < 5 && !this.#isOpenSearch ? heroes[(hashText(hostname) >>> 0) % heroes.length]! : hostname;
    return { name: this.#setting('node.name') ?? usual, address };
  }

  /** This node plus the seed hosts that respond and have the same cluster name. */
  get #nodes(): readonly Node[] {
    const own = this.#self;
    const nodes = new Map([[own.address, own]]);
    const seeds = this.#setting('discovery.seed_hosts') ?? this.#setting('discovery.zen.ping.unicast.hosts') ?? '';
    for (const seed of seeds.split(/[\s,]+/).filter(Boolean))
      for (const address of hostAddresses(this.process, seed.replace(/:\d+$/, ''))) {
        if (nodes.has(address)) continue;
        const outcome = this.process.http(address, 9_200, httpRequest('/_simulated/node'));
        if (outcome.kind !== 'answer' || outcome.status !== 200) continue;
        const { name, cluster } = JSON.parse(outcome.body) as { readonly name?: string; readonly cluster?: string };
        if (name !== undefined && cluster === this.#cluster) nodes.set(address, { name, address });
      }
    return [...nodes.values()].sort((a, b) => (a.address < b.address ? -1 : 1));
  }

  /** The log line that reports the node as started, in the format of its version. */
  get startedLine(): string {
    const [{ name, address }, cluster] = [this.#self, this.#cluster];
    const time = '{{time %Y-%m-%dT%H:%M:%S,%3N}}';
    if (this.#major < 5) return `[${time.replace('T', ' ')}][INFO ][${'node'.padEnd(25)}] [${name}] started`;
    if (this.#major < 7 || this.#isOpenSearch)
      return `[${time}][INFO ][${`o.${this.#isOpenSearch ? 'o' : 'e'}.n.Node`.padEnd(25)}] [${name}] started`;
    if (this.#major < 8)
      return `{"type": "server", "timestamp": "${time}Z", "level": "INFO", "component": "o.e.n.Node", "cluster.name": "${cluster}", "node.name": "${name}", "message": "started" }`;
    const node = [
      name,
      elasticId(name),
      elasticId(address),
      name,
      address,
      `${address}:9300`,
      'cdfhilmrstw',
      this.#version,
    ];
    return `{"@timestamp":"${time.replace(',', '.')}Z", "log.level": "INFO", "message":"started {${node.join('}{')}}", "ecs.version": "1.2.0","service.name":"ES_ECS","event.dataset":"elasticsearch.server","process.thread.name":"main","log.logger":"org.elasticsearch.node.Node","elasticsearch.node.name":"${name}","elasticsearch.cluster.name":"${cluster}"}`;
  }

  /**
   * True if the node enables security by default and so requires a login: it runs Elastic's image, version 8 or later,
   * and its settings are known and don't mention security.
   */
  get #securesItself(): boolean {
    const { env, argv } = this.process;
    if (this.#major < 8 || !official.test(this.image) || typeof (this.#written ?? '') !== 'object') return false;
    const said = [...env.keys(), env.get('ES_JAVA_OPTS'), ...argv, JSON.stringify(this.#written)].join();
    return Object.keys(this.#written!).length > 0 && !/security|ES_PATH_CONF/i.test(said);
  }

  /**
   * Returns true if the port may use TLS. A single node that enables security by default also enables TLS, unless it
   * finds existing data or can't write its settings.
   */
  speaksTls(port: number): boolean {
    if (this.#isOpenSearch)
      return (
        port === 9_200 && this.#hasSecurityPlugin && this.#setting('plugins.security.ssl.http.enabled') !== 'false'
      );
    return port === 9_200 && (this.#securesItself || this.#setting('xpack.security.http.ssl.enabled') === 'true');
  }

  /** True if TLS is certain to be on, because the settings enable it or the node is a new single node. */
  get #refusesPlain(): boolean {
    if (this.#isOpenSearch) return this.#adminPassword !== undefined;
    if (!this.#securesItself)
      return ['enabled', 'http.ssl.enabled'].every((name) => this.#setting(`xpack.security.${name}`) === 'true');
    const { machine, fs } = this.process;
    const places = [...(machine?.mounts ?? []).map(({ target }) => target), ...(machine?.given ?? [])];
    return (
      this.#setting('discovery.type') === 'single-node' &&
      ['node.roles', 'path.data'].every((name) => this.#setting(name) === undefined) &&
      !fs.isReadOnly?.(settingsFile) &&
      !places.some((place) => place.startsWith('/usr/share/elasticsearch'))
    );
  }

  answer(port: number, request: HttpRequest): HttpReply {
    if (request.isPlain && this.speaksTls(port) && this.#refusesPlain) return { status: 200, body: '', raw: '' };
    const { path, query } = parsePath(request.path);
    if (path === '/_simulated/node') return reply(200, { name: this.#self.name, cluster: this.#cluster }, query);
    if (!this.#admits(request))
      return {
        status: 401,
        body: 'Unauthorized',
        headers: { 'WWW-Authenticate': 'Basic realm="OpenSearch Security"' },
      };
    const denial = this.#denial(request);
    if (denial) return this.#refusal(401, 'security_exception', `${denial} for REST request [${request.path}]`);
    if (path === '/') return reply(200, this.#welcome(), new Map([['pretty', '']]));
    if (path.startsWith('/_c') || path.startsWith('/_nodes')) return this.#state(path, query);
    // These built-in accounts accept any password, so setting a new one has no effect.
    if (/^\/_security\/user\/(?:kibana|\w+_system)\/_password$/.test(path) && /^P[OU]/.test(request.method))
      return reply(200, {}, query);
    const [first = this.#self] = this.#nodes;
    // The cluster's first node stores all documents, and the other nodes forward requests to it.
    if (first.address !== this.#self.address) {
      const outcome = this.process.http(first.address, port, request);
      if (outcome.kind === 'answer') return outcome;
    }
    return this.#documents(path.split('/').slice(1), query, request);
  }

  /**
   * Returns the reason why authentication fails, if it does. Only the password of `elastic` is checked: API keys and
   * other built-in accounts pass, and so does any password if the node generated its own.
   */
  #denial({ headers: { authorization } }: HttpRequest): string | undefined {
    const { env, fs } = this.process;
    const secret = env.get('ELASTIC_PASSWORD_FILE');
    const password = secret ? fs.read(secret)?.trimEnd() : env.get('ELASTIC_PASSWORD');
    const isOn = this.#setting('xpack.security.enabled') ?? String(this.#major >= 8);
    if ((password === undefined && !this.#securesItself) || isOn !== 'true') return undefined;
    if (!authorization)
      return this.#setting('xpack.security.authc.anonymous.roles') ? undefined : 'missing authentication credentials';
    if (password === undefined) return undefined;
    const [user = '', given] = basicAccount(authorization) ?? [];
    const isKnown = user === 'elastic' ? given === password : /^(?:kibana|\w+_system|)$/.test(user);
    return isKnown ? undefined : `unable to authenticate user [${user}]`;
  }

  get #hasSecurityPlugin(): boolean {
    return ![this.process.env.get('DISABLE_SECURITY_PLUGIN'), this.#setting('plugins.security.disabled')].includes(
      'true',
    );
  }

  /** The password of OpenSearch's `admin`. Undefined unless the image is certain to set up security by itself. */
  get #adminPassword(): string | undefined {
    const { env, fs } = this.process;
    const password = env.get('OPENSEARCH_INITIAL_ADMIN_PASSWORD');
    const hasOwnSettings =
      env.get('DISABLE_INSTALL_DEMO_CONFIG') === 'true' ||
      ['opensearch.yml', 'opensearch-security'].some((name) => fs.exists(`/usr/share/opensearch/config/${name}`));
    // An image derived from the official one may lack the security plugin.
    const isOfficial = this.image.includes('opensearchproject/opensearch');
    if (!isOfficial || password === undefined || !this.#hasSecurityPlugin || hasOwnSettings) return undefined;
    // Releases before 2.12 ignore `OPENSEARCH_INITIAL_ADMIN_PASSWORD`.
    return isOlderVersion(this.#version, '2.12') ? 'admin' : password;
  }

  /** Returns true if OpenSearch accepts a request's login. Accounts other than `admin` pass with any password. */
  #admits({ path, headers: { authorization } }: HttpRequest): boolean {
    const password = this.#adminPassword;
    if (password === undefined || path.startsWith('/_plugins/_security/health')) return true;
    const [user, given] = basicAccount(authorization ?? '') ?? [];
    return authorization !== undefined && (user !== 'admin' || given === password);
  }

  #welcome(): unknown {
    const { name } = this.#self;
    const number = this.#version;
    const lucene_version = lucenes[this.#major] ?? lucenes[9];
    const version = this.#isOpenSearch
      ? { distribution: 'opensearch', number, build_type: 'tar', build_snapshot: false, lucene_version: '9.12.1' }
      : this.#major < 6
        ? { number, build_snapshot: false, lucene_version }
        : { number, build_flavor: 'default', build_type: 'docker', build_snapshot: false, lucene_version };
    const tagline = this.#isOpenSearch ? 'The OpenSearch Project: https://opensearch.org/' : 'You Know, for Search';
    return { name, cluster_name: this.#cluster, cluster_uuid: elasticId(this.#cluster + name), version, tagline };
  }

  #state(path: string, query: Query): HttpReply {
    const nodes = this.#nodes;
    const indices = Object.entries(this.#indices);
    const shards = indices.length * (this.#major < 7 ? 5 : 1);
    const hasCopies = nodes.length > 1;
    const status = shards === 0 || hasCopies ? 'green' : 'yellow';
    const missing = hasCopies ? 0 : shards;
    const percent = shards === 0 || hasCopies ? 100 : 50;
    const count = nodes.length;
    if (path.startsWith('/_cluster/health'))
      return reply(
        200,
        {
          cluster_name: this.#cluster,
          status,
          timed_out: false,
          number_of_nodes: count,
          number_of_data_nodes: count,
          active_primary_shards: shards,
          active_shards: hasCopies ? 2 * shards : shards,
          relocating_shards: 0,
          initializing_shards: 0,
          unassigned_shards: missing,
          delayed_unassigned_shards: 0,
          number_of_pending_tasks: 0,
          number_of_in_flight_fetch: 0,
          task_max_waiting_in_queue_millis: 0,
          active_shards_percent_as_number: percent,
        },
        query,
      );
    const seconds = Math.floor(this.process.sim.now / 1_000_000);
    const time = new Date(seconds * 1_000).toISOString().slice(11, 19);
    const table = (rows: readonly Row[]): HttpReply => ({ status: 200, body: rowsText(rows, query) });
    if (path === '/_cat/health')
      return table([
        {
          epoch: seconds,
          timestamp: time,
          cluster: this.#cluster,
          status,
          'node.total': count,
          'node.data': count,
          shards: hasCopies ? 2 * shards : shards,
          pri: shards,
          relo: 0,
          init: 0,
          unassign: missing,
          pending_tasks: 0,
          max_task_wait_time: '-',
          active_shards_percent: `${percent.toFixed(1)}%`,
        },
      ]);
    if (path === '/_cat/nodes')
      return table(
        nodes.map(({ name, address }, index) => ({
          ip: address,
          'heap.percent': 32,
          'ram.percent': 61,
          cpu: 3,
          load_1m: '0.42',
          load_5m: '0.35',
          load_15m: '0.30',
          'node.role': this.#major < 7 ? 'mdi' : 'cdfhilmrstw',
          master: index === 0 ? '*' : '-',
          name,
        })),
      );
    if (path === '/_cat/master')
      return table(
        nodes.slice(0, 1).map(({ name, address }) => ({ id: elasticId(name), host: address, ip: address, node: name })),
      );
    if (path === '/_cat/indices')
      return table(
        indices.map(([index, documents]) => ({
          health: hasCopies ? 'green' : 'yellow',
          status: 'open',
          index,
          uuid: elasticId(index),
          pri: this.#major < 7 ? 5 : 1,
          rep: 1,
          'docs.count': Object.keys(documents).length,
          'docs.deleted': 0,
          'store.size': `${(0.2 + 4.1 * Object.keys(documents).length).toFixed(1)}kb`,
          'pri.store.size': `${(0.2 + 4.1 * Object.keys(documents).length).toFixed(1)}kb`,
        })),
      );
    const found = nodes.map((one) => [
      elasticId(one.name),
      { name: one.name, ip: one.address, version: this.#version },
    ]);
    return reply(
      200,
      { cluster_name: this.#cluster, ...(path.startsWith('/_nodes') && { nodes: Object.fromEntries(found) }) },
      query,
    );
  }

  get #indices(): Record<string, Index> {
    const kept = this.process.fs.read(file);
    return kept === undefined ? {} : (JSON.parse(kept) as Record<string, Index>);
  }

  #change(change: (indices: Record<string, Index>) => void): void {
    const indices = this.#indices;
    change(indices);
    this.process.fs.write(file, JSON.stringify(indices));
  }

  #refusal(status: number, type: string, reason: string): HttpReply {
    const cause = { type, reason };
    return reply(status, { error: { root_cause: [cause], ...cause }, status }, new Map());
  }

  /** Handles requests for an index and its documents, including `_bulk` and `_search`. */
  #documents(parts: readonly string[], query: Query, { method, body }: HttpRequest): HttpReply {
    const [name = '', kind, given] = parts;
    if (name === '_bulk' || kind === '_bulk') return this.#bulk(body, name, query);
    const action = parts.at(-1);
    const names = name.startsWith('_') ? [] : name.split(',').filter((one) => !/^\*?$/.test(one));
    const present = this.#indices;
    const isStrict = (query.get('ignore_unavailable') ?? 'false') === 'false';
    const missing = names.find((one) => isStrict && !one.includes('*') && !present[one]);
    if (action === '_search' || action === '_count') {
      if (missing !== undefined) return this.#missing(missing);
      return reply(200, search(present, names, query, body, action === '_count', this.#major), query);
    }
    if (/^(?:_(?!all$)|$)/.test(name))
      return reply(400, { error: `no handler found for uri [/${parts.join('/')}] and method [${method}]` }, query);
    const isKnown = present[name] !== undefined;
    if (kind === undefined || kind === '') {
      if (method === 'PUT' && isKnown)
        return this.#refusal(
          400,
          'resource_already_exists_exception',
          `index [${name}/${elasticId(name)}] already exists`,
        );
      if (method === 'PUT') {
        this.#change((indices) => {
          indices[name] = {};
        });
        return reply(200, { acknowledged: true, shards_acknowledged: true, index: name }, query);
      }
      if (missing !== undefined) return this.#missing(missing);
      const named = Object.keys(present).filter((index) => matchesIndex(names, index));
      if (method === 'DELETE') {
        const needsName = this.#setting('action.destructive_requires_name') ?? String(this.#major >= 8);
        if (needsName === 'true' && /\*|^_all$/.test(name))
          return this.#refusal(
            400,
            'illegal_argument_exception',
            'Wildcard expressions or all indices are not allowed',
          );
        this.#change((indices) => {
          for (const index of named) delete indices[index];
        });
        return reply(200, { acknowledged: true }, query);
      }
      const empty = { aliases: {}, mappings: {}, settings: {} };
      return reply(200, Object.fromEntries(named.map((index) => [index, empty])), query);
    }
    if (kind.startsWith('_') && !['_doc', '_create'].includes(kind)) return reply(200, { acknowledged: true }, query);
    if (method === 'GET' || method === 'HEAD' || method === 'DELETE') {
      const id = given ?? '';
      const document = present[name]?.[id];
      const place = { _index: name, ...(this.#major < 8 && { _type: kind }), _id: id };
      if (!document) return reply(404, { ...place, found: false }, query);
      if (method !== 'DELETE')
        return reply(200, { ...place, _version: document.version, found: true, _source: document.source }, query);
      this.#change((indices) => {
        delete indices[name]![id];
      });
      return reply(200, { ...place, _version: document.version + 1, result: 'deleted' }, query);
    }
    const source = parsed(body);
    if (source === undefined) return this.#refusal(400, 'mapper_parsing_exception', 'failed to parse');
    const { status, ...saved } = this.#save(name, kind, given, source);
    return reply(status, saved, query);
  }

  #missing(name: string): HttpReply {
    return this.#refusal(404, 'index_not_found_exception', `no such index [${name}]`);
  }

  #save(name: string, kind: string, given: string | undefined, source: unknown) {
    const before = this.#indices[name] ?? {};
    const id = given ?? elasticId(`${name}${Object.keys(before).length}`, 20);
    const version = (before[id]?.version ?? 0) + 1;
    const document: Document = { version, source };
    this.#change((indices) => {
      indices[name] = { ...indices[name], [id]: document };
    });
    return {
      _index: name,
      ...(this.#major < 8 && { _type: kind }),
      _id: id,
      _version: version,
      result: version === 1 ? 'created' : 'updated',
      _shards: { total: 2, successful: 1, failed: 0 },
      _seq_no: Object.keys(before).length,
      _primary_term: 1,
      status: version === 1 ? 201 : 200,
    };
  }

  #bulk(body: string, index: string, query: Query): HttpReply {
    const lines = body.split('\n').filter((line) => line.trim() !== '');
    const items: unknown[] = [];
    while (lines.length > 0) {
      const [action = 'index', place = {}] = Object.entries(parsed(lines.shift()!) ?? {})[0] ?? [];
      const { _index = index, _type = '_doc', _id } = place as Record<string, string | undefined>;
      if (action === 'delete') {
        this.#change((indices) => {
          delete indices[_index]?.[String(_id)];
        });
        items.push({ delete: { _index, _id, result: 'deleted', status: 200 } });
      } else {
        const source = parsed(lines.shift() ?? '');
        items.push({ [action]: this.#save(_index, _type, _id === undefined ? undefined : String(_id), source) });
      }
    }
    return reply(200, { took: 30, errors: false, items }, query);
  }
}

/**
 * Looks up a dotted setting name in parsed YAML, where keys may be nested or dotted. Skips values that contain `${`.
 */
function settingIn(settings: unknown, name: string): string | undefined {
  return Object.entries(Object(settings))
    .map(([key, value]) =>
      key === name
        ? String(value)
        : name.startsWith(`${key}.`)
          ? settingIn(value, name.slice(key.length + 1))
          : undefined,
    )
    .find((value) => value !== undefined && !value.includes('${'));
}

function parsed(text: string): object | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}

function reply(status: number, value: unknown, query: Query): HttpReply {
  const isPretty = query.has('pretty') && query.get('pretty') !== 'false';
  return {
    status,
    headers: { 'content-type': 'application/json; charset=UTF-8' },
    body: (isPretty ? elasticPrettyJson(value) : JSON.stringify(value)).replace(
      /(_as_number" ?: ?\d+)(?=[\s}])/,
      '$1.0',
    ),
  };
}

/** Formats rows as the `_cat` API does. Numbers are right-aligned, `?v` adds a header, and `?h` selects columns. */
function rowsText(rows: readonly Row[], query: Query): string {
  const [first = {}] = rows;
  const names = query.get('h')?.split(',') ?? Object.keys(first);
  const lines = rows.map((row) => names.map((name) => String(row[name] ?? '')));
  const all = query.has('v') ? [names, ...lines] : lines;
  const widths = names.map((_, at) => Math.max(...all.map((line) => line[at]!.length)));
  const isNumber = names.map((name) => typeof first[name] === 'number');
  return all
    .map((line) => {
      const cells = line.map((cell, at) => (isNumber[at] ? cell.padStart(widths[at]!) : cell.padEnd(widths[at]!)));
      return `${cells.join(' ').trimEnd()}\n`;
    })
    .join('');
}
