import type { Condition, RuleSyntax } from '../../formats/proxies/traefik/rules';
import { callsIn, checkedRule, parseRule, rulePlaceholder as placeholder } from '../../formats/proxies/traefik/rules';
import type { TemplateFunction } from '../../formats/template';
import { Template } from '../../formats/template';
import { askedHost, askedPath } from '../../simulation/daemon/guests/site';
import { anyWord } from '../../simulation/daemon/proxy-routes';
import { cidrsOverlap } from '../../simulation/network/ipam';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { HttpRequest } from '../../simulation/unix';
import { examplesOf, RequestParts } from '../trial/requests';

export type Rule = (request: HttpRequest) => boolean;

/** Compiles a Go regular expression. Returns undefined if it is invalid. */
export function goRegex(text: string): RegExp | undefined {
  try {
    return new RegExp(text.replace('(?i)', ''), text.includes('(?i)') ? 'i' : '');
  } catch {
    return undefined;
  }
}

/**
 * Converts a Traefik 2 host or path with `{name}` and `{name:pattern}` placeholders to a regex. `{name}` matches up to
 * the `stop` character.
 */
const ofTemplate = (text: string, stop: string): string =>
  text.replace(/\{\w*(?::((?:[^{}]|\{[^}]*\})*))?\}|[^\w/-]/g, (part, own = `[^${stop}]+`) =>
    part.length > 1 ? `(?:${own})` : `\\${part}`,
  );

/** Returns true if the client's address equals `range` or lies within it. */
export const isClientInRange = ({ client = '127.0.0.1' }: HttpRequest, range: string): boolean =>
  range === client || cidrsOverlap(range, `${client}/32`);

const parameter = ({ path }: HttpRequest, name: string) => new URLSearchParams(path.split('?')[1]).get(name);
const fitsPattern = (text: string | null | undefined, value = ''): boolean =>
  typeof text === 'string' && goRegex(value)?.test(text) === true;
const headerFits = ({ headers }: HttpRequest, name: string, value?: string): boolean =>
  fitsPattern(headers[name.toLowerCase()], value);

type Matchers<Subject> = Readonly<Record<string, (subject: Subject, value: string, second?: string) => boolean>>;

/** Every router asks for a request's host, so it is parsed once. */
const hostOf = memoizeByObject((request: HttpRequest) => askedHost(request).replace(/\.$/, ''));
const hasHost = (request: HttpRequest, value: string) => hostOf(request) === value.toLowerCase();
const hasHeader = ({ headers }: HttpRequest, name: string, value?: string) => headers[name.toLowerCase()] === value;

const ofThird: Matchers<HttpRequest> = {
  host: hasHost,
  hostregexp: (request, value) => fitsPattern(askedHost(request), value),
  path: (request, value) => askedPath(request) === value,
  pathprefix: (request, value) => askedPath(request).startsWith(value),
  pathregexp: (request, value) => fitsPattern(askedPath(request), value),
  method: ({ method }, value) => method === value.toUpperCase(),
  header: hasHeader,
  headerregexp: headerFits,
  query: (request, name, value) => parameter(request, name) === (value ?? ''),
  queryregexp: (request, name, value) => fitsPattern(parameter(request, name), value),
  clientip: isClientInRange,
};
const ofSecond: Matchers<HttpRequest> = {
  host: hasHost,
  hostheader: hasHost,
  hostregexp: (request, value) => fitsPattern(askedHost(request), `(?i)^${ofTemplate(value, '.')}$`),
  path: (request, value) => fitsPattern(askedPath(request), `^${ofTemplate(value, '/')}$`),
  pathprefix: (request, value) => fitsPattern(askedPath(request), `^${ofTemplate(value, '/')}`),
  method: ofThird.method!,
  headers: hasHeader,
  headersregexp: headerFits,
  query: (request, ...pairs) =>
    pairs.every((pair) => {
      const [name = '', value] = pair?.split('=') ?? [];
      return !pair || fitsPattern(parameter(request, name), value ? `^${ofTemplate(value, '&')}$` : '');
    }),
  clientip: isClientInRange,
};

