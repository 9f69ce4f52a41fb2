import {
  addressBits,
  formatAddress,
  formatPrefix,
  parseAddress,
  parsePrefix,
} from '../../../../simulation/network/ipam/prefix';

/** The source or destination of a rule. An empty string means any. */
export interface End {
  readonly address: string;
  readonly port: string;
  /** The name of an application profile, used instead of a port. */
  readonly app: string;
}

/** A ufw rule, for IPv4, IPv6 or both. */
export interface Rule {
  readonly action: string;
  readonly isRoute: boolean;
  readonly isOut: boolean;
  /** The incoming and outgoing network interfaces. */
  readonly in: string;
  readonly out: string;
  readonly log: string;
  readonly protocol: string;
  readonly from: End;
  readonly to: End;
  readonly comment: string;
}

/** An error whose message ufw prints after `ERROR:`. */
export class UfwError extends Error {}

export function throwUfwError(why = 'Invalid syntax'): never {
  throw new UfwError(why);
}

/** The `/etc/services` names that are common in firewall rules. */
const services = new Map(
  `ftp=21/tcp ssh=22/tcp telnet=23/tcp smtp=25/tcp domain=53 bootps=67/udp tftp=69/udp http=80/tcp www=80/tcp pop3=110/tcp sunrpc=111
  ntp=123/udp imap=143/tcp snmp=161 ldap=389 https=443 submission=587/tcp rsync=873/tcp imaps=993/tcp pop3s=995/tcp openvpn=1194
  nfs=2049 mysql=3306/tcp postgresql=5432/tcp amqp=5672/tcp redis=6379/tcp http-alt=8080/tcp git=9418/tcp`
    .split(/\s+/)
    .map((pair) => pair.split('=') as [string, string]),
);

const protocols = /^(?:tcp|udp|ipv6|esp|ah|igmp|gre|vrrp|any|)$/;

const anyEnd: End = { address: '', port: '', app: '' };

/** Normalizes an address: clears a network's host bits, and drops the prefix length of a single address. */
function addressOf(given: string, role: string): string {
  if (/^(?:any|0\.0\.0\.0\/0|::\/0)$/i.test(given)) return given.toLowerCase().replace('any', '');
  const ones = (mask: string) => `${mask.split('.').map((part) => Number(part).toString(2))}`.split('1').length - 1;
  const text = given.replace(/(?<=\/)255(?:\.\d+){3}$/, (mask) => `${ones(mask)}`);
  const [one, prefix] = [parseAddress(text), parsePrefix(text)];
  if (one) return formatAddress(one.family, one.value);
  if (!prefix) throwUfwError(`Bad ${role} address`);
  return prefix.length === addressBits(prefix.family)
    ? formatAddress(prefix.family, prefix.first)
    : formatPrefix(prefix);
}

/** Sorts a list of ports and ranges. Returns undefined if the list is malformed. */
function portsOf(text: string): string | undefined {
  const isValid = (part: string) => {
    const [low = 0, high = low + 0.5] = part.split(':').map(Number);
    return /^\d+(?::\d+)?$/.test(part) && low > 0 && low < high && high < 65_536;
  };
  const parts = text.split(',').sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10));
  return text === 'any' ? '' : parts.every(isValid) ? parts.join(',') : undefined;
}

/**
 * Parses a rule such as `allow 2377/tcp` or `allow in on eth0 from 10.0.0.0/8 to any port 2377 proto tcp`. Throws
 * UfwError.
 */
