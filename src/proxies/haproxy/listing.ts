// Lists HAProxy's routes for the connection checks: each backend that a frontend uses is one.
import { inFile } from '../../formats/place';
import type { Backend, ProxyRoute } from '../../simulation/daemon/proxy-routes';
import { anyWord } from '../../simulation/daemon/proxy-routes';
import type { Listener } from '../trial/requests';
import { RequestParts } from '../trial/requests';
import type { Section } from './rules';
import { keywordArguments, Passage, readTest, testsOfCondition } from './rules';

export interface HaproxyView {
  readonly file: string;
  readonly env: ReadonlyMap<string, string>;
  readonly sections: readonly Section[];
  /** Returns the name of the backend that gets a frontend's requests if no rule applies. */
  defaultOf(frontend: Section): string;
  serversOf(backend: Section): readonly Backend[];
}

const headerSample = /^(?:req\.)?f?hdr\(([\w-]+)\)/;
const pathSample = /^(?:path|url)(?:,|$)/;
const parameterSample = /^url_param\((\w+)\)/;
const outsideClient = '203.0.113.1';
export const loopbackAddress = /^(?:127\.|localhost:|\[?::1\]?:)/;

export const isBackend = ({ kind }: Section): boolean => kind === 'backend' || kind === 'listen';

export const routeIdentity = (frontend: Section, backend: Section) => ({
  id: `${frontend.name}/${backend.name}`,
  name: backend.name,
});

export function haproxyRoutes(view: HaproxyView): ProxyRoute[] {
  const frontends = view.sections.filter(({ kind }) => kind === 'frontend' || kind === 'listen');
  return frontends.flatMap((frontend) => {
    const used = new Set([
      view.defaultOf(frontend),
      ...keywordArguments(frontend, 'use_backend').map(([name = '']) => name),
    ]);
    // A name with a sample in it may stand for any backend.
    const isComputed = [...used].some((name) => name.includes('%'));
    return view.sections
      .filter((backend) => isBackend(backend) && (isComputed || used.has(backend.name)))
      .map((backend) => routeOf(view, frontend, backend))
      .filter(({ servers }) => servers.length > 0);
  });
}

function routeOf(view: HaproxyView, frontend: Section, backend: Section): ProxyRoute {
  const rules = frontend.lines.filter(({ words }) => words[0] === 'use_backend');
  const own = rules.filter(({ words }) => words[1] === backend.name);
  const isDefault = view.defaultOf(frontend) === backend.name;

  const parts = new RequestParts();
  for (const { words } of own) {
    for (const test of testsOfCondition(words, frontend)) addParts(parts, test);
  }

  const unknown = new Set<string>();
  const listeners = listenersOf(frontend);
  const requests = listeners.flatMap((listener) =>
    parts.requests([listener], (request) => {
      const passage = new Passage({ ...request, client: outsideClient }, view.sections, view.env, (what) =>
        unknown.add(what),
      );
      passage.facts.set('dst_port', String(listener.port)).set('ssl_fc', String(Number(listener.isTls)));
      const applies = ({ words }: (typeof rules)[number]) => passage.holds(words, frontend);
      return own.some(applies) || (isDefault && !rules.some(applies));
    }),
  );
  if (unknown.size === 0) unknown.add(listeners.length > 0 ? 'use_backend' : 'bind');

  const line = own[0] ?? frontend.lines.find(({ words }) => words[0] === 'default_backend') ?? backend.lines[0];
  return {
    ...routeIdentity(frontend, backend),
    declaredIn: inFile(view.file, line?.number),
    requests,
    servers: view.serversOf(backend),
    unknown: requests.length > 0 ? undefined : [...unknown],
  };
}

function listenersOf(frontend: Section): Listener[] {
  return keywordArguments(frontend, 'bind').flatMap(([places = '', ...options]) =>
    places.split(',').flatMap((place) => {
      const port = Number(place.split(':').at(-1));
      return port && !loopbackAddress.test(place) ? [{ port, isTls: options.includes('ssl') }] : [];
    }),
  );
}

/** Adds the hosts, paths and headers that would pass an ACL's test. */
function addParts(parts: RequestParts, test: readonly string[]): void {
  const { sample, method, values } = readTest(test);
  const header = headerSample.exec(sample)?.[1]?.toLowerCase();
  const parameter = parameterSample.exec(sample)?.[1];

  if (header === 'host') {
    for (const value of values) parts.addHostPattern(value);
  } else if (pathSample.test(sample)) {
    for (const value of values) {
      if (method === 'reg') parts.addPathPattern(value);
      else parts.addPrefix(value.replace(/^(?=\.)/, anyWord).replace(/^\/?/, '/'));
    }
  } else if (header) parts.headers[header] = values[0] ?? anyWord;
  else if (parameter) parts.parameters.push(`${parameter}=${values[0] ?? anyWord}`);
  else if (sample === 'method') parts.methods.push(...values);
}
