// Holds a webview's map with its folds, filter and layout, and keeps the boxes in place while results change.

import { placeText } from '../../../formats/place';
import { connectionKey } from '../../../trials/connections/connection';
import type {
  ArrowStatus,
  Box,
  ConnectionMap,
  MapService,
  ServiceState,
} from '../../../trials/connections/map/connection-map';
import { connectionMap } from '../../../trials/connections/map/connection-map';
import type { ShownConnection } from '../protocol';
import { untriedCode } from '../protocol';
import type { FoldedMap, Say } from './fold';
import { endsOf, foldMap, isEntranceFold, stackID, withoutSoleFrames } from './fold';
import type { MapLayout } from './layout';
import { layOutMap } from './layout';
import type { NetworkTag } from './networks';
import { isOnNetwork, listNetworkTags, networkWithID } from './networks';
import type { Scope } from './scope';
import { partOfStack, partWith, troubleIn } from './scope';
import type { MapQuery } from './search';
import { matchesIn, partAround } from './search';
import type { Measure, Size } from './sizes';
import { boxSize, isOutside, labelSize } from './sizes';

export interface ArrangedMap {
  readonly map: FoldedMap<ShownConnection>;
  readonly layout: MapLayout;
}

/** A service with its arrows needs about this many square pixels. */
const areaPerService = 24_000;
/** A search unfolds its stacks only if they are this few. */
const mostFoundStacks = 3;
/** A label may outgrow its place by this many pixels, as when it gains its port. */
const labelSlack = 36;

export class MapModel {
  readonly #say: Say;
  readonly #measure: Measure;
  connections: readonly ShownConnection[] = [];
  whole: ConnectionMap<ShownConnection> = { boxes: [], arrows: [] };
  query: MapQuery = { text: '', trouble: false, only: false, services: new Set() };
  /** The only result to show. */
  status: ArrowStatus | undefined;
  openStack: string | undefined;
  scope: Scope = 'all';
  /** Returns a service's state, if that changes apart from the connections. */
  liveState: (service: string) => ServiceState | undefined = () => undefined;
  #states = new Map<string, ServiceState | undefined>();
  #tags = new Map<string, NetworkTag[]>();
  /** What the scope `problems` has shown. A repaired arrow stays, so that the user sees it turn green. */
  readonly #troubled = new Set<string>();
  /** Says by ID whether a group is folded, if the user or a broken arrow has decided it. */
  readonly #folds = new Map<string, boolean>();
  #showsEntrances = false;
  #ways = new Map<string, ShownConnection>();
  #last: { readonly key: string; readonly layout: MapLayout } | undefined;

  constructor(say: Say, measure: Measure) {
    this.#say = say;
    this.#measure = measure;
  }

