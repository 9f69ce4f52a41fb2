import { isSetByScript } from '../../../formats/script-variables';
import type { Lookup } from '../../../stack/compose/template';
import { variablesIn } from '../../../stack/compose/template';
import type { Path, YamlValue } from '../../../stack/yaml/values';
import { isList, isMap } from '../../../stack/yaml/values';

export interface OpenVariable {
  readonly name: string;
  /** True if the files require a value (`${NAME:?why}`). Other unset variables expand to nothing. */
  readonly isRequired: boolean;
  /** An example value that makes the files valid. */
  readonly example: string;
  /** The repository's file that has the example, such as `.env.example`. */
  readonly sample?: string;
  /** True if the example is the default that the files give the variable in another place. */
  readonly isDefault?: true;
  /** True if only entries of `environment` without a value use it. Docker leaves those unset. */
  readonly isOptional?: true;
}

interface Use {
  readonly path: Path;
  /** The port that the service's health check connects to. */
  readonly checked?: string | undefined;
  /** For a service's list of networks, secrets or configs: a name that the files declare. */
  readonly declared?: string | undefined;
  readonly before: string;
  readonly after: string;
  /** `passed` is an entry of `environment` without a value. */
  readonly kind: 'plain' | 'required' | 'passed' | 'default';
  readonly fallback?: string | undefined;
}

