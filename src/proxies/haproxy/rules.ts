import { haproxyOwnAcl } from '../../formats/proxies/haproxy';
import type { HttpReply } from '../../simulation/daemon/guest';
import { parsePath } from '../../simulation/daemon/guests/http';
import { askedPath } from '../../simulation/daemon/guests/site';
import type { ProxyVisit } from '../../simulation/daemon/proxy-routes';
import { cidrsOverlap } from '../../simulation/network/ipam';
import type { HttpRequest } from '../../simulation/unix';
import { isLoggedIn } from '../../simulation/unix/programs/accounts/passwords';

export interface Line {
  readonly words: readonly string[];
  readonly number: number;
}

export interface Section {
  readonly kind: string;
  readonly name: string;
  readonly lines: readonly Line[];
}

type Headers = Readonly<Record<string, string>>;

/** Returns the arguments of each line that starts with `keyword`. */
export const keywordArguments = ({ lines }: Pick<Section, 'lines'>, keyword: string): string[][] =>
  lines.flatMap(({ words: [first, ...rest] }) => (first === keyword ? [rest] : []));

export const wordAfter = (words: readonly string[], word: string): string | undefined =>
  words[words.indexOf(word) + 1 || -1];

export const isAddressInNetwork = (address: string, network: string): boolean =>
  cidrsOverlap(network.includes('/') ? network : `${network}/32`, `${address}/32`);

export const haproxyPage = (status: number, title: string, text: string, more: Headers = {}): HttpReply => ({
  status,
  headers: { 'cache-control': 'no-cache', 'content-type': 'text/html', ...more },
  spellings: ['WWW-Authenticate'],
  body: `<html><body><h1>${status} ${title}</h1>\n${text}\n</body></html>\n`,
});

export const unauthorized = (realm: string): HttpReply =>
  haproxyPage(401, 'Unauthorized', 'You need a valid user and password to access this content.', {
    'www-authenticate': `Basic realm="${realm}"`,
  });

/** A placeholder response that HAProxy replaces with its metrics page. */
export const metricsPlaceholder: HttpReply = { status: 200, body: '' };

export const withHeader = (headers: Headers, name: string, value: string): Headers => ({
  ...headers,
  [name]: headers[name] === undefined ? value : `${headers[name]}, ${value}`,
});

export const cookiesOf = ({ headers }: HttpRequest): string[][] =>
  (headers.cookie ?? '').split(/; */).flatMap((pair) => (pair ? [pair.split(/=(.*)/s, 2)] : []));

/** HAProxy's predefined ACLs. */
const builtIn: Readonly<Record<string, string>> = {
  TRUE: 'always_true',
  HTTP: 'always_true',
  FALSE: 'always_false',
  LOCALHOST: 'src 127.0.0.0/8',
  METH_GET: 'method GET HEAD',
};
/** Maps format variables, such as `%ci`, to the equivalent sample fetches. */
const short: Readonly<Record<string, string>> = {
  ci: 'src',
  fp: 'dst_port',
  f: 'fe_name',
  b: 'be_name',
  s: 'srv_name',
  H: 'hostname',
  HM: 'method',
  HP: 'path',
  HU: 'url',
  ST: 'status',
};

export function regexOrNoMatch(text: string): RegExp {
  try {
    return new RegExp(text);
  } catch {
    return /(?!)/;
  }
}

const methodSuffix = /^[\w.]+?_(beg|end|reg|dom|sub|dir)\b/;
const knownMethod = /^(?:beg|end|reg|dom|sub|dir|str|found|bool)$/;
const comparison = /^(?:eq|ge|gt|le|lt|\d*:\d+)$/;
const negation = /^[!\s]+/;
const conditionTerm = /!?\s*\{[^}]*\}|(?:! )?\S+/g;
/** Matches the samples whose values follow from a route's own request. A real client may have others for the rest. */
const routeSample = /^(?:ssl_fc|dst_port|always_|path|url(?!_)|method)/;

/** Splits an ACL test such as `hdr(host) -i example.com` or `path_beg /api` into a sample, a match method and values. */
export function readTest([what = '', ...rest]: readonly string[]) {
  const ending = methodSuffix.exec(what)?.[1];
  const values = rest.filter((word, index) => !word.startsWith('-') && rest[index - 1] !== '-m');
  return { sample: ending ? what.replace(`_${ending}`, '') : what, method: ending ?? wordAfter(rest, '-m'), values };
}

