import type { DnsRcode, DnsRecord } from '../../../api';
import type { Micros } from '../../runtime';
import { hashText } from '../../runtime/hash';

export interface UpstreamRecord {
  readonly type: string;
  readonly ttl: number;
  readonly data: string;
}

/** An upstream server's response for a name: records, an error code or silence. */
export type UpstreamEntry = readonly UpstreamRecord[] | 'SERVFAIL' | 'REFUSED' | 'silence';

export interface UpstreamAnswer {
  readonly rcode: DnsRcode;
  readonly answers: readonly DnsRecord[];
  readonly authority: readonly DnsRecord[];
  /** The AA flag. Engine 20.10 accepts an authoritative NXDOMAIN as final (DISC-27). */
  readonly authoritative: boolean;
}

export interface Exchange {
  /** The server's answer, or undefined if none arrives. */
  readonly answer: UpstreamAnswer | undefined;
  /** The time until the answer or an error arrives. Infinity if the query is lost. */
  readonly took: Micros;
}

/** The behaviour of the upstream servers: they answer (`on`), fail at once (`off`) or drop queries (`silent`). */
export type UpstreamMode = 'on' | 'off' | 'silent';

/** The example names that the upstream resolvers served in the recordings of real clusters. */
const exampleNames: Readonly<Record<string, UpstreamEntry>> = (() => {
  const site: readonly UpstreamRecord[] = [
    { type: 'A', ttl: 300, data: '203.0.113.10' },
    { type: 'AAAA', ttl: 300, data: '2001:db8::10' },
    { type: 'MX', ttl: 300, data: '10 mail.example.test.' },
    { type: 'TXT', ttl: 300, data: '"hello"' },
  ];
  const docker: readonly UpstreamRecord[] = [{ type: 'A', ttl: 300, data: '203.0.113.20' }];
  return {
    'example.test.': site,
    'www.example.test.': site,
    'big.example.test.': Array.from({ length: 60 }, (_, index) => ({
      type: 'A',
      ttl: 300,
      data: `203.0.113.${index + 1}`,
    })),
    'servfail.example.test.': 'SERVFAIL',
    'refused.example.test.': 'REFUSED',
    'slow.example.test.': 'silence',
    // Docker's own tutorial starts with a service that pings docker.com.
    'docker.com.': docker,
    'download.docker.com.': docker,
    'get.docker.com.': docker,
    'hub.docker.com.': docker,
    'www.docker.com.': docker,
  };
})();

/** Matches plausible public site names. The simulation can't check them, so it assumes that they exist. */
const site =
  /^(?:[a-z0-9-]+\.){1,3}(?:com|org|net|edu|gov|info|io|dev|app|co|ai|cloud|sh|tech|xyz|eu|us|uk|de|fr|nl|es|it|pl|br|in|cn|jp|kr|ru|at|au|be|ca|ch|cz|dk|fi|no|pt|se|ar|bg|by|cl|ee|gr|hk|hr|hu|id|ie|il|ir|kz|lt|lv|me|mx|ng|nz|pe|ph|pk|ro|rs|sg|si|sk|th|tr|tv|tw|ua|vn|za|(?:ac|co|com|edu|gov|net|org)\.[a-z]{2})\.$/;

/** Returns a stable made-up address for a public site name, or undefined for other names. */
export function siteAddress(name: string): string | undefined {
  return site.test(name) ? `203.0.113.${30 + (hashText(name) % 50)}` : undefined;
}

/** Resolves a name in a wildcard test domain: to its embedded address, as in `shop.10.0.0.5.nip.io`, or to loopback. */
export function wildcardAddress(name: string): string | undefined {
  const within = /(?:^|[.-])((?:\d{1,3}[.-]){3}\d{1,3})\.(?:(?:nip|sslip|xip)\.io|traefik\.me)$/.exec(name)?.[1];
  const isHome = /\.localhost$|(?:^|\.)(?:localtest|lvh|traefik|vcap)\.me$/.test(name);
  return within?.replaceAll('-', '.') ?? (isHome ? '127.0.0.1' : undefined);
}

const usualServer = '192.168.99.1';
/**
 * Matches the public resolvers that users pass to `--dns`. They answer unless custom upstream servers are configured.
 */
export const publicResolvers =
  /^(?:8\.8\.(?:8\.8|4\.4)|1\.(?:1\.1|0\.0)\.1|9\.9\.9\.9|114\.114\.114\.114|223\.5\.5\.5|208\.67\.222\.222)$/;

/** The maximum length of a CNAME chain within the zone. */
const longestChain = 8;

export interface StoredUpstream {
  readonly servers: readonly string[];
  readonly mode: UpstreamMode;
  readonly latency: Micros;
  readonly authoritative: boolean;
  readonly names: Readonly<Record<string, UpstreamEntry>>;
}

