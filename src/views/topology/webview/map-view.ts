/** The view Connections. It joins the map's model with its picture, its legend and the details pane. */

import { debounce } from 'es-toolkit/function';
import type { ArrowStatus, MapService, ServiceState } from '../../../trials/connections/map/connection-map';
import { statusOf } from '../../../trials/connections/map/connection-map';
import { batched } from '../../batched';
import { element, say } from '../../webview/dom';
import type { MapScene } from '../map/draw-map';
import { drawMap } from '../map/draw-map';
import { foldableStacks } from '../map/fold';
import type { ArrangedMap } from '../map/map-model';
import { MapModel } from '../map/map-model';
import { mapPicture, pictureSvg } from '../map/map-picture';
import { networkID, networkWithID, partOnNetwork } from '../map/networks';
import type { Scope } from '../map/scope';
import { troubleIn } from '../map/scope';
import type { MapQuery } from '../map/search';
import { partAround } from '../map/search';
import type { Measure } from '../map/sizes';
import { isOutside } from '../map/sizes';
import type { Pen } from '../picture/pen';
import type { FromPage, MapProblem, MapState, ShownConnection, ShownRepair } from '../protocol';
import { pngOf } from './canvas-pen';
import type { DetailsPane } from './details';
import { MapBar } from './map-bar';
import { boxDetails, connectionDetails, linkSection, unreadDetails, worstFirst } from './map-details';
import type { ProblemRow } from './map-problems';
import { isSuspect, ProblemList, problemRows } from './map-problems';
import { MapRepairs } from './map-repairs';
import { MapStage } from './map-stage';
import { readTheme } from './theme';

export interface MapViewOptions {
  readonly pane: DetailsPane;
  readonly send: (message: FromPage) => void;
  /** Selects a service, a network or nothing in the other views. Returns true if the host will send its details. */
  readonly choose: (names: { service?: string | undefined; network?: string | undefined }, open: boolean) => boolean;
  /** Opens the page of the selected service, if one is selected. */
  readonly openService: () => void;
  /** Opens the menu of the selected service. */
  readonly menu: (target: HTMLElement, x: number, y: number) => void;
  readonly stateOf: (service: string) => ServiceState | undefined;
}

/** Changes of the swarm and of the window's size within this many milliseconds cause one drawing. */
const drawDelay = 150;
/** New results often follow within this many milliseconds, so the map would only flicker if it faded at once. */
const fadeDelay = 600;
/** The most open connections for which a map tries a repair unasked. */
const mostSuspects = 3;

export class MapView {
  readonly #options: MapViewOptions;
  readonly #ruler = document.createElement('canvas').getContext('2d');
  #theme = readTheme();

  readonly #measure: Measure = (text, { size, bold }) => {
    if (!this.#ruler) return 0;

    this.#ruler.font = `${bold ? '600 ' : ''}${size}px ${this.#theme.font}`;
    return this.#ruler.measureText(text).width;
  };

