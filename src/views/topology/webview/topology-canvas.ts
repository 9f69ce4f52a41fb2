import { element, say } from '../../webview/dom';
import type { TaskItem } from '../model/items';
import type { SearchMatcher } from '../model/query';
import type { TopologyGraph } from '../model/topology-graph';
import { arrange } from '../picture/arrange';
import type { Arrangement, Rect } from '../picture/arrangement';
import { draw } from '../picture/draw';
import { formatsOf } from '../picture/formats';
import type { HitArea } from '../picture/hit-areas';
import { hitAreaAt, hitAreasOf } from '../picture/hit-areas';
import { Motion } from '../picture/motion';
import type { PathStop, Scene } from '../picture/scene';
import { SvgPen } from '../picture/svg-pen';
import { CanvasPen, pngOf } from './canvas-pen';
import { ExpandButtons } from './expand-buttons';
import { readTheme } from './theme';

/** The milliseconds for which the dots on a traced path keep moving. */
const pathAnimationTime = 9_000;
/** A task without a node is shown in the box of waiting tasks after this many milliseconds. */
const unassignedDelay = 1_500;
const maxCachedWidths = 10_000;

/** The diagram's UI state, without the cluster's data. */
export interface ViewState {
  view: 'nodes' | 'networks';
  format: number | undefined;
  selected: number;
  selectedOn: number;
  hovered: number;
  finder: SearchMatcher | undefined;
  only: boolean;
  path: readonly PathStop[] | undefined;
  targets: ReadonlySet<number> | undefined;
}

