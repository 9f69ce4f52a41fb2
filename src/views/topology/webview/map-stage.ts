/** Shows the map's SVG, and handles its zoom, mouse and keyboard. */

import { element } from '../../webview/dom';
import { leastScale } from '../map/layout';
import { boundsOf } from '../map/place';
import type { Size } from '../map/sizes';

export interface StageOptions {
  /** `id` is undefined for the background. */
  readonly activate: (id: string | undefined, byKey: boolean) => void;
  readonly menu: (id: string, x: number, y: number) => void;
}

/** Parses the output of `SvgPen`, which has escaped every text. */
export function parseSvg(text: string): SVGElement {
  const svg: Element = new DOMParser().parseFromString(text, 'image/svg+xml').documentElement;
  svg.querySelector('title')?.remove();
  svg.removeAttribute('role');
  return svg as SVGElement;
}

const directions: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};
const zoomKeys: Readonly<Record<string, -1 | 0 | 1>> = { '+': 1, '-': -1, '0': 0 };

/** The height of the toolbar, the legend and the footer. */
const barsHeight = 100;
/** In a window narrower than this, the bars need another row. */
const narrowWidth = 700;
const secondRowHeight = 32;
const scrollbarWidth = 12;
/** A map is flat if it needs less than this share of the room's height. */
const flatShare = 0.55;
const largestFit = 1.3;
/** Names can still be made out at this scale. */
const smallScale = 0.62;
/** The room that the problems take beside the map, or below it in a window up to `stackedWidth`. As in map.css. */
const problemsWidth = 320;
const problemsShare = 0.36;
const stackedWidth = 760;
const revealMargin = 16;
/** The pointer drags the map once it has moved this many pixels. */
const dragDistance = 5;

const idAt = ({ target }: Event) => (target as Element).closest<SVGElement>('[data-id]')?.dataset.id;

export class MapStage {
  readonly scroller = element('map');
  readonly #options: StageOptions;
  #text = '';
  #size: Size = { width: 1, height: 1 };
  /** Without a zoom, the map fits the screen as far as its names stay readable. */
  #zoom: number | 'fit' | undefined;
  #items = new Map<string | undefined, SVGElement>();
  /** The ID of the one item that the Tab key reaches. */
  #current: string | undefined;
  #dragged = 0;