/** Returns the alternatives of the condition after `if` or `unless`, each as its ACL names and `{ ... }` tests. */
function alternativesOf(words: readonly string[]): string[][] {
  const at = words.findIndex((word) => word === 'if' || word === 'unless');
  const text = at < 0 ? '' : words.slice(at + 1).join(' ');
  return text.split(/ (?:\|\||or) /i).map((group) => group.match(conditionTerm) ?? []);
}

function testsOfTerm(term: string, { lines }: Section): (readonly string[])[] {
  const name = term.replace(negation, '');
  const named = lines.filter(({ words }) => words[0] === 'acl' && words[1] === name).map(({ words }) => words.slice(2));
  const own = name.startsWith('{') ? name.slice(1, -1) : (builtIn[name] ?? name.replace(/^METH_/, 'method '));
  return named.length > 0 ? named : [own.trim().split(/\s+/)];
}

/** Returns the tests in braces in a rule's condition. */
export const inlineTests = (words: readonly string[]): string[][] =>
  alternativesOf(words)
    .flat()
    .map((term) => term.replace(negation, ''))
    .flatMap((term) => (term.startsWith('{') ? [term.slice(1, -1).trim().split(/\s+/)] : []));

/** Returns the names in a rule's condition that are neither predefined nor defined by an `acl` line. */
export const undefinedAcls = (words: readonly string[], { lines }: Section): string[] =>
  alternativesOf(words)
    .flat()
    .map((term) => term.replace(negation, ''))
    .filter((name) => !name.startsWith('{') && !haproxyOwnAcl.test(name))
    .filter((name) => !lines.some((line) => line.words[0] === 'acl' && line.words[1] === name));

/** Returns all tests that a rule's condition refers to. */
export const testsOfCondition = (words: readonly string[], section: Section): (readonly string[])[] =>
  alternativesOf(words).flatMap((terms) => terms.flatMap((term) => testsOfTerm(term, section)));

/**
 * A request passing through HAProxy's rules. `ignores` is called for each rule or sample fetch that isn't simulated.
 */
export class Passage {
  /** Sample values that don't come from the request, such as `dst_port`. */
  readonly facts = new Map([
    ['always_true', '1'],
    ['always_false', '0'],
  ]);
  #reply: HttpReply | undefined;

  constructor(
    public request: HttpRequest,
    private readonly sections: readonly Section[],
    private readonly env: ReadonlyMap<string, string>,
    private readonly ignores: (what: string) => void,
    readonly visit?: ProxyVisit,
  ) {}