/** Matches a required variable, and captures its operator: `?` accepts an empty value, and `:?` doesn't. */
const requiredForm = /^\$\{?\w+(:?\?)/;

const isScriptPlace = (path: Path): boolean =>
  path.some((key) => key === 'command' || key === 'entrypoint' || key === 'healthcheck');

/** Returns the variables with no value that some place uses without a default, in file order. */
export function openVariables(files: readonly YamlValue[], lookup: Lookup): OpenVariable[] {
  const found = new Map<string, Use[]>();
  const note = (name: string, use: Use): void => {
    const uses = found.get(name) ?? [];
    found.set(name, uses);
    uses.push(use);
  };
  const look = (value: YamlValue, path: Path): void => {
    if (isList(value)) for (const [index, item] of value.entries()) look(item, [...path, index]);
    else if (isMap(value)) for (const [key, item] of Object.entries(value)) look(item, [...path, key]);
    const [section, , key, name] = path;
    if (section === 'services' && key === 'environment' && path.length === 4) {
      // An `environment` entry without a value also uses a variable, because it takes its value from the shell.
      const item = typeof value === 'string' ? value : '';
      const alone = typeof name === 'number' ? item : value === null ? String(name) : '';
      if (/^\w+$/.test(alone) && lookup(alone) === undefined)
        note(alone, { path, kind: 'passed', before: '', after: '' });
    }
    if (typeof value !== 'string' || !value.includes('$')) return;
    for (const { name, start, end, fallback } of variablesIn(value)) {
      const demand = requiredForm.exec(value.slice(start, end))?.[1];
      const given = lookup(name);
      const isMissing = given === undefined || (given === '' && demand === ':?');
      if (!isMissing) continue;
      // Nobody sets the script's own variable for the deployment, so Docker leaves it empty.
      if (demand === undefined && isScriptPlace(path) && isSetByScript(name, value.slice(0, start))) continue;

      const plainKind = demand === undefined ? 'plain' : 'required';
      const kind = fallback === undefined ? plainKind : 'default';
      note(name, { path, kind, fallback, before: value.slice(0, start), after: value.slice(end) });
    }
  };
  for (const file of files) look(file, []);

  let unused = 100;
  return [...found].flatMap(([name, uses]): OpenVariable[] => {
    const open = uses.filter(({ kind }) => kind !== 'default');
    if (open.length === 0) return [];

    const placed = uses.map((use) => ({
      ...use,
      checked: checkedPort(files, use.path),
      declared: declaredName(files, use),
    }));
    const { text, isDefault } = chooseExample(name, placed, () => unused++);
    const isRequired = open.some(({ kind }) => kind === 'required');
    const isOptional = open.every(({ kind }) => kind === 'passed');
    return [{ name, isRequired, example: text, ...(isDefault && { isDefault }), ...(isOptional && { isOptional }) }];
  });
}

/** Returns the example of the variable's most restricted use: a port or size is also valid in a path or name. */
function chooseExample(name: string, uses: readonly Use[], unused: NextNumber): ChosenExample {
  // A block such as `x-settings` has its effect only where a service merges it in.
  const effective = uses.filter(({ path }) => !String(path[0]).startsWith('x-'));
  const examples = (effective.length > 0 ? effective : uses).map((use): ChosenExample => {
    const example = exampleFor(name, use, unused);
    const { fallback } = use;
    return fallback && !fallback.includes('$') ? { ...example, text: fallback, isDefault: true } : example;
  });

  const restriction = ({ isBound, isFree }: ChosenExample) => Number(isBound) + Number(!isFree);
  examples.sort((a, b) => restriction(b) - restriction(a) || Number(!a.isDefault) - Number(!b.isDefault));
  return examples[0]!;
}

type NextNumber = () => number;
type Example = string | ((use: Use, word: string, unused: NextNumber) => string | undefined);

/** Returns an example that leaves its unit out if the file has one after the variable. */
const withUnit =
  (number: string, unit: string): Example =>
  ({ after }) =>
    after === '' ? number + unit : number;

/** Example values for fields that don't accept arbitrary text, by path. The first match wins. */
const examplesByPath: readonly (readonly [place: RegExp, example: Example])[] = [
  [/^version$/, '3.8'],
  [/^services\/[^/]+\/(networks|secrets|configs)\/\d+(\/source)?$/, ({ declared }) => declared],
  [
    /\/(external|internal|attachable|init|privileged|read_only|stdin_open|tty|nocopy|disable|create_host_path)$/,
    'false',
  ],
  [/^(networks|secrets|configs)\/[^/]+\/name$/, shortenedName],
  [/^networks\/[^/]+\/driver$/, 'overlay'],
  [/^networks\/.*\/ipam\/driver$/, 'default'],
  [/^networks\/.*\/subnet$/, subnet],
  [/^services\/[^/]+\/image$/, image],
  [/\/(ports|expose)\/\d+$/, port],
  [
    /\/(published|target)$/,
    (use, word, unused) => (use.path[2] === 'ports' ? port(use, word, unused) : `/srv/${word}`),
  ],
  [/\/bind\/propagation$/, 'rprivate'],
  [/\/protocol$/, 'tcp'],
  [/\/ports\/\d+\/mode$/, 'ingress'],
  [/\/volumes\/\d+\/type$/, 'volume'],
  [/\/volumes\/\d+(\/source)?$/, mountedPath],
  [/^services\/[^/]+\/working_dir$/, (_, word) => `/srv/${word}`],
  [/\/(user|uid|gid)$/, '1000'],
  [/\/(configs|secrets)\/\d+\/mode$/, '292'],
  [/\/extra_hosts\/[^/]+$/, ({ before }, word) => (/[:=]$/.test(before) || before === '' ? '192.0.2.10' : word)],
  [/\/dns(\/\d+)?$/, '192.0.2.53'],
  [/\/ulimits\//, '65536'],
  [/\/cap_(add|drop)\/\d+$/, 'NET_ADMIN'],
  [/\/stop_signal$/, 'SIGTERM'],
  [/^services\/[^/]+\/restart$/, 'always'],
  [/^services\/[^/]+\/command$/, ({ before, after }) => (before + after === '' ? '' : undefined)],
  [/\/endpoint_mode$/, 'vip'],
  [/\/deploy\/mode$/, 'replicated'],
  [/\/order$/, 'stop-first'],
  [/\/failure_action$/, 'pause'],
  [/\/condition$/, 'any'],
  [/\/constraints\/\d+$/, constraint],
  [/\/labels\/[^/]+$/, (use, word) => accountInLabel(use) ?? nameInLabel(use, word)],
  [/\/preferences\/.*$/, (_, word) => word],
  [/\/(memory|max-size|max-buffer-size)$/, withUnit('512', 'M')],
  [/\/logging\/options\/(gelf|syslog)-address$/, ({ before }) => (before === '' ? 'udp://192.0.2.10:514' : undefined)],
  [/\/logging\/options\/max-file$|\/sysctls\//, '1'],
  [/\/cpus$/, '0.5'],
  [/\/(retries|replicas|parallelism|max_attempts|max_failure_ratio|max_replicas_per_node|pids|value)$/, '1'],
  [/\/(delay|monitor|window|interval|timeout|start_period|start_interval|stop_grace_period)$/, withUnit('10', 's')],
];

/** Returns the port that follows `localhost` or a port option in a service's health check. */
function checkedPort(files: readonly YamlValue[], [section, name]: Path): string | undefined {
  if (section !== 'services' || name === undefined) return undefined;
  for (const file of files) {
    const services = isMap(file) ? file.services : undefined;
    const service = isMap(services) ? services[name] : undefined;
    const check = isMap(service) ? service.healthcheck : undefined;
    const test = isMap(check) ? check.test : undefined;
    const text = isList(test) ? test.join(' ') : String(test ?? '');
    const port = /(?:(?:localhost|127\.0\.0\.1)[: ]|-p |--port[ =])(\d{2,5})\b/i.exec(text)?.[1];
    if (port !== undefined) return port;
  }
  return undefined;
}

/** Returns the value with which a use names an object at the top level of the files. External objects come first. */
function declaredName(files: readonly YamlValue[], { path, before, after }: Use): string | undefined {
  const fitting = files
    .map((file) => (isMap(file) ? file[path[2] ?? ''] : undefined))
    .flatMap((section) => (isMap(section) ? Object.entries(section) : []))
    .filter(([key]) => key.startsWith(before) && key.endsWith(after) && !key.includes('$'));
  const [name] = fitting.find(([, object]) => isMap(object) && object.external) ?? fitting[0] ?? [];
  return name?.slice(before.length, name.length - after.length);
}

interface ChosenExample {
  readonly text: string;
  /** True if the field doesn't accept arbitrary text. */
  readonly isBound: boolean;
  /** True if the example derives from the variable's name, so that any other word would do. */
  readonly isFree: boolean;
  readonly isDefault?: true;
}

function exampleFor(name: string, use: Use, unused: NextNumber): ChosenExample {
  const word =
    name
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^-|-$/g, '') || 'value';
  const place = use.path.join('/');
  const [, example] = examplesByPath.find(([pattern]) => pattern.test(place)) ?? [];
  const text = typeof example === 'function' ? example(use, word, unused) : example;
  if (text !== undefined) return { text, isBound: true, isFree: text.endsWith(word) };
  return { text: use.path[0] === 'services' ? exampleByName(name, word) : word, isBound: false, isFree: true };
}

const maxObjectName = 63;

/** Returns the start of a word that would make an object's name too long for the swarm. */
function shortenedName({ before, after }: Use, word: string): string | undefined {
  const room = maxObjectName - before.length - after.length;
  return word.length > room && before + after !== '' ? word.slice(0, Math.max(1, room)).replace(/-$/, '') : undefined;
}

/** Matches the text before a variable in the key of a label for Traefik. */
export const traefikKeyStart = /^traefik\.[^=]*$/i;

/** Traefik splits a label's key at its dots, so a name in it can't be a domain. */
function nameInLabel({ before }: Use, word: string): string | undefined {
  return traefikKeyStart.test(before) && exampleByName(word, word).includes('.') ? word : undefined;
}

const accountsKey = /\.basicauth\.users=?$/i;

/** Traefik drops a router whose list of accounts has no colon. */
function accountInLabel({ path, before, after }: Use): string | undefined {
  const isWholeValue = after === '' && accountsKey.test(before || String(path.at(-1)));
  return isWholeValue ? 'admin:changeme' : undefined;
}

const dockerSocket = '/var/run/docker.sock';

function mountedPath({ before, after }: Use, word: string): string {
  if (before === '' && after.startsWith(`:${dockerSocket}`)) return dockerSocket;

  return before === '' || before.endsWith(':') ? `/srv/${word}` : word;
}

function image({ before, after }: Use, word: string): string {
  if (before.endsWith('@')) return `sha256:${'0'.repeat(64)}`;
  if (before.endsWith(':') || /tag|version/.test(word)) return 'latest';
  return before === '' && after.startsWith('/') ? 'registry.example.com' : word;
}

function port({ path, before, after, checked }: Use, _: string, unused: NextNumber): string {
  if (before.endsWith('/')) return 'tcp';
  const completesNumber = /\d$/.test(before) || /^\d/.test(after);
  if (completesNumber) return '1';
  // In a port mapping, a variable that precedes two ports is an IP address.
  const isAddress = path[2] === 'ports' && before === '' && /^:(\$\{[^}]*\}|[^:])*:/.test(after);
  return isAddress ? '0.0.0.0' : (checked ?? String(8_000 + unused()));
}

/** Returns an example value that completes a partly written subnet with its missing octets and prefix length. */
function subnet({ before, after }: Use, _: string, unused: NextNumber): string {
  if (before.endsWith('/')) return '24';

  const others = (before + after.split('/')[0]).match(/\$\{[^}]*\}|\$\w+|\d+/g)?.length ?? 0;
  const numbers = ['10', '200', String(unused())];
  if (others > 0) return numbers.slice(others - 1).join('.');
  return `${numbers.join('.')}.0${after.startsWith('/') ? '' : '/24'}`;
}

