/** Handles pointer and keyboard input on the diagram: hovering, selecting, menus and dragging. */

import { element, make, say } from '../../webview/dom';
import type { TopologyGraph } from '../model/topology-graph';
import type { Direction, HitArea } from '../picture/hit-areas';
import { nextHitArea } from '../picture/hit-areas';
import type { Drop, FromPage } from '../protocol';
import { ariaLabelOf, describeDiagramObject, termsOfDiagramObject } from './labels';
import type { TopologyCanvas } from './topology-canvas';

const directions: Readonly<Record<string, Direction>> = {
  ArrowLeft: 'left',
  ArrowRight: 'right',
  ArrowUp: 'up',
  ArrowDown: 'down',
};

/** The pixels that the pointer must move before a drag starts. */
const dragThreshold = 6;

interface DragState {
  readonly spot: HitArea;
  readonly x: number;
  readonly y: number;
  dragging: boolean;
}

export interface CanvasInputOptions {
  readonly graph: () => TopologyGraph;
  readonly stage: TopologyCanvas;
  readonly send: (message: FromPage) => void;
  /** Selects an object, or nothing for 0. `open` moves the focus to its details. */
  readonly choose: (key: number, open: boolean, on?: number) => void;
}

export class CanvasInput {
  readonly #options: CanvasInputOptions;
  readonly #canvas: TopologyCanvas;
  readonly #tip = element<HTMLElement>('tip');
  readonly #dragLabel = element<HTMLElement>('ghost');
  readonly #drops = element<HTMLElement>('drops');
  readonly #ground = element<HTMLElement>('ground');
  /**
   * An HTML button laid over the focused object on the canvas, so that keyboards and screen readers treat the object
   * like any control.
   */
  #focusButton: HTMLButtonElement | undefined;
  #focusArea: HitArea | undefined;
  #drag: DragState | undefined;
  #wheelDelta = 0;