  /** Evaluates a sample expression such as `req.hdr(host),lower`. */
  #sample(text: string): string {
    const [, name = '', argument = '', rest = ''] = /^(?:req\.)?([\w.]*)(?:\(([^)]*)\))?(.*)/.exec(text)!;
    const { request } = this;
    const header = (headers: Headers = {}) => headers[argument.toLowerCase()] ?? '';
    const samples: Readonly<Record<string, () => string | undefined>> = {
      hdr: () => header(this.#reply?.headers ?? request.headers),
      fhdr: () => header(request.headers),
      'res.hdr': () => header(this.#reply?.headers),
      cook: () => cookiesOf(request).find(([key]) => key === argument)?.[1],
      method: () => request.method,
      path: () => askedPath(request),
      url: () => request.path,
      'capture.req.uri': () => request.path,
      base: () => request.headers.host + askedPath(request),
      query: () => request.path.split('?')[1],
      url_param: () => parsePath(request.path).query.get(argument),
      src: () => request.client ?? '127.0.0.1',
      status: () => String(this.#reply?.status),
      str: () => argument,
      env: () => this.env.get(argument),
      http_auth: () => {
        const users = this.sections
          .filter((one) => one.name === argument)
          .flatMap((one) => keywordArguments(one, 'user'));
        const lines = users.map(([user, kind, secret]) => `${user}:${kind === 'password' ? '' : '{PLAIN}'}${secret}`);
        if (lines.some((line) => /:\$[56]\$/.test(line))) this.ignores('passwords with SHA-2');
        return String(Number(isLoggedIn(lines, request.headers.authorization)));
      },
    };
    let value = Object.hasOwn(samples, name) ? (samples[name]!() ?? '') : this.facts.get(name);
    if (value === undefined) this.ignores(name);
    for (const [, converter, number, sign = ''] of rest.matchAll(/,(\w+)(?:\((?:(\d+),(.))?[^)]*\))?/g)) {
      if (converter === 'lower') value = value?.toLowerCase();
      else if (converter === 'field') value = value?.split(sign)[Number(number) - 1];
      else this.ignores(converter!);
    }
    return value ?? '';
  }

  /** Expands samples such as `%[src]` and `%ci` in a format string. */
  #filled(format = ''): string {
    return format.replace(/%(?:\[([^\]]*)\]|([A-Za-z]+)|%)/g, (_, sample?: string, letters?: string) =>
      (sample ?? letters) ? this.#sample(sample ?? short[letters!] ?? letters!) : '%',
    );
  }

  /** Evaluates an ACL test. */
  #fits(test: readonly string[]): boolean {
    const [what = '', ...rest] = test;
    const { sample, method: sign, values } = readTest(test);
    const value = this.#sample(sample);
    const isExact =
      sample !== 'src' && knownMethod.test(sign ?? 'str') && !values.some((word) => comparison.test(word));
    if (!isExact) this.visit?.unknown.add(sample.replace(/[(,].*/, ''));
    if (rest.includes('-f')) this.ignores('-f');
    if (values.length === 0) return value !== '' && (sign === 'found' || value !== '0');
    const isSmall = rest.includes('-i');
    const [own, others] = isSmall ? [value.toLowerCase(), values.map((one) => one.toLowerCase())] : [value, values];
    return others.some((one) => {
      if (what === 'src') return isAddressInNetwork(own, one);
      if (sign === 'beg') return own.startsWith(one);
      if (sign === 'end') return own.endsWith(one);
      if (sign === 'sub') return own.includes(one);
      if (sign === 'dom') return `.${own.replace(/:\d+$/, '')}.`.includes(`.${one}.`);
      if (sign === 'dir') return `${own}/`.includes(`/${one.replace(/^\/|\/$/g, '')}/`);
      return sign === 'reg' ? regexOrNoMatch(one).test(own) : own === one;
    });
  }

  /**
   * Evaluates the condition after `if` or `unless`. Its ACL names and `{ ... }` tests are ANDed, and `||` separates
   * alternatives.
   */
  holds(words: readonly string[], section: Section): boolean {
    const found = alternativesOf(words).some((terms) =>
      terms.every((term) => testsOfTerm(term, section).some((test) => this.#fits(test)) !== term.startsWith('!')),
    );
    return found !== words.includes('unless');
  }

  /** Returns true if a request rule applies. A trial request passes the rules that guard a route. */
  #applies(words: readonly string[], section: Section): boolean {
    const { visit } = this;
    if (!visit) return this.holds(words, section);

    const [action = ''] = words;
    const samples = testsOfCondition(words, section).map((test) => readTest(test).sample);
    if (action === 'auth' || (action === 'deny' && samples.includes('src'))) {
      visit.guards.add(action === 'auth' ? 'login' : 'allow list');
      return false;
    }
    if (!this.holds(words, section)) return false;

    const isFinal = action === 'deny' || action === 'return' || action === 'redirect';
    // A rule that refuses the trial's own path or method may let a real client's pass.
    const isSure = action === 'deny' ? samples.length === 0 : samples.every((sample) => routeSample.test(sample));
    if (!isFinal || isSure) return true;

    visit.unknown.add(`http-request ${action}`);
    return false;
  }

  /** Applies a header rule. Returns undefined if the rule isn't about headers. */
  #headers(headers: Headers, [action, given = '', first = '', second]: readonly string[]): Headers | undefined {
    const name = given.toLowerCase();
    const { [name]: old, ...others } = headers;
    if (action === 'set-header') return { ...others, [name]: this.#filled(first) };
    if (action === 'add-header') return withHeader(headers, name, this.#filled(first));
    if (action === 'del-header') return others;
    if (action !== 'replace-header' && action !== 'replace-value') return undefined;
    return old === undefined ? headers : { ...headers, [name]: this.#replaced(old, first, second) };
  }

  /** If the pattern matches, replaces the whole text, not only the matching part. */
  #replaced(text: string, pattern: string, replacement = ''): string {
    const found = regexOrNoMatch(pattern).exec(text);
    return found ? this.#filled(replacement).replace(/\\(\d)/g, (_, at) => found[at] ?? '') : text;
  }

  /**
   * Applies a section's `http-request` rules, then its `redirect` lines. Returns a response if a rule ends the request.
   */
  enter(section: Section): HttpReply | undefined {
    for (const words of keywordArguments(section, 'http-request')) {
      if (!this.#applies(words, section)) continue;
      if (words[0] === 'allow') break;
      const reply = this.#apply(words, section);
      if (reply) return reply;
    }
    for (const words of this.#oldRules(section, 'req')) if (this.holds(words, section)) this.#apply(words, section);
    const moved = keywordArguments(section, 'redirect').find((words) => this.#applies(['redirect', ...words], section));
    return moved && this.#apply(['redirect', ...moved], section);
  }

  /** Converts HAProxy 1's `reqadd` or `rspadd` lines to `add-header` rules. */
  #oldRules({ lines }: Section, start: 'req' | 'rsp'): string[][] {
    return lines.flatMap(({ words: [word = '', header = '', ...condition] }) => {
      if (word === `${start}add`) return [['add-header', ...header.split(/:\s*(.*)/, 2), ...condition]];
      if (word.startsWith(start)) this.ignores(word);
      return [];
    });
  }

  #apply(words: readonly string[], section: Section): HttpReply | undefined {
    const { request } = this;
    const [action = '', first = '', second = ''] = words;
    const after = (word: string) => wordAfter(words, word);
    const path = askedPath(request);
    const query = request.path.slice(path.length);
    const headers = this.#headers(request.headers, words);
    if (headers) this.request = { ...request, headers };
    else if (action === 'set-path') this.request = { ...request, path: this.#filled(first) + query };
    else if (action === 'replace-path')
      this.request = { ...request, path: this.#replaced(path, first, second) + query };
    else if (action === 'use-service' && first === 'prometheus-exporter') return metricsPlaceholder;
    else if (action === 'auth') return unauthorized(after('realm') ?? section.name);
    else if (action === 'deny')
      return {
        ...haproxyPage(403, 'Forbidden', 'Request forbidden by administrative rules.'),
        ...(Number(after('deny_status')) && { status: Number(after('deny_status')), body: '' }),
        ...(after('deny_status') === '429' &&
          haproxyPage(429, 'Too Many Requests', 'You have sent too many requests in a given amount of time.')),
      };
    else if (action === 'return')
      return {
        status: Number(after('status') ?? 200),
        headers: { 'content-type': after('content-type') ?? 'text/plain' },
        body: after('string') ?? this.#filled(after('lf-string')),
      };
    else if (action === 'redirect') {
      const value = this.#filled(second);
      const start = first === 'scheme' ? `${value}://${request.headers.host ?? ''}` : value.replace(/^\/$/, '');
      const location = first === 'location' ? value : start + request.path;
      const status = Number(after('code')) || 302;
      const isLasting = status === 301 || status === 308;
      return { status, headers: { location, ...(!isLasting && { 'cache-control': 'no-cache' }) }, body: '' };
    } else if (!/^(?:capture|set-log-level)$/.test(action)) this.ignores(`http-request ${action}`);
    return undefined;
  }

  /** Applies a section's `http-response` rules to a server's response. */
  leave(section: Section, reply: HttpReply): HttpReply {
    this.#reply = reply;
    for (const words of [...keywordArguments(section, 'http-response'), ...this.#oldRules(section, 'rsp')]) {
      if (!this.holds(words, section)) continue;
      const headers = this.#headers(this.#reply.headers ?? {}, words);
      const spellings: string[] = [...(this.#reply.spellings ?? []), words[1] ?? ''];
      if (headers) this.#reply = { ...this.#reply, headers, spellings };
      else this.ignores(`http-response ${words[0]}`);
    }
    return this.#reply;
  }
}