/**
 * The DNS servers outside the cluster. They serve one zone, and are the only source of NXDOMAIN for other names
 * (DISC-21). They can be switched off, or cut off from single nodes.
 */
export class Upstream {
  /** The addresses that answer. Queries to other addresses are dropped. */
  servers: readonly string[];
  /** False while a fault makes all upstream servers unreachable. */
  on = true;
  mode: UpstreamMode = 'on';
  /** The time from query to answer. */
  latency: Micros = 0;
  authoritative = false;
  #names = new Map<string, UpstreamEntry>();
  /** The parent domains of known names, which answer NOERROR without records. */
  #parents = new Set<string>();
  /** True if queries get lost, so that the resolver times out on each server (DISC-25). */
  isUnreachable = false;
  /** True if public resolvers such as 9.9.9.9 answer too. */
  hasPublicServers = true;
  readonly #unreachableFrom = new Set<string>();

  constructor(servers: readonly string[] = [usualServer]) {
    this.servers = servers;
    this.setNames(new Map(Object.entries(exampleNames)));
  }

  get state(): StoredUpstream {
    const { servers, mode, latency, authoritative } = this;
    return { servers, mode, latency, authoritative, names: Object.fromEntries(this.#names) };
  }

  restore({ names, ...rest }: StoredUpstream): void {
    Object.assign(this, rest);
    this.setNames(new Map(Object.entries(names)));
  }

  /** The zone's entries, by lower-case name with its final dot. */
  get names(): ReadonlyMap<string, UpstreamEntry> {
    return this.#names;
  }

  setNames(names: ReadonlyMap<string, UpstreamEntry>): void {
    this.#names = new Map(names);
    this.#parents = new Set();
    for (const name of names.keys()) {
      for (let dot = name.indexOf('.'); dot >= 0 && dot < name.length - 1; dot = name.indexOf('.', dot + 1)) {
        this.#parents.add(name.slice(dot + 1));
      }
    }
  }

  /** True if a node can reach the outside network. */
  reaches(node: string): boolean {
    return this.on && this.mode === 'on' && !this.#unreachableFrom.has(node);
  }

  setReachable(node: string, reachable: boolean): void {
    if (reachable) this.#unreachableFrom.delete(node);
    else this.#unreachableFrom.add(node);
  }

  /** Returns one server's response to a node's query. */
  ask(node: string, server: string, name: string, type: string): Exchange {
    if (this.isUnreachable) return lost;
    if (!this.on || this.mode === 'off' || this.#unreachableFrom.has(node)) return { answer: undefined, took: 0 };
    const isThere =
      this.servers.includes(server) ||
      (this.hasPublicServers && this.servers.join() === usualServer && publicResolvers.test(server));
    if (this.mode === 'silent' || !isThere) return lost;
    const answer = this.#answer(name, type);
    return answer ? { answer, took: this.latency } : lost;
  }

  /** Makes up a DNS record for a public site. Returns undefined for an unknown subdomain of a name in the zone. */
  #site(name: string): UpstreamEntry | undefined {
    const parts = name.split('.');
    const isBelow = parts.some((_, at) => this.#names.has(parts.slice(at).join('.')));
    const data = isBelow
      ? undefined
      : (wildcardAddress(name.slice(0, -1).replace(/.*\.localhost$/, '')) ?? siteAddress(name));
    return data === undefined ? undefined : [{ type: 'A', ttl: 300, data }];
  }

  #answer(question: string, type: string): UpstreamAnswer | undefined {
    const { authoritative } = this;
    const answers: DnsRecord[] = [];
    let name = question;
    for (let step = 0; step < longestChain; step++) {
      const entry = this.#names.get(name.toLowerCase()) ?? this.#site(name.toLowerCase());
      if (entry === 'silence') return undefined;
      if (entry === 'SERVFAIL' || entry === 'REFUSED') {
        return { rcode: entry, answers: [], authority: [], authoritative: false };
      }
      if (!entry) {
        if (this.#parents.has(name.toLowerCase())) break;
        return { rcode: 'NXDOMAIN', answers, authority: [rootAuthority], authoritative };
      }
      const found = entry.filter((record) => record.type === type || type === 'ANY');
      answers.push(...found.map((record) => ({ name, ...record })));
      const alias = entry.find((record) => record.type === 'CNAME');
      if (found.length > 0 || !alias) break;
      answers.push({ name, ...alias });
      name = alias.data;
    }
    return { rcode: 'NOERROR', answers, authority: [], authoritative };
  }
}

const lost: Exchange = { answer: undefined, took: Number.POSITIVE_INFINITY };

const rootAuthority: DnsRecord = {
  name: '.',
  type: 'SOA',
  ttl: 900,
  data: 'a.root. h.root. 1 1800 900 604800 86400',
};
