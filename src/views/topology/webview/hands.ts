/** Handles pointer and keyboard input on the diagram: hovering, selecting, menus and dragging. */

import { element, make, say } from '../../webview/dom';
import type { Cast } from '../model/cast';
import type { Direction, Spot } from '../picture/places';
import { nextSpot } from '../picture/places';
import type { Drop, FromPage } from '../protocol';
import type { Stage } from './stage';
import { describe, spoken } from './words';

const directions: Readonly<Record<string, Direction>> = {
  ArrowLeft: 'left',
  ArrowRight: 'right',
  ArrowUp: 'up',
  ArrowDown: 'down',
};

/** The pixels that the pointer must move before a drag starts. */
const dragStart = 6;

interface Grip {
  readonly spot: Spot;
  readonly x: number;
  readonly y: number;
  dragging: boolean;
}

export interface HandsOptions {
  readonly cast: () => Cast;
  readonly stage: Stage;
  readonly send: (message: FromPage) => void;
  /** Selects an object, or nothing for 0. `open` moves the focus to its details. */
  readonly choose: (key: number, open: boolean, on?: number) => void;
}

export class Hands {
  readonly #options: HandsOptions;
  readonly #stage: Stage;
  readonly #tip = element<HTMLElement>('tip');
  readonly #ghost = element<HTMLElement>('ghost');
  readonly #drops = element<HTMLElement>('drops');
  readonly #ground = element<HTMLElement>('ground');
  /** A real button over the focused object, so that keyboards and screen readers treat it like any control. */
  #here: HTMLButtonElement | undefined;
  #spot: Spot | undefined;
  #grip: Grip | undefined;
  #turned = 0;