/** Since Traefik 3.7, `*` matches every host, and a leading `*.` its first label. Since 3.8, `**.` matches several labels. */
function fitsWildcard(request: HttpRequest, value: string, version: number): boolean {
  const host = hostOf(request);
  if (version >= 308 && value.startsWith('**.')) return host.endsWith(value.slice(2).toLowerCase());

  return value === '*' || hasHost(request, value) || host.replace(/^[^.]*/, '*') === value.toLowerCase();
}

const doubleWildcard = /\*\*(?=\.)/g;

/** A router without a priority gets the length of its rule, in which the stars of `**.` don't count. */
export const defaultPriority = (rule: string): number => rule.replace(doubleWildcard, '').length;

/** Matchers that take a name and a value, not a list of alternatives. */
const pairs = /^(?:header|label|query)/;

/**
 * Compiles a rule such as ``Host(`a.test`) && (PathPrefix(`/x`) || !Method(`GET`))``, or returns Traefik's error
 * message. Without `syntax`, accepts both v2 and v3.
 */
export function readRule(text: string, syntax?: RuleSyntax, version = 211): Rule | string {
  const ofVersion: Matchers<HttpRequest> =
    version < 307 ? ofThird : { ...ofThird, host: (request, value) => fitsWildcard(request, value, version) };
  const read = (form: RuleSyntax) => {
    const rule = checkedRule(text, form);
    return 'step' in rule ? rule : testOf(rule.condition, form === 'v2' ? ofSecond : ofVersion);
  };
  const rule = read(syntax ?? 'v2');
  const other = syntax ? undefined : read('v3');
  if (typeof rule === 'function')
    return typeof other === 'function' ? (request) => rule(request) || other(request) : rule;
  if (typeof other === 'function') return other;

  const { step } = rule;
  const why = rule.error && `: ${rule.error}`;
  return version < 305
    ? `error while ${step} rule ${text}${why}`
    : `error while parsing rule ${text}: ${step} rule ${text}${why}`;
}

/** Returns the hosts, paths, methods, headers and parameters that a rule mentions. */
export function partsOfRule(rule: string): RequestParts {
  const parts = new RequestParts();
  for (const { name, values } of callsIn(rule)) {
    const matcher = name.toLowerCase();
    const [key = '', second = ''] = values;
    const wanted = matcher.endsWith('regexp') ? (examplesOf(second).at(-1) ?? '') : second;

    if (matcher.startsWith('header')) parts.headers[key.toLowerCase()] = wanted;
    else if (matcher.startsWith('query'))
      parts.parameters.push(key.includes('=') ? values.join('&') : `${key}=${wanted}`);
    else for (const value of values) addPart(parts, matcher, value);
  }
  return parts;
}

function addPart(parts: RequestParts, matcher: string, value: string): void {
  const isTemplate = placeholder.test(value);
  if (matcher === 'method') parts.methods.push(value.toUpperCase());
  else if (matcher === 'hostregexp') parts.addHostPattern(isTemplate ? ofTemplate(value, '.') : value);
  else if (matcher.startsWith('host') && isTemplate) parts.addHostPattern(ofTemplate(value, '.'));
  else if (matcher.startsWith('host')) parts.hosts.push(value.replace(/\*+/, anyWord));
  else if (matcher === 'pathregexp') parts.addPathPattern(value);
  else if (isTemplate) parts.addPathPattern(ofTemplate(value, '/'));
  else parts.addPrefix(value);
}

type Labels = Readonly<Record<string, string>>;

const ofLabels: Matchers<Labels> = {
  label: (labels, name, value) => (labels[name] ?? '') === value,
  labelregex: (labels, name, value) => fitsPattern(labels[name] ?? '', value),
};