export function readRule([given = '', ...words]: readonly string[], isRoute = false): Rule {
  const action = given.toLowerCase();
  if (!/^(?:allow|deny|limit|reject)$/.test(action) || words.length === 0) throwUfwError();
  const cards = { in: '', out: '' };
  const first = words[0]!.toLowerCase();
  while (/^(?:in|out)$/i.test(words[0] ?? '') && words.length > 1) {
    const way = words.shift()!.toLowerCase() as keyof typeof cards;
    if (words[0] === 'on')
      cards[way] = words.splice(0, 2)[1] || throwUfwError('Bad interface name: interface name is empty');
  }
  if (words.some((word) => /^(?:in|out)$/.test(word))) throwUfwError('Invalid interface clause');
  const log = /^log(?:-all)?$/.test(words[0] ?? '') ? words.shift()! : '';
  const at = words.indexOf('comment');
  const comment = at < 0 ? '' : (words.splice(at, 2)[1] ?? throwUfwError("Option 'comment' missing required argument"));
  if (comment.includes("'")) throwUfwError();
  const ends = { from: { ...anyEnd }, to: { ...anyEnd } };
  let protocol = '';
  let ofService = '';
  const portOf = (text: string) => {
    const [port = text, own = ''] = services.get(text)?.split('/') ?? [];
    ofService ||= own;
    return portsOf(port);
  };
  const hasCard = cards.in !== '' || cards.out !== '';
  if (words.length === 1 && !hasCard) {
    const [word = ''] = words.splice(0);
    const [port = '', named = ''] = word.split('/');
    protocol = named;
    if (/^(?!\d+$)[a-z\d][\w+. -]*$/i.test(word) && !services.has(word)) ends.to.app = word;
    else ends.to.port = portOf(port) ?? throwUfwError('Bad port');
    if (!protocols.test(named)) throwUfwError('Bad port');
    if (word && protocols.test(word)) throwUfwError(`Could not find a profile matching '${word}'`);
  } else if (words.length % 2 === 1) throwUfwError('Wrong number of arguments');
  else if (!hasCard && !words.includes('from') && !words.includes('to')) throwUfwError("Need 'to' or 'from' clause");
  let end: (typeof ends)['to'] | undefined;
  for (const [key, value = ''] of words.flatMap((_, place) => (place % 2 ? [] : [words.slice(place, place + 2)]))) {
    if (key === 'proto') protocol = value;
    else if (key === 'from' || key === 'to') {
      end = ends[key];
      end.address = addressOf(value, key === 'to' ? 'destination' : 'source');
    } else if (key !== 'port' && key !== 'app') throwUfwError(`Invalid token '${key}'`);
    else if (!end) throwUfwError(`Need 'from' or 'to' with '${key}'`);
    else end[key] = key === 'app' ? value : (portOf(value) ?? throwUfwError(`Bad port '${value}'`));
  }
  if (!protocols.test(protocol)) throwUfwError(`Unsupported protocol '${protocol}'`);
  protocol = protocol.replace('any', '') || ofService;
  if (ofService && protocol !== ofService) throwUfwError(`Protocol mismatch with specified protocol ${protocol}`);
  const ports = ends.from.port + ends.to.port;
  if (protocol && ends.from.app + ends.to.app) throwUfwError('Improper rule syntax');
  if (ports && !/^(?:tcp|udp|)$/.test(protocol)) throwUfwError(`Invalid port with protocol '${protocol}'`);
  if (!protocol && /[,:]/.test(ports)) throwUfwError("Must specify 'tcp' or 'udp' with multiple ports");
  return {
    action,
    isRoute,
    isOut: first === 'out' && !isRoute,
    ...cards,
    log,
    protocol,
    ...ends,
    comment: comment.replace(/\s/g, ' '),
  };
}

/** Returns the IP families that a rule applies to, each with the rule as stored in that family's list. */
export function byFamily(rule: Rule): readonly (readonly [family: 4 | 6, rule: Rule])[] {
  const named = new Set(
    [rule.from, rule.to].flatMap(({ address }) => (address ? ([address.includes(':') ? 6 : 4] as const) : [])),
  );
  if (named.size > 1) throwUfwError("Mixed IP versions for 'from' and 'to'");
  const plain = (end: End) => ({ ...end, address: end.address.endsWith('/0') ? '' : end.address });
  const families =
    named.size > 0 ? [...named] : /^(?:ipv6|igmp)$/.test(rule.protocol) ? ([4] as const) : ([4, 6] as const);
  return families.map((family) => [family, { ...rule, from: plain(rule.from), to: plain(rule.to) }]);
}

/** Formats a rule as the arguments of the ufw command that adds it. */
export function ufwRuleCommand(rule: Rule): string {
  const { from, to, protocol } = rule;
  const app = (end: End) => (end.app.includes(' ') ? `'${end.app}'` : end.app);
  const clause = (word: string, end: End) =>
    end.address + end.port + end.app &&
    `${word} ${end.address || 'any'}${end.port && ` port ${end.port}`}${end.app && ` app ${app(end)}`}`;
  const [source, cards] = [clause('from', from), rule.in + rule.out];
  const packets =
    !source && !cards && !to.address && to.port + to.app
      ? [app(to) || `${to.port}${protocol && `/${protocol}`}`]
      : [source, clause('to', to) || (!source && !cards && 'to any'), protocol && `proto ${protocol}`];
  const way = [rule.in && `in on ${rule.in}`, rule.out ? `out on ${rule.out}` : rule.isOut && 'out'];
  const words = [
    rule.isRoute && 'route',
    rule.action,
    ...way,
    rule.log,
    ...packets,
    rule.comment && `comment '${rule.comment}'`,
  ];
  return words.filter(Boolean).join(' ');
}

/** In a rules file, each rule's command follows this marker. */
const mark = '### tuple ### ';

export const rulesText = (rules: readonly Rule[]): string =>
  rules.map((rule) => `${mark}${ufwRuleCommand(rule)}\n`).join('');

/** Parses a rules file, skipping invalid lines. */
export function rulesIn(text: string): Rule[] {
  // Swarms stored by earlier versions have lines such as `allow 2377/tcp from Anywhere # note`.
  const earlier = /^(### tuple ### (?!route)\w+) (?!in |out |log)([^/\n']+?)(?:\/(\w+))? from ([^\s']+)(?: # (.*))?$/gm;
  const renewed = text.replace(earlier, (_, start, to, protocol = 'any', from, comment = '') => {
    const goal = `${/^\d|^Anywhere$/.test(to) ? 'port' : 'app'} '${to}'`;
    return `${start} ${`from ${from} to any ${goal}`.replaceAll('Anywhere', 'any')} proto ${protocol} comment '${comment}'`;
  });
  const lines = renewed.split('\n').filter((line) => line.startsWith(mark));
  return lines.flatMap((line) => {
    const words = [...line.slice(mark.length).matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
    try {
      return readRule(words.slice(words[0] === 'route' ? 1 : 0), words[0] === 'route');
    } catch {
      return [];
    }
  });
}
