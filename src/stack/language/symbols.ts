import { StackNames } from '../checks/discovery/names';
import type { Reference } from '../checks/discovery/references';
import { referencesIn } from '../checks/discovery/references';
import { serviceTexts } from '../checks/discovery/texts';
import type { TextRange } from '../checks/file-problem';
import type { StackView } from '../checks/stack-view';
import { entriesAt } from '../checks/stack-view';
import type { Path, YamlValue } from '../yaml/values';
import { isList, isMap } from '../yaml/values';

/** The kind of object that a name in a stack file refers to. `alias` is a service's network alias or hostname. */
export type SymbolKind = 'service' | 'network' | 'volume' | 'secret' | 'config' | 'alias';

export interface Occurrence {
  readonly kind: SymbolKind;
  readonly name: string;
  readonly range: TextRange;
  readonly isDefinition: boolean;
  /** True if the file spells the name literally, without a variable or escape. */
  readonly isVerbatim: boolean;
  /** True if the text surely refers to the object, and isn't the same word by coincidence. */
  readonly isSure: boolean;
}

const sections = {
  services: 'service',
  networks: 'network',
  volumes: 'volume',
  secrets: 'secret',
  configs: 'config',
} as const satisfies Record<string, SymbolKind>;

/**
 * An index of the names in a stack file, including host names in strings that resolve to a service (DISC-50 to
 * DISC-52).
 */
export class StackSymbols {
  readonly names: StackNames;
  /** All occurrences, in file order. */
  readonly occurrences: readonly Occurrence[];

  constructor(readonly view: StackView) {
    this.names = new StackNames(view);
    const found = new Map<string, Occurrence>();
    const collector = new OccurrenceCollector(view, this.names, (occurrence) => {
      // A name that an anchor brings to several services occurs only once in the file.
      const key = `${occurrence.range.start} ${occurrence.kind}`;
      if (!found.has(key)) found.set(key, occurrence);
    });
    if (view.loaded.sources.length > 0) collector.collect();
    this.occurrences = [...found.values()].sort((a, b) => a.range.start - b.range.start);
  }

  at(offset: number): Occurrence | undefined {
    return this.occurrences.find(({ range }) => range.start <= offset && offset <= range.end);
  }

  occurrencesOf({ kind, name }: Pick<Occurrence, 'kind' | 'name'>): Occurrence[] {
    return this.occurrences.filter((occurrence) => occurrence.kind === kind && occurrence.name === name);
  }

  definitions(of: Pick<Occurrence, 'kind' | 'name'>): Occurrence[] {
    return this.occurrencesOf(of).filter((occurrence) => occurrence.isDefinition);
  }
}

class OccurrenceCollector {
  constructor(
    private readonly view: StackView,
    private readonly names: StackNames,
    private readonly add: (occurrence: Occurrence) => void,
  ) {}

  collect(): void {
    for (const [section, kind] of Object.entries(sections)) {
      for (const [name] of entriesAt(this.view, [section])) this.#key(kind, name, [section, name], true);
    }
    for (const [name, service] of this.view.services) {
      const path = ['services', name];
      this.#list('network', [...path, 'networks']);
      this.#list('service', [...path, 'depends_on']);
      this.#files('secret', [...path, 'secrets']);
      this.#files('config', [...path, 'configs']);
      this.#word('config', [...path, 'credential_spec', 'config']);
      for (const [index, link] of listAt(this.view, [...path, 'links'])) {
        if (typeof link === 'string') this.#part('service', link.split(':')[0]!, [...path, 'links', index]);
      }
      this.#volumes([...path, 'volumes']);
      this.#aliases(path, Object.keys(service.networks ?? {}));
      const own = this.view.networksOf(service);
      for (const text of serviceTexts(this.view, name)) {
        for (const reference of referencesIn(text, this.names)) this.#host(reference, own);
      }
    }
  }