/** Compiles a provider's constraints, such as ``Label(`a`, `b`)``. Returns undefined if they can't be parsed. */
export function readConstraints(text: string): ((labels: Labels) => boolean) | undefined {
  if (text === '') return () => true;

  const rule = parseRule(text);
  const isValid = !('step' in rule) && rule.calls.every(({ name }) => Object.hasOwn(ofLabels, name.toLowerCase()));
  return isValid ? testOf(rule.condition, ofLabels) : undefined;
}

function testOf<Subject>(condition: Condition, known: Matchers<Subject>): (subject: Subject) => boolean {
  if ('not' in condition) {
    const inner = testOf(condition.not, known);
    return (subject) => !inner(subject);
  }
  if ('operator' in condition) {
    const left = testOf(condition.left, known);
    const right = testOf(condition.right, known);
    if (condition.operator === '&&') return (subject) => left(subject) && right(subject);
    return (subject) => left(subject) || right(subject);
  }

  const { values } = condition.call;
  const name = condition.call.name.toLowerCase();
  const test = known[name] ?? (() => false);
  if (pairs.test(name)) return (subject) => test(subject, values[0] ?? '', values[1]);
  return (subject) => values.some((value) => test(subject, value));
}

/** Converts a Traefik 1 rule such as `Host:a.test,b.test;PathPrefix:/x` to the syntax of later versions. */
export function convertV1Rule(text: string): string {
  return text
    .split(';')
    .map((part) => {
      const [, name = '', values = ''] = /^\s*(\w+?)(?:Strip)?\s*:\s*(.*)$/.exec(part) ?? [];
      return `${name}(${values.split(',').map((value) => `\`${value.trim()}\``)})`;
    })
    .join(' && ');
}

/** Replaces non-alphanumeric characters with `-`, as Traefik does for router, host and service names. */
export const normalizeTraefikName = (name: string): string => name.replace(/[^a-zA-Z0-9]+/g, '-');

const ofTexts = (run: (...texts: string[]) => string, count = 2): TemplateFunction => ({
  parameters: Array<'string'>(count).fill('string'),
  more: false,
  run: (...values) => run(...(values as string[])),
});
const functions = {
  normalize: ofTexts(normalizeTraefikName, 1),
  trimPrefix: ofTexts((prefix, text) => (text.startsWith(prefix) ? text.slice(prefix.length) : text)),
  trimSuffix: ofTexts((suffix, text) => (text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text)),
  replace: ofTexts((old, fresh, text) => text.replaceAll(old, fresh), 3),
};

/**
 * Expands a file of the file provider as a Go template. Returns it unchanged if it needs a function that isn't
 * simulated.
 */
export function expandFileTemplate(text: string, env: ReadonlyMap<string, string>): string {
  const more = { env: ofTexts((name) => env.get(name) ?? '', 1), default: ofTexts((usual, given) => given || usual) };
  try {
    return text.includes('{{') ? new Template(text, { functions: { ...functions, ...more } }).execute({}) : text;
  } catch {
    return text;
  }
}

/**
 * Returns a container's Traefik service name. Compose containers share one name, built from their service and project.
 */
export function serviceName(name: string, labels: Readonly<Record<string, string>>, joint = '-'): string {
  const parts = ['service', 'project'].map((part) => labels[`com.docker.compose.${part}`]);
  return parts.every(Boolean) ? parts.map((part) => normalizeTraefikName(part!)).join(joint) : name;
}

/**
 * Returns the rule for a service that has none: its name with Traefik 1's domain, or the `defaultRule` template of
 * later versions.
 */
export function defaultRule(
  template: string | undefined,
  usualDomain: string | undefined,
  name: string,
  labels: Readonly<Record<string, string>>,
): string {
  const domain = labels['traefik.domain'] ?? usualDomain;
  const host = serviceName(normalizeTraefikName(name), labels, domain ? '.' : '-');
  if (template === undefined) return `Host(\`${host}${domain ? `.${domain}` : ''}\`)`;
  try {
    const data = { Name: serviceName(name, labels), ContainerName: name, ServiceName: name, Labels: labels };
    return new Template(template, { functions }).execute(data);
  } catch {
    return '';
  }
}