  constructor(options: CanvasInputOptions) {
    this.#options = options;
    this.#canvas = options.stage;
    const { scroller } = options.stage;
    scroller.addEventListener('pointermove', (event) => this.#move(event));
    scroller.addEventListener('pointerleave', () => this.#hover(undefined));
    scroller.addEventListener('pointerdown', (event) => this.#down(event));
    scroller.addEventListener('pointerup', (event) => this.#up(event));
    scroller.addEventListener('pointercancel', () => this.#endDrag());
    scroller.addEventListener('contextmenu', (event) => this.#menu(event));
    scroller.addEventListener('keydown', (event) => this.#key(event));
    scroller.addEventListener('wheel', (event) => this.#wheel(event), { passive: false });
    document.addEventListener('keydown', (event) => {
      if (event.key === 'Escape') this.#endDrag();
    });
    options.stage.onArranged = () => this.#restoreFocus();
  }

  /** Moves the focus marker to an object, and scrolls it into view. */
  goTo(key: number, focus: boolean): void {
    const [spot] = this.#canvas.areasOf(key);
    if (spot) this.#moveFocus(spot, focus);
  }

  /** Opens an object's context menu at the requested position, with the keys for its `when` clauses. */
  openMenu(key: number, context: string): void {
    const at = this.#menuAt;
    if (!at || at.key !== key) return;
    this.#menuAt = undefined;
    at.target.dataset.vscodeContext = context;
    const { x, y } = at;
    at.target.dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, cancelable: true, clientX: x, clientY: y }));
    delete at.target.dataset.vscodeContext;
  }

  /** Requests an object's context menu, which opens when the host replies. */
  requestMenu(key: number, target: HTMLElement, x: number, y: number): void {
    this.#menuAt = { key, target, x, y };
    this.#options.send({ kind: 'menu', key });
  }

  #menuAt: { key: number; target: HTMLElement; x: number; y: number } | undefined;

  /** Moves the focus marker with its object after a layout, or to another object if that one is gone. */
  #restoreFocus(): void {
    const was = this.#focusArea;
    const areas = was ? this.#canvas.areasOf(was.key) : [];
    const same = areas.find(({ kind, x, y }) => was && kind === was.kind && x === was.x && y === was.y);
    const next =
      same ?? areas.find(({ kind }) => kind === was?.kind) ?? areas[0] ?? this.#next(undefined, 'down') ?? undefined;
    if (!next) {
      this.#focusButton?.remove();
      this.#focusButton = undefined;
      this.#focusArea = undefined;
      return;
    }
    if (this.#focusButton && was && next.key === was.key) {
      this.#focusArea = next;
      this.#place(this.#focusButton, next);
      const label = ariaLabelOf(this.#options.graph(), next.key);
      if (this.#focusButton.getAttribute('aria-label') !== label) this.#focusButton.setAttribute('aria-label', label);
    } else
      this.#moveFocus(next, document.activeElement === this.#focusButton && this.#focusButton !== undefined, false);
  }

  #next(from: HitArea | undefined, direction: Direction): HitArea | undefined {
    const { only, finder } = this.#canvas.showing;
    return nextHitArea(this.#options.graph(), this.#canvas.arrangement, from, direction, only ? finder : undefined);
  }

  /** Moves the focus marker. It creates a new button each time, so that screen readers announce the object. */
  #moveFocus(spot: HitArea, focus: boolean, reveal = true): void {
    const here = make('button', 'here');
    here.type = 'button';
    here.setAttribute('aria-label', ariaLabelOf(this.#options.graph(), spot.key));
    this.#place(here, spot);
    here.addEventListener('click', () => this.#options.choose(spot.key, true, spot.on));
    const old = this.#focusButton;
    this.#focusButton = here;
    this.#focusArea = spot;
    this.#ground.append(here);
    if (focus) here.focus({ preventScroll: true });
    old?.remove();
    if (reveal) this.#canvas.reveal(spot);
  }

  #place(here: HTMLElement, { x, y, width, height }: HitArea): void {
    Object.assign(here.style, { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` });
  }

  #key(event: KeyboardEvent): void {
    const direction = directions[event.key];
    if (direction && !event.altKey && !event.ctrlKey && !event.metaKey) {
      event.preventDefault();
      const next = this.#next(this.#focusArea, direction);
      if (next) this.#moveFocus(next, true);
    } else if (event.key === 'Home' || event.key === 'End') {
      event.preventDefault();
      const lanes = this.#canvas.arrangement.lanes.filter(({ key }) => key !== 0);
      const lane = event.key === 'Home' ? lanes[0] : lanes.at(-1);
      if (lane) this.goTo(lane.key, true);
    } else if (event.key === '+' || event.key === '-' || event.key === '0') {
      this.#canvas.resize(event.key === '+' ? 1 : event.key === '-' ? -1 : 0);
    } else if (event.key === 'Escape' && this.#canvas.showing.selected !== 0) {
      event.preventDefault();
      this.#options.choose(0, false);
    }
  }

  /** Zooms by one level of detail for each notch of the wheel, while Ctrl is held. */
  #wheel(event: WheelEvent): void {
    if (!event.ctrlKey) return;
    event.preventDefault();
    this.#wheelDelta += event.deltaY;
    if (Math.abs(this.#wheelDelta) < 60) return;
    this.#canvas.resize(this.#wheelDelta < 0 ? 1 : -1);
    this.#wheelDelta = 0;
  }

  #menu(event: MouseEvent): void {
    // Let the synthetic event from `openMenu` through: it already has its menu context, and must reach VS Code.
    if ((event.target as HTMLElement).dataset.vscodeContext) return;
    event.preventDefault();
    event.stopPropagation();
    const byKey = event.target === this.#focusButton;
    const spot = byKey ? this.#focusArea : this.#canvas.areaAt(event);
    if (!spot) return;
    this.#options.choose(spot.key, false, spot.on);
    const box = (event.target as HTMLElement).getBoundingClientRect();
    const [x, y] = byKey ? [box.left + 12, box.top + Math.min(24, box.height)] : [event.clientX, event.clientY];
    this.requestMenu(spot.key, event.target as HTMLElement, x, y);
  }

  #down(event: PointerEvent): void {
    if (event.button !== 0) return;
    const spot = this.#canvas.areaAt(event);
    if (!spot) return;
    this.#drag = { spot, x: event.clientX, y: event.clientY, dragging: false };
  }

  #move(event: PointerEvent): void {
    const drag = this.#drag;
    if (!drag) {
      const spot = this.#canvas.areaAt(event);
      this.#hover(spot);
      if (spot) this.#showTip(spot.key, event);
      return;
    }
    const far = Math.hypot(event.clientX - drag.x, event.clientY - drag.y) > dragThreshold;
    if (!drag.dragging && far && event.buttons === 1) this.#beginDrag(drag, event);
    if (!drag.dragging) return;
    Object.assign(this.#dragLabel.style, { left: `${event.clientX + 10}px`, top: `${event.clientY - 34}px` });
    const over = document.elementFromPoint(event.clientX, event.clientY)?.closest<HTMLElement>('[data-drop]');
    for (const zone of this.#drops.querySelectorAll<HTMLElement>('[data-drop]'))
      zone.classList.toggle('over', zone === over);
    this.#hover(this.#networkAt(event), false);
  }

  #beginDrag(drag: DragState, event: PointerEvent): void {
    const graph = this.#options.graph();
    const { key, kind } = drag.spot;
    const service = graph.services.get(graph.tasks.get(key)?.service ?? key);
    const node = graph.nodes.get(key);
    if (kind === 'network' || graph.isContainer(key) || (!service && !node)) {
      this.#drag = undefined;
      return;
    }
    drag.dragging = true;
    this.#tip.hidden = true;
    this.#canvas.scroller.setPointerCapture(event.pointerId);
    this.#dragLabel.hidden = false;
    this.#dragLabel.textContent = node?.name ?? service!.name;
    this.#drops.hidden = false;
    this.#drops.replaceChildren(make('span', '', say(node ? 'dragNode' : 'dragService')));
    if (node) {
      for (const [drop, text] of [
        ['active', 'dropActive'],
        ['pause', 'dropPause'],
        ['drain', 'dropDrain'],
      ] as const) {
        if (node.availability === drop) continue;
        const zone = make('div', drop, say(text));
        zone.dataset.drop = drop;
        this.#drops.append(zone);
      }
      return;
    }
    const on = new Set(service!.networks.map(({ network }) => network));
    const free = [...graph.networks.values()].filter(
      (network) => network.swarm && !network.ingress && !on.has(network.key),
    );
    this.#canvas.showing.targets = new Set(free.map((network) => network.key));
    this.#canvas.redraw();
  }

  #up(event: PointerEvent): void {
    const drag = this.#drag;
    if (!drag) {
      if (event.button === 0) this.#options.choose(0, false);
      return;
    }
    if (!drag.dragging) {
      this.#endDrag();
      this.#moveFocus(drag.spot, true, false);
      this.#options.choose(drag.spot.key, false, drag.spot.on);
      return;
    }
    const graph = this.#options.graph();
    const zone = document.elementFromPoint(event.clientX, event.clientY)?.closest<HTMLElement>('[data-drop]');
    const network = this.#networkAt(event);
    const { key } = drag.spot;
    this.#endDrag();
    if (zone && graph.nodes.has(key)) this.#options.send({ kind: 'drop', key, on: zone.dataset.drop as Drop });
    else if (network) {
      this.#options.send({ kind: 'attach', service: graph.tasks.get(key)?.service ?? key, network: network.key });
    }
  }

  /** Returns the network under the pointer, if it is a valid drop target. */
  #networkAt(event: PointerEvent): HitArea | undefined {
    const { targets } = this.#canvas.showing;
    if (!targets) return undefined;
    const { left, top } = this.#ground.getBoundingClientRect();
    const [x, y] = [event.clientX - left, event.clientY - top];
    const { rails, lanes } = this.#canvas.arrangement;
    const places = [
      ...rails.map((rail) => ({ ...rail, key: rail.network })),
      ...lanes.filter(({ kind }) => kind === 'network'),
    ];
    const found = places.find(
      (place) =>
        targets.has(place.key) &&
        x >= place.x &&
        x < place.x + place.width &&
        y >= place.y &&
        y < place.y + place.height,
    );
    return (
      found && { key: found.key, kind: 'network', x: found.x, y: found.y, width: found.width, height: found.height }
    );
  }

  #endDrag(): void {
    this.#drag = undefined;
    this.#dragLabel.hidden = true;
    this.#drops.hidden = true;
    if (!this.#canvas.showing.targets) return;
    this.#canvas.showing.targets = undefined;
    this.#canvas.redraw();
  }

  #hover(spot: HitArea | undefined, tip = true): void {
    const { showing, scroller } = this.#canvas;
    if (!spot || !tip) this.#tip.hidden = true;
    scroller.classList.toggle('pointing', spot !== undefined);
    if (showing.hovered === (spot?.key ?? 0)) return;
    showing.hovered = spot?.key ?? 0;
    this.#canvas.redraw();
  }

  #showTip(key: number, event: PointerEvent): void {
    const { name, facts } = describeDiagramObject(this.#options.graph(), key);
    const terms = termsOfDiagramObject(this.#options.graph(), key).map((text) => make('small', '', text));
    this.#tip.replaceChildren(make('strong', '', name), make('span', '', facts.join(' · ')), ...terms);
    this.#tip.hidden = false;
    const { offsetWidth, offsetHeight } = this.#tip;
    const x = Math.min(event.clientX + 14, window.innerWidth - offsetWidth - 6);
    const below = event.clientY + 18 + offsetHeight < window.innerHeight;
    const y = below ? event.clientY + 18 : event.clientY - offsetHeight - 8;
    Object.assign(this.#tip.style, { left: `${Math.max(4, x)}px`, top: `${y}px` });
  }
}
