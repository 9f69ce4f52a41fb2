import type { LoadedStack, StackSource } from '../compose/load';
import type { ComposeConfig, ComposeService } from '../compose/types';
import { scopedName } from '../convert/namespace';
import { networkName, networksOf } from '../convert/objects';
import type { Path, YamlMap, YamlValue } from '../yaml/values';
import { isMap } from '../yaml/values';
import type { TextRange } from './diagnostic';

/** One stack under examination: what it means, and where it says so. */
export class StackView {
  readonly config: ComposeConfig;
  readonly services: readonly (readonly [string, ComposeService])[];
  #layers: readonly StackView[] | undefined;

  constructor(
    readonly loaded: LoadedStack,
    /** The stack's name where it is known; else names of objects are only known by their ends. */
    readonly name: string | undefined,
  ) {
    this.config = loaded.config;
    this.services = Object.entries(this.config.services);
  }

  /** A view of each file by itself, in the order of the merge. */
  get layers(): readonly StackView[] {
    const { sources, layers } = this.loaded;
    if (sources.length === 1) return [this];
    this.#layers ??= layers.map(
      (config, index) =>
        new StackView({ ...this.loaded, config, sources: [sources[index]!], layers: [config] }, this.name),
    );
    return this.#layers;
  }

  /** Finds the file and the path of an item of a service's list. The merge changes the order of these lists. */
  itemOf(service: string, list: 'volumes' | 'secrets' | 'configs', item: object): { view: StackView; path: Path } {
    const indexIn = ({ config }: StackView) => (config.services[service]?.[list] ?? []).indexOf(item);
    const view = this.layers.findLast((layer) => indexIn(layer) >= 0) ?? this;
    const path = ['services', service, list, indexIn(view)];
    return { view, path: view.has(path) ? path : path.slice(0, -1) };
  }

  /** The file that says something at a path: the last one, for it overrides the others. */
  sourceOf(path: Path): StackSource {
    const { sources } = this.loaded;
    return sources.findLast(({ raw }) => valueAt(raw, path) !== undefined) ?? sources[0]!;
  }

  /** What stands at a path, with variables replaced. */
  at(path: Path): YamlValue | undefined {
    return valueAt(this.sourceOf(path).value, path);
  }

  has(path: Path): boolean {
    return this.loaded.sources.some(({ raw }) => valueAt(raw, path) !== undefined);
  }

  /** The names of a mapping's entries in any of the files. */
  entryNames(path: Path): ReadonlySet<string> {
    const maps = this.loaded.sources.map(({ raw }) => valueAt(raw, path)).filter(isMap);
    return new Set(maps.flatMap(Object.keys));
  }

  /** Where a value stands, or a part of it; the whole of one that a variable is in. */
  rangeOf(path: Path, part?: { readonly offset: number; readonly length: number }): TextRange {
    const { document, raw } = this.sourceOf(path);
    const { value, key } = document.locate(path);
    const text = part && this.at(path);
    if (typeof text === 'string' && text === valueAt(raw, path)) {
      return document.locatePart(path, text, part!.offset, part!.length);
    }
    return value.end > value.start ? value : (key ?? value);
  }

  /** Where the name of an entry stands. */
  keyRange(path: Path): TextRange {
    const { key, value } = this.sourceOf(path).document.locate(path);
    return key ?? value;
  }

  /** The networks of a service, by their names in the file. */
  networksOf(service: ComposeService): string[] {
    return networksOf(service);
  }

  /** A service's name in the cluster; undefined when the stack's name is not known. */
  fullName(service: string): string | undefined {
    return this.name === undefined ? undefined : scopedName(this.name, service);
  }

  /** A network's name in the cluster; undefined when it depends on the stack's name, and that is not known. */
  networkName(key: string): string | undefined {
    const network = this.config.networks[key];
    if (network?.name) return network.name;
    return this.name === undefined ? undefined : networkName(this.name, key, network);
  }

  /** How many tasks a service asks for; undefined when that is one for each node. */
  replicasOf({ deploy = {} }: ComposeService): number | undefined {
    return deploy.mode?.startsWith('global') ? undefined : (deploy.replicas ?? 1);
  }
}

export function valueAt(file: object, path: Path): YamlValue | undefined {
  let value: YamlValue | undefined = file as YamlMap;
  for (const part of path) {
    if (typeof value !== 'object' || value === null) return undefined;
    value = (value as YamlMap)[part];
  }
  return value;
}

/** The entries of a mapping in a file, or nothing. */
export function entriesAt(view: StackView, path: Path): [string, YamlValue][] {
  const value = view.at(path);
  return isMap(value) ? Object.entries(value) : [];
}