  readonly stage = new MapStage({
    activate: (id, byKey) => this.#activate(id, byKey),
    menu: (id, x, y) => {
      this.select(id);
      this.#options.menu(this.stage.scroller, x, y);
    },
  });
  readonly #bar = new MapBar(
    (status) => this.#filter(status),
    (action) => this.#options.send({ kind: 'mapAction', action }),
    (scope) => this.#chooseScope(scope),
  );
  readonly #repairs = new MapRepairs((message) => this.#options.send(message));
  readonly #list = new ProblemList({
    openLine: (id) => this.#options.send({ kind: 'problemLine', id }),
    repairPlace: (id) => this.#repairs.placeFor(id),
    choose: (row) => this.#chooseProblem(row),
    showDetails: (id) => this.select(id, true),
    showAll: () => {
      this.#chooseScope('all');
      this.#revealTrouble();
    },
  });

  #model = new MapModel(say, this.#measure);
  #state: MapState = { isPending: true };
  #incoming: ShownConnection[] = [];
  #arranged: ArrangedMap | undefined;
  #selected: string | undefined;
  #problems: readonly MapProblem[] = [];
  #chosenProblem: ProblemRow | undefined;
  /** True once the user has chosen a scope, so that the map no longer chooses one. */
  #isScopeChosen = false;
  #hasHostDetails = false;
  #hasBegun = false;
  #fadeTimer: number | undefined;
  readonly drawSoon = batched(() => this.draw(), drawDelay);

  constructor(options: MapViewOptions) {
    this.#options = options;

    const themes = new MutationObserver(() => {
      this.#theme = readTheme();
      this.draw();
    });
    for (const node of [document.documentElement, document.body])
      themes.observe(node, { attributeFilter: ['style', 'class'] });
    window.addEventListener(
      'resize',
      debounce(() => this.#fitWindow(), drawDelay),
    );

    element('details-map').addEventListener('click', ({ target }) => {
      const { item, declaration, action } = (target as HTMLElement).dataset;
      if (item) this.select(item, true);
      if (action) options.send({ kind: 'mapAction', action });
      if (declaration) options.send({ kind: 'declaration', id: Number(declaration) });
    });
  }

  get selected(): string | undefined {
    return this.#selected;
  }

  get matchCount(): number {
    return this.#model.matches()?.size ?? 0;
  }

  /** The connections that match the search, worst first. */
  get rows(): ShownConnection[] {
    const model = this.#model;
    const matches = model.matches();
    return worstFirst(
      matches ? model.connectionsOf(partAround(model.whole, matches).arrows) : model.connections,
      statusOf,
    );
  }

  /** Forgets the map of another swarm. */
  begin(): void {
    this.#hasBegun = true;
    this.#model = new MapModel(say, this.#measure);
    this.#model.liveState = this.#options.stateOf;
    this.#selected = undefined;
    this.#problems = [];
    this.#isScopeChosen = false;
    this.show({ isPending: true });
  }

  receive(start: number, connections: readonly ShownConnection[]): void {
    this.#incoming = [...this.#incoming.slice(0, start), ...connections];
  }

  show(state: MapState, services?: readonly MapService[], problems?: readonly MapProblem[]): void {
    clearTimeout(this.#fadeTimer);
    this.#problems = problems ?? this.#problems;
    const hasRepairs = state.hasRepairs === true && !state.isOld;
    if (services || hasRepairs !== this.#repairs.isOffering) {
      this.#repairs.reset(hasRepairs);
      this.#list.forget();
    }

    if (state.isOld && !this.#state.isOld && !services)
      this.#fadeTimer = window.setTimeout(() => this.#apply(state), fadeDelay);
    else this.#apply(state, services);
  }

  showRepair(id: number, repair: ShownRepair | undefined): void {
    this.#repairs.receive(id, repair);
    if (repair && this.#model.connections.some((one) => one.id === id && isSuspect(one))) this.draw();
  }

  #apply(state: MapState, services?: readonly MapService[]): void {
    const model = this.#model;
    const hasFailure = () => model.connections.some(({ result }) => result === 'fails');
    const isOtherStack = state.openStack !== model.openStack;
    const isFirst = model.whole.boxes.length === 0 || isOtherStack;
    const wasSound = !hasFailure();
    const earlier = new Map(model.whole.arrows.map(({ id, status }) => [id, status]));

    this.#state = state;
    model.openStack = state.openStack;
    if (services) model.update(this.#incoming, services);
    if (isOtherStack) {
      this.#isScopeChosen = false;
      this.#setScope(state.openStack === undefined ? 'all' : 'stack');
    }

    // A network's details would hide the new problem.
    if (wasSound && hasFailure() && networkWithID(this.#selected) !== undefined) this.select(undefined);

    this.#bar.showState(state);
    this.draw();
    this.#showDetails();
    if (isFirst) this.revealStart();
    else if (state.openStack !== undefined) this.#revealChange(earlier);
    else if (wasSound && hasFailure()) this.revealStart();
  }

  /** Scrolls to the selection, or else to the problems, or else to the stack that the map opens on, or to a proxy. */
  revealStart(): void {
    if (!this.#arranged || this.stage.scroller.hidden) return;

    const { map } = this.#arranged;
    const own = map.boxes.filter(({ stack, soleOf }) => (stack ?? soleOf ?? '') === this.#state.openStack);
    if (this.#selected !== undefined) this.stage.goTo(this.#selected, false);
    else if (troubleIn(map).size > 0) this.#revealTrouble(!this.#isScopeChosen);
    else if (own.length > 0) this.stage.reveal(own.map(({ id }) => id));
    else this.stage.goTo(map.boxes.findLast(({ kind }) => kind === 'proxy')?.id, false);
  }

  /** Keeps the selection or the problems in view when a panel or another editor takes a part of the window. */
  #fitWindow(): void {
    this.draw();
    if (this.stage.scroller.hidden) return;

    if (this.#selected !== undefined) this.stage.goTo(this.#selected, false);
    else if (this.#chosenProblem) this.stage.reveal(this.#chosenProblem.ids);
    else this.#revealTrouble(false);
  }

  /** If the problems lie too far apart for one screen, `mayNarrow` lets the map leave out the rest. */
  #revealTrouble(mayNarrow = true): void {
    const reveal = () => !this.#arranged || this.stage.reveal(troubleIn(this.#arranged.map));
    if (reveal() || !mayNarrow || this.#model.scope !== 'all') return;

    this.#setScope('problems');
    this.draw();
    reveal();
  }

  /** Shows the worst of the arrows that an edit has added or changed. */
  #revealChange(earlier: ReadonlyMap<string, ArrowStatus>): void {
    const { arrows } = this.#model.partIn(this.#model.scope);
    const changed = arrows.filter(({ id, status }) => earlier.get(id) !== status);
    // A route's own arrow sorts after the one that leads to its proxy.
    const [worst] = worstFirst(changed.toReversed(), ({ status }) => status);
    if (!worst) return;

    if (!this.#isDrawn(worst.id)) {
      this.#model.unfoldAround(worst.id);
      this.draw();
    }
    this.stage.goTo(worst.id, false);
  }

  #setScope(scope: Scope): void {
    // The model forgets the repaired problems while it has another scope.
    this.#model.partIn(scope);
    this.#model.scope = scope;
    this.stage.resetZoom();
  }

  #chooseScope(scope: Scope): void {
    this.#isScopeChosen = true;
    this.#setScope(scope);
    this.draw();
    this.revealStart();
  }

  #chooseProblem(row: ProblemRow | undefined): void {
    this.#chosenProblem = row;
    this.draw();
    if (row) this.stage.reveal(row.ids);
  }

  #showProblems(): void {
    const model = this.#model;
    const rows = problemRows([...this.#problems, ...this.#repairableSuspects()], model.withStates());
    const { boxes, arrows } = model.partIn(model.scope);
    const shown = new Set([...boxes, ...arrows].map(({ id }) => id));
    const isShown = ({ ids, connections }: ProblemRow) =>
      ids.some((id) => shown.has(id) && (connections.length === 0 || arrows.some((arrow) => arrow.id === id)));
    const own = model.scope === 'stack' ? rows.filter(isShown) : rows;

    this.#chosenProblem = own.find(({ key }) => key === this.#chosenProblem?.key);
    this.#list.show(own, rows.length - own.length, this.#chosenProblem?.key);
    this.#bar.showScopes(model, this.#offeredScopes(rows));
  }

  /** An open connection becomes a problem once a copy has shown that a repair settles it. */
  #repairableSuspects(): MapProblem[] {
    const model = this.#model;
    const suspects = model.connections.filter(isSuspect);
    if (suspects.length === 0) return [];

    const shown = model.connectionsOf(model.partIn(model.scope).arrows).filter(isSuspect);
    for (const { id } of shown.slice(0, mostSuspects)) this.#repairs.ask(id);

    return suspects
      .filter(({ id }) => this.#repairs.has(id))
      .map(({ id, title, cause = '', service }) => ({ title, cause, services: [service], connections: [id] }));
  }

  /** A small map needs no scopes. */
  #offeredScopes(rows: readonly ProblemRow[]): Scope[] {
    const { whole, openStack, scope } = this.#model;
    const stacks = new Set(whole.boxes.flatMap(({ stack }) => stack ?? []));
    const offered: Scope[] = [];

    if (openStack !== undefined && stacks.size > 1) offered.push('stack');
    if (scope === 'problems' || (openStack === undefined && stacks.size > 2 && rows.length > 0))
      offered.push('problems');
    return [...offered, 'all'];
  }

  search(query: MapQuery): void {
    this.#model.query = query;
    this.drawSoon();
  }

  /** Selects the next match. Returns false if the map has none. */
  findNext(): boolean {
    const matches = [...(this.#model.matches() ?? [])];
    const next = matches[(matches.indexOf(this.#selected ?? '') + 1) % matches.length];
    if (next !== undefined) this.select(next);

    return next !== undefined;
  }

  /** Selects a box, an arrow, a network or nothing. `open` moves the focus to its details. */
  select(id: string | undefined, open = false): void {
    const box = this.#model.whole.boxes.find((other) => other.id === id);
    const service = box && !isOutside(box) ? box.name : undefined;
    const hasHostDetails = this.#options.choose({ service, network: networkWithID(id) }, open);

    this.mark(id, hasHostDetails);
    if (open && id !== undefined && !hasHostDetails) this.#options.pane.focus();
  }

  /** Selects a connection's own arrow, which is its last one. */
  selectConnection(id: number): void {
    const arrow = this.#model.whole.arrows.findLast(({ connections }) => connections.some((one) => one.id === id));
    this.select(arrow?.id, true);
  }

  /** Follows a selection that another view has made. */
  mark(id: string | undefined, hasHostDetails = true): void {
    this.#selected = id;
    this.#hasHostDetails = hasHostDetails;
    const hidden = id !== undefined && !this.#isDrawn(id) ? this.itemFor(id) : undefined;
    if (hidden !== undefined) this.#bringOntoMap(hidden);

    this.draw();
    this.#showDetails();
    this.stage.goTo(hidden ?? id, false);
  }

  /** Returns the ID of the box or arrow that stands for a selection. For a network, that is its first member. */
  itemFor(id: string | undefined): string | undefined {
    return networkWithID(id) === undefined ? id : this.#model.membersOf(id)[0]?.id;
  }

  #bringOntoMap(id: string): void {
    const { boxes, arrows } = this.#model.partIn(this.#model.scope);
    const isInScope = this.#model.scope === 'all' || [...boxes, ...arrows].some((item) => item.id === id);
    if (!isInScope) this.#setScope('all');
    this.#model.unfoldAround(id);
  }

  /** Exports the whole map: SVG as text, or PNG as base64. */
  save(format: 'svg' | 'png'): string {
    const scene = { ...this.#scene(), foldable: new Set<string>() };
    const { note, details = [] } = this.#state;
    const picture = mapPicture(scene, note && [note, ...details].join(' '));
    const { font } = this.#theme;
    return format === 'svg' ? pictureSvg(picture, say('viewConnections'), font) : pngOf(picture, font);
  }

  draw(): void {
    this.drawSoon.cancel();
    if (this.stage.scroller.hidden || !this.#hasBegun) return;

    this.#showProblems();
    const earlier = this.#arranged?.layout;
    const scene = this.#scene();
    const { map, layout, theme } = scene;
    const draw = (pen: Pen) => drawMap(scene, pen);
    this.stage.show(pictureSvg({ ...layout, draw }, '', theme.font), layout);
    this.#bar.showLegend(this.#model, theme);
    element('map-empty').textContent = this.#emptyText(map.boxes.length);
    document.body.classList.toggle('no-boxes', map.boxes.length === 0);
    if (layout !== earlier) this.stage.goTo(this.#selected, false);
  }

  #emptyText(boxes: number): string {
    if (this.#model.connections.length > 0) return boxes === 0 ? say('noMatches') : '';
    if (this.#state.isPending) return say('tryingConnections');

    if (this.#state.isOld) return '';
    if (boxes > 0) return say('noConnections');

    if (this.#model.whole.boxes.length > 0) return say('noMatches');
    return document.body.classList.contains('map-only') ? '' : say('noServices');
  }

  #scene(): MapScene {
    this.#arranged = this.#model.arrange(this.stage.room);
    return {
      ...this.#arranged,
      theme: this.#state.isOld ? { ...this.#theme, isFaded: true } : this.#theme,
      say,
      measure: this.#measure,
      selected: this.#selected,
      emphasized: this.#emphasized(this.#arranged),
      foldable: foldableStacks(this.#arranged.map),
    };
  }

  /** Returns a selected network's members, the search's matches, the chosen problem, or a box with its neighbours. */
  #emphasized({ map }: ArrangedMap): Set<string> | undefined {
    const idsOf = ({ boxes, arrows }: ArrangedMap['map']) => new Set([...boxes, ...arrows].map(({ id }) => id));
    const network = networkWithID(this.#selected);
    if (network !== undefined) return partOnNetwork(map, network);

    const matches = this.#model.matches();
    const selected = this.#selected ?? '';
    if (!matches && this.#chosenProblem && !selected) return new Set(this.#chosenProblem.ids);
    if (!matches)
      return map.boxes.some(({ id }) => id === selected) ? idsOf(partAround(map, new Set([selected]))) : undefined;
    if (this.#model.query.only) return undefined;

    const found = idsOf(partAround(this.#model.whole, matches));
    const folds = map.boxes.filter(({ members }) => members?.some(({ id }) => found.has(id)));
    return new Set([...found, ...folds.map(({ id }) => id), selected]);
  }

  #isDrawn(id: string): boolean {
    const { boxes = [], arrows = [] } = this.#arranged?.map ?? {};
    const tags = boxes.flatMap(({ networks = [] }) => networks);
    return [...boxes, ...arrows].some((item) => item.id === id) || tags.some(({ name }) => networkID(name) === id);
  }

  #activate(id: string | undefined, byKey: boolean): void {
    const isFolded = this.#arranged?.map.boxes.some((box) => box.id === id && box.members) ?? false;
    // Only a stack's name is neither a box, an arrow nor a network.
    if (id === undefined || (!isFolded && this.#isDrawn(id))) {
      this.#chosenProblem = undefined;
      this.select(id, byKey);
      if (!byKey) this.#options.openService();
      return;
    }

    this.#model.setFolded(id, !isFolded);
    this.draw();
    this.stage.goTo(id, true);
  }

  #filter(status: ArrowStatus): void {
    this.#model.status = this.#model.status === status ? undefined : status;
    this.draw();
  }

  #showDetails(): void {
    const { pane } = this.#options;
    const { whole } = this.#model;
    const { boxes, arrows } = this.#arranged?.map ?? whole;
    const box = whole.boxes.find(({ id }) => id === this.#selected);
    const arrow = [...whole.arrows, ...arrows].find(({ id }) => id === this.#selected);
    const members = this.#model.membersOf(this.#selected);

    if (arrow) {
      const nameOf = (id: string) => [...whole.boxes, ...boxes].find((end) => end.id === id)?.name;
      pane.showHeading(say('connection'), `${nameOf(arrow.from)} → ${nameOf(arrow.to)}`);
      pane.showMapPart(connectionDetails(this.#model.connectionsOf([arrow]), !this.#state.hasNoFiles, this.#repairs));
    } else if (box) {
      if (!this.#hasHostDetails) pane.showHeading(say(box.kind), box.name);
      const { state, networks } = this.#model.withStates({ boxes: [box], arrows: [] }).boxes[0] ?? {};
      // The host's details link to the networks themselves.
      const links = this.#hasHostDetails ? undefined : networks?.map(({ name }) => [name, networkID(name)] as const);
      const listed = links ? [linkSection('networks', links)] : [];
      pane.showMapPart([...unreadDetails(state), ...boxDetails(whole, box), ...listed]);
    } else if (members.length > 0) {
      if (!this.#hasHostDetails) pane.showHeading(say('network'), networkWithID(this.#selected) ?? '');
      const links = members.map(({ name, id }) => [name, id] as const);
      pane.showMapPart([linkSection('services', links)]);
    } else {
      pane.showMapPart([]);
      if (this.#selected === undefined || this.#hasHostDetails) return;

      this.#selected = undefined;
      pane.hide();
    }
  }
}