  update(connections: readonly ShownConnection[], services: readonly MapService[]): void {
    const names = new Set(services.map(({ name }) => name));
    const keyOf = (connection: ShownConnection) => `${connectionKey(connection)} ${placeText(connection.declaredIn)}`;
    const drawn = connections.map((one) => withEarlierWay(one, this.#ways.get(keyOf(one)), names));

    this.connections = connections;
    this.#states = new Map(services.map(({ name, state }) => [name, state]));
    this.#tags = listNetworkTags(services);
    this.#ways = new Map(drawn.map((connection) => [keyOf(connection), connection]));
    this.whole = connectionMap(drawn, services);

    // A stack stays open after its repair, so that the user sees the arrow turn green.
    const broken = endsOf(this.whole.arrows.filter(({ status }) => status === 'fails'));
    for (const { id, stack } of this.whole.boxes) if (stack && broken.has(id)) this.setFolded(stackID(stack), false);
  }

  /** Returns the whole map or a part of it, with the present states and the networks of its services. */
  withStates({ boxes, arrows } = this.whole): FoldedMap<ShownConnection> {
    const stateOf = (name: string) => this.#states.get(name) ?? this.liveState(name);
    const filled = (box: Box) => ({ ...box, state: stateOf(box.name), networks: this.#tags.get(box.name) });
    return { boxes: boxes.map((box) => (isOutside(box) ? box : filled(box))), arrows };
  }

  /** Returns the boxes of the network with this ID. Any other ID has none. */
  membersOf(id: string | undefined): Box[] {
    const network = networkWithID(id);
    return network === undefined ? [] : this.withStates().boxes.filter((box) => isOnNetwork(box, network));
  }

  /** Returns the part of the map that a scope shows. */
  partIn(scope: Scope): ConnectionMap<ShownConnection> {
    if (scope === 'stack' && this.openStack !== undefined) return partOfStack(this.whole, this.openStack);
    if (scope !== 'problems') return this.whole;

    if (this.scope !== 'problems') this.#troubled.clear();
    for (const id of troubleIn(this.withStates())) this.#troubled.add(id);
    const part = partWith(this.whole, this.#troubled);
    return part.boxes.length > 0 ? part : this.whole;
  }

  /** Returns the connections behind some arrows, as they were tried. */
  connectionsOf(arrows: FoldedMap<ShownConnection>['arrows']): ShownConnection[] {
    const ids = new Set(arrows.flatMap(({ connections }) => connections.map(({ id }) => id)));
    return this.connections.filter(({ id }) => ids.has(id));
  }

  /** Returns the connections that start or end at a service of the open stack. */
  connectionsOfOpenStack(): ShownConnection[] {
    const own = new Set(this.whole.boxes.filter(({ stack }) => stack === this.openStack).map(({ name }) => name));
    return this.connections.filter(({ service, leadsTo = [] }) => [service, ...leadsTo].some((name) => own.has(name)));
  }

  matches(): Set<string> | undefined {
    return matchesIn(this.whole, this.query, this.#say);
  }

  setFolded(id: string, isFolded: boolean): void {
    this.#folds.set(id, isFolded);
  }

  /** Unfolds the stacks that hide a box or an arrow. */
  unfoldAround(id: string): void {
    const box = this.whole.boxes.find((other) => other.id === id);
    if (box && !isOutside(box)) {
      if (box.stack) this.setFolded(stackID(box.stack), false);
      return;
    }

    const { boxes, arrows } = partAround(this.whole, new Set([id]));
    this.#showsEntrances ||= boxes.some(({ kind }) => kind === 'entrance');
    const owners = new Set(this.connectionsOf(arrows).flatMap(({ service, leadsTo = [] }) => [service, ...leadsTo]));

    for (const { stack } of [...boxes, ...this.whole.boxes.filter(({ name }) => owners.has(name))]) {
      if (stack) this.setFolded(stackID(stack), false);
    }
  }

  arrange(room: Size): ArrangedMap {
    const filtered = this.#filtered();
    const map = withoutSoleFrames(foldMap(this.withStates(filtered), this.#folding(filtered, room), this.#say));

    // Hosts and arrows may vanish with a fault, as when a proxy stops. The rest keeps its place.
    const isFiltered = this.query.only || this.status !== undefined;
    const fixed = isFiltered ? [...map.boxes, ...map.arrows] : map.boxes.filter((box) => !isOutside(box));
    const key = JSON.stringify([room, this.scope, fixed.map(({ id }) => id)]);
    if (this.#last?.key !== key || !hasPlaces(this.#last.layout, map, this.#measure)) {
      this.#last = { key, layout: layOutMap(map, room, this.#measure) };
    }

    return { map, layout: this.#last.layout };
  }

  #filtered(): ConnectionMap<ShownConnection> {
    const matches = this.query.only && this.matches();
    const found = matches ? partAround(this.whole, matches) : this.partIn(this.scope);
    if (!this.status) return found;

    return partAround(found, new Set(found.arrows.filter(({ status }) => status === this.status).map(({ id }) => id)));
  }

  #folding({ boxes }: ConnectionMap, room: Size): (id: string) => boolean {
    const stacksOf = (some: typeof boxes) => [...new Set(some.flatMap(({ stack }) => stack ?? []))];
    const services = boxes.filter((box) => !isOutside(box));
    const isCrowded = stacksOf(services).length > 1 && services.length * areaPerService > room.width * room.height;

    const matches = this.matches();
    const found = stacksOf(services.filter(({ id }) => matches?.has(id)));
    const open = new Set(
      [this.openStack ?? '', ...(this.query.trouble || found.length <= mostFoundStacks ? found : [])].map(stackID),
    );

    if (this.scope === 'problems') return () => false;

    const foldsEntrances = !this.#showsEntrances && !this.query.only;
    return (id) => this.#folds.get(id) ?? (isEntranceFold(id) ? foldsEntrances : isCrowded && !open.has(id));
  }
}

/** A box needs a new place when it grows, as for the reason of a failure. */
function hasPlaces(layout: MapLayout, map: FoldedMap, measure: Measure): boolean {
  const placed = new Map([...layout.boxes, ...layout.arrows].map((place) => [place.id, place]));
  const fits = (id: string, { width, height }: Size) => {
    const place = placed.get(id);
    return place !== undefined && place.width >= width && place.height >= height;
  };

  return (
    map.boxes.every((box) => fits(box.id, boxSize(box, measure))) &&
    map.arrows.every((arrow) => fits(arrow.id, { width: labelSize(arrow, measure).width - labelSlack, height: 0 }))
  );
}

/** A trial that ends early doesn't find a connection's proxy or server. Its arrow stays where it was. */
function withEarlierWay(
  now: ShownConnection,
  earlier: ShownConnection | undefined,
  services: ReadonlySet<string>,
): ShownConnection {
  if (!earlier || earlier.code === untriedCode || now.result === 'works') return now;

  const { proxy, leadsTo = [] } = earlier;
  if (![proxy ?? now.service, ...leadsTo].every((name) => services.has(name))) return now;

  return {
    ...now,
    proxy: now.proxy ?? proxy,
    leadsTo: now.leadsTo?.length ? now.leadsTo : leadsTo,
    url: now.url ?? earlier.url,
    hops: now.url === undefined ? earlier.hops : now.hops,
  };
}