/** The topology's canvas. It redraws only after a change or during an animation. */
export class TopologyCanvas {
  readonly scroller = element<HTMLElement>('stage');
  readonly motion = new Motion<TaskItem>();
  readonly showing: ViewState = {
    view: 'nodes',
    format: undefined,
    selected: 0,
    selectedOn: 0,
    hovered: 0,
    finder: undefined,
    only: false,
    path: undefined,
    targets: undefined,
  };
  readonly #graph: () => TopologyGraph;
  readonly #ground = element<HTMLElement>('ground');
  readonly #canvas = element<HTMLCanvasElement>('canvas');
  readonly #context = this.#canvas.getContext('2d', { alpha: false })!;
  readonly #pen: CanvasPen;
  readonly #widths = new Map<string, number>();
  readonly #expandButtons = new ExpandButtons(() => {
    this.#unfolded = !this.#unfolded;
    this.refresh();
  });
  #unfolded = false;
  #theme = readTheme();
  #arrangement: Arrangement | undefined;
  /** The view that the current layout was made for. */
  #arranged: ViewState['view'] = 'nodes';
  #stale = true;
  #isFrameRequested = false;
  #pathUntil = 0;
  #waitingSince: number | undefined;
  /** Called after each new layout. */
  onArranged = (): void => {};

  constructor(graph: () => TopologyGraph) {
    this.#graph = graph;
    this.#pen = new CanvasPen(this.#context, this.#theme.font);
    new ResizeObserver(() => this.refresh()).observe(this.scroller);
    this.scroller.addEventListener('scroll', () => this.redraw());
    new MutationObserver(() => this.#restyle()).observe(document.documentElement, {
      attributes: true,
      attributeFilter: ['style', 'class'],
      subtree: false,
    });
    new MutationObserver(() => this.#restyle()).observe(document.body, {
      attributes: true,
      attributeFilter: ['class'],
    });
    matchMedia('(prefers-reduced-motion: reduce)').addEventListener('change', () => this.#restyle());
    this.#restyle();
  }

  get arrangement(): Arrangement {
    if (!this.#arrangement || this.#stale) this.#arrange();
    return this.#arrangement!;
  }

  /** Schedules a new layout and a redraw. */
  refresh(): void {
    this.#stale = true;
    this.redraw();
  }

  redraw(): void {
    if (this.#isFrameRequested) return;
    this.#isFrameRequested = true;
    requestAnimationFrame((now) => {
      this.#isFrameRequested = false;
      this.#draw(now);
    });
  }

  showPath(path: readonly PathStop[] | undefined): void {
    this.showing.path = path;
    this.#pathUntil = performance.now() + pathAnimationTime;
    this.redraw();
  }

  areaAt(event: MouseEvent): HitArea | undefined {
    const { left, top } = this.#ground.getBoundingClientRect();
    return hitAreaAt(this.#graph(), this.arrangement, event.clientX - left, event.clientY - top, this.#only());
  }

  areasOf(key: number): HitArea[] {
    return hitAreasOf(this.#graph(), this.arrangement, key, this.#only());
  }

  /** Scrolls as little as possible to make a rectangle visible. */
  reveal({ y, height }: Rect): void {
    const { scrollTop, clientHeight } = this.scroller;
    const end = y + Math.min(height, clientHeight - 24) + 12;
    if (y - 12 < scrollTop) this.scroller.scrollTop = y - 12;
    else if (end > scrollTop + clientHeight) this.scroller.scrollTop = end - clientHeight;
  }

  /** Zooms in or out by one level of detail. `0` fits the diagram to the screen. */
  resize(by: -1 | 0 | 1): void {
    const formats = formatsOf(this.showing.view);
    const now = formats.indexOf(this.arrangement.format);
    this.showing.format = by === 0 ? undefined : Math.max(0, Math.min(formats.length - 1, now - by));
    this.refresh();
  }

  /** Exports the whole diagram: SVG as text, or PNG as base64. */
  async save(format: 'svg' | 'png'): Promise<string> {
    const { width, height } = this.arrangement;
    const whole = { x: 0, y: 0, width, height };
    const scene = { ...this.#scene(performance.now()), hovered: 0 };
    if (format === 'svg') {
      const pen = new SvgPen(this.#pen.fit);
      draw(scene, pen, whole);
      return pen.finish(width, height, say('title'), this.#theme.font);
    }
    return pngOf({ width, height, draw: (pen) => draw(scene, pen, whole) }, this.#theme.font);
  }

  #only(): SearchMatcher | undefined {
    return this.showing.only ? this.showing.finder : undefined;
  }

  #restyle(): void {
    this.#theme = readTheme();
    this.#pen.family = this.#theme.font;
    this.motion.reduced =
      matchMedia('(prefers-reduced-motion: reduce)').matches ||
      document.body.classList.contains('vscode-reduce-motion');
    this.#widths.clear();
    this.refresh();
  }

  readonly #measure = (text: string): number => {
    let width = this.#widths.get(text);
    if (width === undefined) {
      this.#context.font = `12px ${this.#theme.font}`;
      width = this.#context.measureText(text).width;
      if (this.#widths.size > maxCachedWidths) this.#widths.clear();
      this.#widths.set(text, width);
    }
    return width;
  };

  #arrange(): void {
    this.#stale = false;
    const { view, format } = this.showing;
    const only = this.#only();
    const before = this.#arranged === view ? this.#arrangement : undefined;
    this.#arranged = view;
    const { selected, finder } = this.showing;
    const service = this.#graph().tasks.get(selected)?.service ?? selected;
    this.#arrangement = arrange(this.#graph(), {
      view,
      width: Math.max(180, this.scroller.clientWidth),
      height: Math.max(200, this.scroller.clientHeight),
      measure: this.#measure,
      unfolded: this.#unfolded,
      waiting: this.#isWaiting(),
      first: (key) => key === service || (finder?.object(key) ?? false),
      ...(format !== undefined && { format }),
      ...(only && { only }),
      ...(before && { before }),
    });
    this.#ground.style.height = `${Math.max(this.#arrangement.height, this.scroller.clientHeight)}px`;
    this.#expandButtons.show(this.#arrangement, this.#unfolded);
    this.onArranged();
  }

  /**
   * Returns true if tasks without a node should be shown. Every new task briefly has none, so they appear after a
   * delay.
   */
  #isWaiting(): boolean {
    const unassigned = this.#graph().onNode(0);
    if (unassigned.size === 0) {
      this.#waitingSince = undefined;
      return false;
    }
    if (unassigned.trouble > 0) return true;
    const now = performance.now();
    this.#waitingSince ??= now;
    const left = this.#waitingSince + unassignedDelay - now;
    if (left <= 0) return true;
    setTimeout(() => this.refresh(), left + 20);
    return false;
  }

  #scene(now: number): Scene {
    const { selected, selectedOn, hovered, finder, path, targets } = this.showing;
    const only = this.#only();
    return {
      graph: this.#graph(),
      arrangement: this.arrangement,
      theme: this.#theme,
      say,
      motion: this.motion,
      selected,
      selectedOn,
      hovered,
      now,
      ...(only && { only }),
      ...(finder && !only && { finder }),
      ...(path && { path }),
      ...(targets && { targets }),
    };
  }

  #draw(now: number): void {
    const { clientWidth, clientHeight } = this.scroller;
    if (clientWidth === 0) return;
    const scene = this.#scene(now);
    this.#expandButtons.hidden = scene.path !== undefined;
    const scale = window.devicePixelRatio;
    const [width, height] = [Math.round(clientWidth * scale), Math.round(clientHeight * scale)];
    if (this.#canvas.width !== width || this.#canvas.height !== height) {
      this.#canvas.width = width;
      this.#canvas.height = height;
      this.#canvas.style.width = `${clientWidth}px`;
      this.#canvas.style.height = `${clientHeight}px`;
    }
    const top = this.scroller.scrollTop;
    this.#pen.begin(scale, top);
    draw(scene, this.#pen, { x: 0, y: top, width: clientWidth, height: clientHeight });
    const pathMoving = scene.path !== undefined && !this.motion.reduced && now < this.#pathUntil;
    if (this.motion.isMoving(now) || pathMoving) this.redraw();
  }
}