  #key(kind: SymbolKind, name: string, path: Path, isDefinition = false): void {
    this.#place(kind, name, this.view.keyRange(path), { isDefinition });
  }

  #word(kind: SymbolKind, path: Path): void {
    const value = this.view.at(path);
    if (typeof value === 'string' && value !== '') this.#part(kind, value, path);
  }

  #part(kind: SymbolKind, name: string, path: Path, offset = 0, more: Partial<Occurrence> = {}): void {
    if (name !== '') this.#place(kind, name, this.view.rangeOf(path, { offset, length: name.length }), more);
  }

  #place(kind: SymbolKind, name: string, where: TextRange, more: Partial<Occurrence>): void {
    const { text } = this.view.loaded.sources[0]!.document;
    const quoted = /^(['"]).*\1$/s.test(text.slice(where.start, where.end)) ? 1 : 0;
    const range = { start: where.start + quoted, end: where.end - quoted };
    const isVerbatim = text.slice(range.start, range.end).toLowerCase() === name.toLowerCase();
    this.add({ kind, name, range, isDefinition: false, isSure: true, ...more, isVerbatim });
  }

  #list(kind: SymbolKind, path: Path): void {
    for (const [name] of entriesAt(this.view, path)) this.#key(kind, name, [...path, name]);
    for (const [index] of listAt(this.view, path)) this.#word(kind, [...path, index]);
  }

  #files(kind: SymbolKind, path: Path): void {
    for (const [index, item] of listAt(this.view, path)) {
      this.#word(kind, isMap(item) ? [...path, index, 'source'] : [...path, index]);
    }
  }

  #volumes(path: Path): void {
    for (const [index, item] of listAt(this.view, path)) {
      if (isMap(item)) {
        if (item.type === 'volume') this.#word('volume', [...path, index, 'source']);
      } else if (typeof item === 'string') {
        const name = /^([a-zA-Z0-9][\w.-]+):/.exec(item)?.[1];
        if (name) this.#part('volume', name, [...path, index]);
      }
    }
  }

  #aliases(path: Path, networks: readonly string[]): void {
    const isDefinition = true;
    for (const network of networks) {
      const aliases = [...path, 'networks', network, 'aliases'];
      for (const [index, alias] of listAt(this.view, aliases)) {
        if (typeof alias === 'string') {
          this.#part('alias', alias.toLowerCase(), [...aliases, index], 0, { isDefinition });
        }
      }
    }
    const hostname = this.view.at([...path, 'hostname']);
    if (typeof hostname === 'string' && !hostname.includes('{{')) {
      this.#part('alias', hostname.toLowerCase(), [...path, 'hostname'], 0, { isDefinition });
    }
  }

  /**
   * Adds a host name as an occurrence of the service that it resolves to, or else of one with that name on another
   * network.
   */
  #host(reference: Reference, own: readonly string[]): void {
    const { host, start, in: text } = reference;
    const found = this.names.find(host);
    const target = found.find(({ network }) => own.includes(network)) ?? found[0];
    if (!target) return;
    const name = target.kind === 'service' ? target.service : target.called;
    // Locate the service's name, which is in the middle of `tasks.db.back`, and at the end of `shop_db`.
    const before = (/^tasks\./i.exec(host)?.[0].length ?? 0) + target.called.length - name.length;
    const offset = text.offset + start + before;
    const kind = target.kind === 'service' ? 'service' : 'alias';
    this.#part(kind, name, text.path, offset, { isSure: isAddress(reference) });
  }
}

/** Returns true if a reference can only be an address. `CACHE_BACKEND: redis` may also name a driver. */
function isAddress({ in: text, scheme, port, host, certainty }: Reference): boolean {
  if (scheme !== undefined || port !== undefined || host.toLowerCase().startsWith('tasks.')) return true;
  if (certainty !== 'sure') return false;
  return text.place !== 'environment' || /host|addr|server|ur[li]|endpoint|broker|seeds?$/i.test(text.key);
}

function listAt(view: StackView, path: Path): (readonly [number, YamlValue])[] {
  const value = view.at(path);
  return isList(value) ? value.map((item, index) => [index, item] as const) : [];
}