/** Returns an example value that suits the constraint's key. */
function constraint({ before, after }: Use, word: string): string {
  if (before + after === '') return 'node.platform.os==linux';
  if (!`${before}${after}`.includes('=') && !after.includes('$'))
    return before === 'node.' ? 'platform.os==linux' : `${word}==true`;
  if (before === '') return `node.labels.${word}`;
  const key = /^\s*([\w.]+)\s*[=!]=\s*$/.exec(before)?.[1] ?? '';
  const known = {
    // A manager can run every service, and some need one.
    'node.role': before.includes('!=') ? 'worker' : 'manager',
    'node.ip': '192.0.2.1',
    'node.platform.os': 'linux',
    'node.platform.arch': 'x86_64',
  };
  return known[key as keyof typeof known] ?? word;
}

/** Typical values by variable name, for programs that validate them. The first match wins. */
const examplesByName: readonly (readonly [name: RegExp, example: string])[] = [
  [/^TZ$|time_?zone$/i, 'UTC'],
  [/(^|_)P?[UG]ID$/i, '1000'],
  [/port$/i, '8080'],
  [/redis.*ur[il]$/i, 'redis://redis.example.com:6379'],
  [/mongo.*ur[il]$/i, 'mongodb://mongo.example.com:27017/app'],
  [/(rabbit|amqp|broker).*ur[il]$/i, 'amqp://user:changeme@rabbitmq.example.com:5672'],
  [/mysql.*ur[il]$/i, 'mysql://user:changeme@mysql.example.com:3306/app'],
  [/(database|postgres|(^|_)(db|pg)).*ur[il]$/i, 'postgres://user:changeme@postgres.example.com:5432/app'],
  [/ur[il]$/i, 'http://example.com'],
  [/pass|secret|token|key|salt/i, 'changeme'],
  [/host|domain/i, 'example.com'],
  [/(^|_)ip$/i, '192.0.2.10'],
  [/mail/i, 'admin@example.com'],
  [/(^|_)(env|environment)$/i, 'production'],
  [/log_?level$/i, 'info'],
  [/(^|_)(debug|enabled?|disabled?)$/i, 'false'],
  [/(^|_)region$/i, 'us-east-1'],
];

const exampleByName = (name: string, word: string): string =>
  examplesByName.find(([pattern]) => pattern.test(name))?.[1] ?? word;