  constructor(options: StageOptions) {
    this.#options = options;
    const { scroller } = this;

    scroller.addEventListener('keydown', (event) => this.#onKey(event));
    scroller.addEventListener('contextmenu', (event) => this.#onMenu(event));
    scroller.addEventListener('pointermove', (event) => this.#onDrag(event));
    scroller.addEventListener('wheel', (event) => this.#onWheel(event), { passive: false });
    scroller.addEventListener('pointerdown', () => {
      this.#dragged = 0;
    });
    scroller.addEventListener('click', (event) => {
      if (this.#dragged >= dragDistance) return;

      this.goTo(idAt(event), true);
      options.activate(idAt(event), false);
    });
  }

  /** The room depends only on the window, so that neither a note nor the details move a box. */
  get room(): Size {
    const bars = barsHeight + (innerWidth < narrowWidth ? secondRowHeight : 0);
    return { width: Math.max(200, innerWidth - scrollbarWidth), height: Math.max(200, innerHeight - bars) };
  }

  show(text: string, size: Size): void {
    this.#size = size;
    if (text !== this.#text) this.#replace(text);
    this.#applyScale();
  }

  /** Zooms in or out. `0` fits the whole map to the screen. */
  resize(by: -1 | 0 | 1): void {
    const { scrollLeft, scrollTop, clientWidth, clientHeight } = this.scroller;
    const earlier = this.#scale();
    this.#zoom = by === 0 ? 'fit' : Math.max(Math.min(earlier, 0.2), Math.min(3, earlier * 1.2 ** by));
    this.#applyScale();

    const centred = (start: number, length: number) => ((start + length / 2) * this.#scale()) / earlier - length / 2;
    this.scroller.scrollTo(centred(scrollLeft, clientWidth), centred(scrollTop, clientHeight));
  }

  resetZoom(): void {
    this.#zoom = undefined;
    this.#applyScale();
  }

  /** Brings items onto the screen together, and zooms out if they need it. Returns false if they don't fit. */
  reveal(ids: Iterable<string>): boolean {
    const items = [...ids].flatMap((id) => this.#items.get(id) ?? []);
    if (items.length === 0) return true;

    const { scroller } = this;
    const bounds = () => boundsOf(items.map((item) => item.getBoundingClientRect()));
    const { width, height } = bounds();
    const margins = 2 * revealMargin;
    const share = Math.min((scroller.clientWidth - margins) / width, (scroller.clientHeight - margins) / height);
    const needed = this.#scale() * share;
    if (share < 1 && this.#scale() > smallScale) {
      this.#zoom = Math.max(smallScale, needed);
      this.#applyScale();
    }

    const own = bounds();
    const view = scroller.getBoundingClientRect();
    const shift = (start: number, length: number, room: number) =>
      start >= 0 && start + length <= room ? 0 : start - Math.max(revealMargin, (room - length) / 2);
    scroller.scrollBy(
      shift(own.x - view.x, own.width, scroller.clientWidth),
      shift(own.y - view.y, own.height, scroller.clientHeight),
    );
    return share >= 1 || needed >= smallScale;
  }

  goTo(id: string | undefined, focus: boolean): void {
    const item = this.#items.get(id);
    if (!item) return;

    this.#makeCurrent(item, focus);

    // `scrollIntoView` would also scroll the page around this frame.
    const own = item.getBoundingClientRect();
    const view = this.scroller.getBoundingClientRect();
    const beyond = (start: number, end: number) => (start < 0 ? start - 60 : Number(end > 0) * (end + 110));
    this.scroller.scrollBy(
      beyond(own.left - view.left, own.right - view.right),
      beyond(own.top - view.top, own.bottom - view.bottom),
    );
  }

  #makeCurrent(item: SVGElement, focus: boolean): void {
    this.#items.get(this.#current)?.setAttribute('tabindex', '-1');
    this.#current = item.dataset.id;
    item.tabIndex = 0;
    if (focus) item.focus({ preventScroll: true });
  }

  #replace(text: string): void {
    // A preview must not take the focus from the file that the user is editing.
    const hadFocus = document.hasFocus() && this.scroller.contains(document.activeElement);
    const svg = parseSvg(text);
    const items = [...svg.querySelectorAll<SVGElement>('.box'), ...svg.querySelectorAll<SVGElement>('.arrow, .stack')];

    for (const item of items) {
      item.setAttribute('role', 'button');
      item.setAttribute('aria-label', item.querySelector('title')?.textContent ?? '');
      item.tabIndex = -1;
    }

    this.#text = text;
    this.#items = new Map(items.map((item) => [item.dataset.id, item]));
    this.scroller.replaceChildren(svg);
    this.#applyScale();

    const current = this.#items.get(this.#current) ?? items[0];
    if (current) this.#makeCurrent(current, hadFocus);
  }

  #scale(): number {
    if (typeof this.#zoom === 'number') return this.#zoom;
    if (this.#zoom === undefined) return this.#readableScale(this.#isFlat() ? this.room : this.#roomBesideProblems());

    const { clientWidth, offsetHeight } = this.scroller;
    return Math.min(largestFit, clientWidth / this.#size.width, (offsetHeight - 1) / this.#size.height);
  }

  #readableScale({ width, height }: Size): number {
    const byHeight = height / this.#size.height;
    // A map that must scroll anyway gains little from smaller names.
    const fit = Math.min(largestFit, width / this.#size.width, byHeight < leastScale ? 0.92 : byHeight);
    return Math.max(leastScale, fit);
  }

  #roomBesideProblems(): Size {
    const { width, height } = this.room;
    if (!element('map-problems').matches(':not([hidden], .brief)')) return { width, height };

    return innerWidth > stackedWidth
      ? { width: width - problemsWidth, height }
      : { width, height: height * (1 - problemsShare) };
  }

  /** A flat map leaves the lower part free for the details and the problems. */
  #isFlat(): boolean {
    return this.#size.height * this.#readableScale(this.room) < this.room.height * flatShare;
  }

  #applyScale(): void {
    const style = this.scroller.querySelector('svg')?.style;
    if (!style || this.scroller.hidden) return;

    const isFlat = this.#isFlat();
    this.scroller.parentElement?.classList.toggle('flat', isFlat);
    const scale = this.#scale();
    const height = Math.floor(this.#size.height * scale);
    style.width = `${Math.floor(this.#size.width * scale)}px`;
    style.height = `${height}px`;

    const { height: whole } = isFlat ? this.room : this.#roomBesideProblems();
    const centred = (whole - height - 40) * 0.4;
    const top = isFlat ? Math.min(whole * flatShare - height, centred) : centred;
    const margin = this.#zoom === 'fit' ? 0 : top - element('map-offer').offsetHeight;
    style.marginTop = `${Math.floor(Math.max(0, margin))}px`;
  }

  #onKey(event: KeyboardEvent): void {
    if (event.altKey || event.ctrlKey || event.metaKey) return;

    const { key } = event;
    const direction = directions[key];
    const zoom = zoomKeys[key];

    if (direction) this.goTo(this.#neighbour(event.target as Element, direction), true);
    else if (key === 'Home')
      this.goTo(
        this.#best(({ x, y }) => x + y),
        true,
      );
    else if (key === 'End')
      this.goTo(
        this.#best(({ x, y }) => -x - y),
        true,
      );
    else if (key === 'Enter' || key === ' ') this.#options.activate(idAt(event), true);
    else if (key === 'Escape') this.#options.activate(undefined, true);
    else if (zoom !== undefined) this.resize(zoom);
    else return;

    event.preventDefault();
  }

  #neighbour(from: Element, [right, down]: readonly [number, number]): string | undefined {
    const start = centreOf(from);
    return this.#best(({ x, y }) => {
      const ahead = (x - start.x) * right + (y - start.y) * down;
      const aside = Math.abs((x - start.x) * down + (y - start.y) * right);
      return ahead > 4 ? ahead + 3 * aside : Infinity;
    });
  }

  /** Returns the ID of the item whose centre has the lowest finite cost. */
  #best(costOf: (centre: { x: number; y: number }) => number): string | undefined {
    const costs = [...this.#items].map(([id, item]) => ({ id, cost: costOf(centreOf(item)) }));
    return costs.filter(({ cost }) => cost < Infinity).sort((a, b) => a.cost - b.cost)[0]?.id;
  }

  #onMenu(event: MouseEvent): void {
    // The page repeats the event for the editor, once the host has described the menu.
    if (!event.isTrusted) return;

    event.preventDefault();
    event.stopPropagation();
    const id = idAt(event);
    this.goTo(id, true);
    if (id) this.#options.menu(id, event.clientX, event.clientY);
  }

  #onDrag({ buttons, pointerType, movementX, movementY }: PointerEvent): void {
    if (buttons !== 1 || pointerType !== 'mouse') return;

    this.#dragged += Math.hypot(movementX, movementY);
    if (this.#dragged >= dragDistance) this.scroller.scrollBy(-movementX, -movementY);
  }

  #onWheel(event: WheelEvent): void {
    if (!event.ctrlKey) return;

    event.preventDefault();
    this.resize(event.deltaY < 0 ? 1 : -1);
  }
}

function centreOf(item: Element) {
  const { x, y, width, height } = item.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2 };
}
