import { unsetText } from '../../compose/interpolate';
import type { StackNames } from './names';
import type { ServiceText } from './texts';

/** A host that a text names. */
export interface Reference {
  readonly in: ServiceText;
  readonly host: string;
  readonly port?: number;
  /** Of a URL. */
  readonly scheme?: string;
  /** Where the host stands in the text. */
  readonly start: number;
  /** `sure`: this is an address. `likely`: a word that may be one, if something has that name. */
  readonly certainty: 'sure' | 'likely';
}

/** After a comma may come another host, or another URL. */
const url = /\b([a-z][a-z0-9+.-]*):\/\/([^\s'"`<>|()[\]{}\\/?#;,]*(?:,(?![^,\s]*:\/\/)[^\s'"`<>|()[\]{}\\/?#;,]+)*)/gi;
const hostAndPort = /(?<![\w.:/@$%-])([a-z0-9][a-z0-9_.-]*):(\d{2,5})(?![\w.-]|:\D)/gi;
const hostName = /^[a-z0-9](?:[a-z0-9_.-]*[a-z0-9])?$/i;

/** Schemes whose first part is no host. */
const hostless = new Set(
  [
    'arn azblob azure docker docker-archive docker-image doctrine env file gs image in-memory inproc jar memory mem npipe null oci',
    'package resource s3 s3a s3n secret sqlite sqlite3 ssm sync unix urn vault-secret wasbs abfss',
  ].flatMap((schemes) => schemes.split(' ')),
);

/** Names of variables, options and flags whose value is a host or a list of them. */
const hostKey =
  /(?:^|[_.-])(?:host|hosts|hostname|hostnames|addr|addrs|address|addresses|server|servers|url|urls|uri|uris|endpoint|endpoints|broker|brokers|seeds?|seed_hosts|nodes|dsn|upstream|backend|peers?|join|gateway|proxy|master|link|connect|bootstrap_?servers)$/i;

/** Variables that list names without connecting to them, or are meant for a browser. */
const noAddress =
  /no_proxy|allowed|origin|cors|virtual_?host|server_?name|redirect|callback|public|advertis|external|trusted|whitelist|allowlist|domain|letsencrypt|cookie|issuer|_title$|(^|_)(site|base|root|app|frontend)_?url|front_?end/i;

/** Variables whose value is a word of its own: a user, a database, a kind. */
const noHostWord =
  /name|user|login|passw|secret|_db$|database|schema|type|driver|engine|provider|mode|prefix|role|realm|bucket|topic|queue|image|version|tag|label|profile|store$|cache$|connection$|client|group|cluster$|env$|environment$|channel|index$|level|service$/i;

/** The hosts that a text names, in a stack with these names. */
export function referencesIn(text: ServiceText, names: StackNames): Reference[] {
  if (text.place === 'label' && !text.text.includes('://')) return [];
  if (text.place === 'environment' && noAddress.test(text.key)) return [];
  const found = new Map<number, Reference>();
  const add = (reference: Reference) => {
    if (!found.has(reference.start) && isHost(reference.host)) found.set(reference.start, reference);
  };
  if (marked.test(text.text)) for (const reference of addressesIn(text, names)) add(reference);
  if (text.place === 'label') return [...found.values()];
  for (const reference of text.place === 'environment' ? wordsIn(text, names) : argumentsIn(text, names))
    add(reference);
  return [...found.values()];
}

/** Any address but a bare word has one of these: most texts have none, and needn't be searched. */
const marked = /[:='"]|tasks\./i;

/** Addresses that their form gives away: in URLs, before a port, and in settings. */
function addressesIn(text: ServiceText, names: StackNames): Reference[] {
  const found = urlsIn(text);
  if (text.place === 'label') return found;
  for (const match of matchesOf(text.text, hostAndPort)) {
    const [, host, port] = match;
    if (Number(port) < 80 || /image|version|tag/i.test(text.key)) continue;
    if (!names.isKnown(host!) && !isOwnHost(host!) && !namesServer(text) && !isAddress(text, match)) continue;
    found.push({ in: text, host: host!, port: Number(port), start: match.index, certainty: 'sure' });
  }
  for (const match of matchesOf(text.text, tasksOf)) found.push(sureReference(text, match[0], match.index));
  for (const match of matchesOf(text.text, setting)) {
    if (hostKey.test(match[1]!) && names.isKnown(match[3]!))
      found.push(sureReference(text, match[3]!, match.index + match[2]!.length));
  }
  for (const match of text.place === 'environment' ? matchesOf(text.text, pair) : []) {
    if (names.isKnown(match[2]!)) found.push(sureReference(text, match[2]!, match.index + match[1]!.length));
  }
  return found;
}

/** Nothing else is called so. */
const tasksOf = /(?<![\w.-])tasks\.[a-z0-9][a-z0-9_.-]*[a-z0-9]/gi;

/** `'DB_HOST', 'db'` and `"host": "db"`, in texts that hold a configuration; the second group is all before the value. */
const setting = /(?=['"]([\w.-]+)['"])(['"][\w.-]+['"]\s*(?:,|:|=>?)\s*['"])([\w.-]+)(?=['"])/g;

/** `Server=db;Database=shop` and `host=db port=5432`; the second group is the host. */
const pair = /(?<![\w-])((?:server|host|data source)\s*=\s*(?:tcp:)?)([\w.-]+)(?=[\s;,:]|$)/gi;

/** As `matchAll` does it, which makes a new expression of each that it is given. */
function matchesOf(text: string, pattern: RegExp): RegExpExecArray[] {
  const found: RegExpExecArray[] = [];
  for (let match = pattern.exec(text); match; match = pattern.exec(text)) found.push(match);
  return found;
}

const sureReference = (text: ServiceText, host: string, start: number): Reference => ({
  in: text,
  host,
  start,
  certainty: 'sure',
});

const isOwnHost = (host: string) => host === 'localhost' || host === '127.0.0.1';

function isHost(host: string): boolean {
  return hostName.test(host) && !host.includes(unsetText) && (isOwnHost(host) || !/^[\d.]+$/.test(host));
}

/** The name of a setting, where its value begins: `external_url "` and `'site_url' => '`. */
const settingBefore = /([\w.-]+)['"\]]*\s*(?:=>|[=:\s])\s*['"]?$/;

/** One URL may name several hosts: `mongodb://a:27017,b:27017/test`. */
function urlsIn(text: ServiceText): Reference[] {
  return matchesOf(text.text, url).flatMap((match) => {
    const [whole, scheme, authority] = match;
    if (hostless.has(scheme!.toLowerCase())) return [];
    const setting = settingBefore.exec(text.text.slice(Math.max(0, match.index - 60), match.index))?.[1];
    if (setting !== undefined && noAddress.test(setting)) return [];
    const end = match.index + whole.length;
    // What goes on with a template is no host yet.
    const isCut = /[{$(<`[]/.test(text.text[end] ?? '');
    const user = authority!.lastIndexOf('@') + 1;
    let start = end - authority!.length + user;
    const hosts = authority!.slice(user);
    return (hosts.includes(',') ? hosts.split(',') : [hosts]).flatMap((part): Reference[] => {
      const from = start;
      start += part.length + 1;
      const [host = '', port] = part.split(':');
      // What ends in a colon begins the next URL of a list.
      if (port === '' || host === '' || (isCut && start > end)) return [];
      const number = port === undefined ? {} : { port: Number(port) };
      return [{ in: text, host, ...number, scheme: scheme!.toLowerCase(), start: from, certainty: 'sure' }];
    });
  });
}

/** Variables that say where a server is which a stack usually has itself. */
const serverKey =
  /(^|_)(db|database|mysql|mariadb|postgres|postgresql|pg|mongo|mongodb|redis|cache|memcached?|rabbitmq|rabbit|amqp|kafka|zookeeper|zk|elasticsearch|es|opensearch|influxdb|consul|nats|minio|clickhouse|api|backend|worker|queue)_(\w+_)?(hosts?|hostname|addr|address|servers?|brokers?|endpoints?|url|uri)$/i;

/** Whether a variable surely names a server, so that a word in it is one even if nobody has that name. */
function namesServer({ place, key }: ServiceText): boolean {
  return place === 'environment' && serverKey.test(key);
}

/** Whether a variable for hosts, or one that is called like a server, is made of hosts and ports only. */
function isAddress({ place, key, text }: ServiceText, [, host, port]: RegExpMatchArray): boolean {
  if (place !== 'environment' || Number(port) < 1024 || !/[a-z]/i.test(host!)) return false;
  return (
    (hostKey.test(key) || serverWord.test(key)) && /^\s*[\w-]+:\d{4,5}(\s*[,;\s]\s*[\w-]+:\d{4,5})*\s*$/.test(text)
  );
}

const serverWord =
  /(^|_)(kafka|zookeeper|redis|mongo|mongodb|etcd|consul|nats|rabbitmq|elasticsearch|memcached|bootstrap_?servers|zoo_?keepers)$/i;

/** A variable that is a known name, or a list of them. */
function wordsIn(text: ServiceText, names: StackNames): Reference[] {
  const isHostKey = hostKey.test(text.key);
  if (!isHostKey && noHostWord.test(text.key)) return [];
  const words = matchesOf(text.text, /[^\s,;]+/g);
  if (!isHostKey && words.length > 1) return [];
  return words
    .filter(([word]) => {
      if (!isHost(word)) return false;
      if (names.isKnown(word)) return true;
      if (!isHostKey) return false;
      if (isOwnHost(word) || names.meantBy(word) !== undefined) return true;
      return namesServer(text) && /^[a-z][a-z0-9_-]*$/i.test(word);
    })
    .map((word) => ({ in: text, host: word[0], start: word.index, certainty: isHostKey ? 'sure' : 'likely' }));
}

/**
 * The end of a command line that begins with a program which connects to its arguments. Clients of databases aren't among them:
 * they take a host after a flag only.
 */
const client =
  /(?:^|[\s;&|(/])(?:curl|dig|getent|nc|ncat|nslookup|ping|telnet|wait-for|wait-for-it|wait-for-it\.sh|wget)(?:[ \t]+[^\s;&|]+){0,5}[ \t]+['"]?$/;

/** Known names after flags such as `--host=db` and `-h db`, and after programs that connect. */
function argumentsIn(text: ServiceText, names: StackNames): Reference[] {
  return matchesOf(text.text, /[^\s'"=,;]+/g).flatMap((word): Reference[] => {
    if (!names.isKnown(word[0])) return [];
    const before = text.before + text.text.slice(0, word.index);
    const flag = /(?:^|\s)-{1,2}([\w.-]+)[\s=]['"]?(?:[^\s'"=]+,)*$/.exec(before)?.[1];
    const isFlag = flag !== undefined && (flag.toLowerCase() === 'h' || hostKey.test(flag));
    if (!isFlag && !client.test(before)) return [];
    return [{ in: text, host: word[0], start: word.index, certainty: 'sure' }];
  });
}