  constructor(options: HandsOptions) {
    this.#options = options;
    this.#stage = options.stage;
    const { scroller } = options.stage;
    scroller.addEventListener('pointermove', (event) => this.#move(event));
    scroller.addEventListener('pointerleave', () => this.#hover(undefined));
    scroller.addEventListener('pointerdown', (event) => this.#down(event));
    scroller.addEventListener('pointerup', (event) => this.#up(event));
    scroller.addEventListener('pointercancel', () => this.#letGo());
    scroller.addEventListener('contextmenu', (event) => this.#menu(event));
    scroller.addEventListener('keydown', (event) => this.#key(event));
    scroller.addEventListener('wheel', (event) => this.#wheel(event), { passive: false });
    document.addEventListener('keydown', (event) => {
      if (event.key === 'Escape') this.#letGo();
    });
    options.stage.onArranged = () => this.#settle();
  }

  /** Moves the focus marker to an object, and scrolls it into view. */
  goTo(key: number, focus: boolean): void {
    const [spot] = this.#stage.spots(key);
    if (spot) this.#put(spot, focus);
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
  askMenu(key: number, target: HTMLElement, x: number, y: number): void {
    this.#menuAt = { key, target, x, y };
    this.#options.send({ kind: 'menu', key });
  }

  #menuAt: { key: number; target: HTMLElement; x: number; y: number } | undefined;

  /** Moves the focus marker with its object after a layout, or to another object if that one is gone. */
  #settle(): void {
    const was = this.#spot;
    const spots = was ? this.#stage.spots(was.key) : [];
    const same = spots.find(({ kind, x, y }) => was && kind === was.kind && x === was.x && y === was.y);
    const next =
      same ?? spots.find(({ kind }) => kind === was?.kind) ?? spots[0] ?? this.#next(undefined, 'down') ?? undefined;
    if (!next) {
      this.#here?.remove();
      this.#here = undefined;
      this.#spot = undefined;
      return;
    }
    if (this.#here && was && next.key === was.key) {
      this.#spot = next;
      this.#place(this.#here, next);
      const label = spoken(this.#options.cast(), next.key);
      if (this.#here.getAttribute('aria-label') !== label) this.#here.setAttribute('aria-label', label);
    } else this.#put(next, document.activeElement === this.#here && this.#here !== undefined, false);
  }

  #next(from: Spot | undefined, direction: Direction): Spot | undefined {
    const { only, finder } = this.#stage.showing;
    return nextSpot(this.#options.cast(), this.#stage.arrangement, from, direction, only ? finder : undefined);
  }

  /** Moves the focus marker. It creates a new button each time, so that screen readers announce the object. */
  #put(spot: Spot, focus: boolean, reveal = true): void {
    const here = make('button', 'here');
    here.type = 'button';
    here.setAttribute('aria-label', spoken(this.#options.cast(), spot.key));
    this.#place(here, spot);
    here.addEventListener('click', () => this.#options.choose(spot.key, true, spot.on));
    const old = this.#here;
    this.#here = here;
    this.#spot = spot;
    this.#ground.append(here);
    if (focus) here.focus({ preventScroll: true });
    old?.remove();
    if (reveal) this.#stage.reveal(spot);
  }

  #place(here: HTMLElement, { x, y, width, height }: Spot): void {
    Object.assign(here.style, { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` });
  }

  #key(event: KeyboardEvent): void {
    const direction = directions[event.key];
    if (direction && !event.altKey && !event.ctrlKey && !event.metaKey) {
      event.preventDefault();
      const next = this.#next(this.#spot, direction);
      if (next) this.#put(next, true);
    } else if (event.key === 'Home' || event.key === 'End') {
      event.preventDefault();
      const lanes = this.#stage.arrangement.lanes.filter(({ key }) => key !== 0);
      const lane = event.key === 'Home' ? lanes[0] : lanes.at(-1);
      if (lane) this.goTo(lane.key, true);
    } else if (event.key === '+' || event.key === '-' || event.key === '0') {
      this.#stage.resize(event.key === '+' ? 1 : event.key === '-' ? -1 : 0);
    } else if (event.key === 'Escape' && this.#stage.showing.selected !== 0) {
      event.preventDefault();
      this.#options.choose(0, false);
    }
  }

  /** Zooms by one format for each notch of the wheel, while Ctrl is held. */
  #wheel(event: WheelEvent): void {
    if (!event.ctrlKey) return;
    event.preventDefault();
    this.#turned += event.deltaY;
    if (Math.abs(this.#turned) < 60) return;
    this.#stage.resize(this.#turned < 0 ? 1 : -1);
    this.#turned = 0;
  }

  #menu(event: MouseEvent): void {
    // The synthetic event from `openMenu` has its context, and must reach VS Code.
    if ((event.target as HTMLElement).dataset.vscodeContext) return;
    event.preventDefault();
    event.stopPropagation();
    const byKey = event.target === this.#here;
    const spot = byKey ? this.#spot : this.#stage.at(event);
    if (!spot) return;
    this.#options.choose(spot.key, false, spot.on);
    const box = (event.target as HTMLElement).getBoundingClientRect();
    const [x, y] = byKey ? [box.left + 12, box.top + Math.min(24, box.height)] : [event.clientX, event.clientY];
    this.askMenu(spot.key, event.target as HTMLElement, x, y);
  }

  #down(event: PointerEvent): void {
    if (event.button !== 0) return;
    const spot = this.#stage.at(event);
    if (!spot) return;
    this.#grip = { spot, x: event.clientX, y: event.clientY, dragging: false };
  }

  #move(event: PointerEvent): void {
    const grip = this.#grip;
    if (!grip) {
      const spot = this.#stage.at(event);
      this.#hover(spot);
      if (spot) this.#showTip(spot.key, event);
      return;
    }
    const far = Math.hypot(event.clientX - grip.x, event.clientY - grip.y) > dragStart;
    if (!grip.dragging && far && event.buttons === 1) this.#begin(grip, event);
    if (!grip.dragging) return;
    Object.assign(this.#ghost.style, { left: `${event.clientX + 10}px`, top: `${event.clientY - 34}px` });
    const over = document.elementFromPoint(event.clientX, event.clientY)?.closest<HTMLElement>('[data-drop]');
    for (const zone of this.#drops.querySelectorAll<HTMLElement>('[data-drop]'))
      zone.classList.toggle('over', zone === over);
    this.#hover(this.#networkAt(event), false);
  }

  #begin(grip: Grip, event: PointerEvent): void {
    const cast = this.#options.cast();
    const { key, kind } = grip.spot;
    const service = cast.services.get(cast.tasks.get(key)?.service ?? key);
    const node = cast.nodes.get(key);
    if (kind === 'network' || cast.isContainer(key) || (!service && !node)) {
      this.#grip = undefined;
      return;
    }
    grip.dragging = true;
    this.#tip.hidden = true;
    this.#stage.scroller.setPointerCapture(event.pointerId);
    this.#ghost.hidden = false;
    this.#ghost.textContent = node?.name ?? service!.name;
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
    const free = [...cast.networks.values()].filter((one) => one.swarm && !one.ingress && !on.has(one.key));
    this.#stage.showing.targets = new Set(free.map((one) => one.key));
    this.#stage.redraw();
  }

  #up(event: PointerEvent): void {
    const grip = this.#grip;
    if (!grip) {
      if (event.button === 0) this.#options.choose(0, false);
      return;
    }
    if (!grip.dragging) {
      this.#letGo();
      this.#put(grip.spot, true, false);
      this.#options.choose(grip.spot.key, false, grip.spot.on);
      return;
    }
    const cast = this.#options.cast();
    const zone = document.elementFromPoint(event.clientX, event.clientY)?.closest<HTMLElement>('[data-drop]');
    const network = this.#networkAt(event);
    const { key } = grip.spot;
    this.#letGo();
    if (zone && cast.nodes.has(key)) this.#options.send({ kind: 'drop', key, on: zone.dataset.drop as Drop });
    else if (network) {
      this.#options.send({ kind: 'attach', service: cast.tasks.get(key)?.service ?? key, network: network.key });
    }
  }

  /** Returns the network under the pointer, if it is a valid drop target. */
  #networkAt(event: PointerEvent): Spot | undefined {
    const { targets } = this.#stage.showing;
    if (!targets) return undefined;
    const { left, top } = this.#ground.getBoundingClientRect();
    const [x, y] = [event.clientX - left, event.clientY - top];
    const { rails, lanes } = this.#stage.arrangement;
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

  #letGo(): void {
    this.#grip = undefined;
    this.#ghost.hidden = true;
    this.#drops.hidden = true;
    if (!this.#stage.showing.targets) return;
    this.#stage.showing.targets = undefined;
    this.#stage.redraw();
  }

  #hover(spot: Spot | undefined, tip = true): void {
    const { showing, scroller } = this.#stage;
    if (!spot || !tip) this.#tip.hidden = true;
    scroller.classList.toggle('pointing', spot !== undefined);
    if (showing.hovered === (spot?.key ?? 0)) return;
    showing.hovered = spot?.key ?? 0;
    this.#stage.redraw();
  }

  #showTip(key: number, event: PointerEvent): void {
    const { name, facts } = describe(this.#options.cast(), key);
    this.#tip.replaceChildren(make('strong', '', name), make('span', '', facts.join(' · ')));
    this.#tip.hidden = false;
    const { offsetWidth, offsetHeight } = this.#tip;
    const x = Math.min(event.clientX + 14, window.innerWidth - offsetWidth - 6);
    const below = event.clientY + 18 + offsetHeight < window.innerHeight;
    const y = below ? event.clientY + 18 : event.clientY - offsetHeight - 8;
    Object.assign(this.#tip.style, { left: `${Math.max(4, x)}px`, top: `${y}px` });
  }
}
