import { say } from '../../../views/webview/dom';
import type { Bar, RolloutChart, Row } from '../model/rollout-chart';
import { sortByReplacement } from '../model/rollout-chart';
import { duration, ticks } from '../model/time';

/**
 * The time axis: its width in pixels, and its duration. Two charts side by side share one scale, so that they can be
 * compared.
 */
export interface Scale {
  readonly width: number;
  readonly span: number;
}

const gutter = 64;
const margin = 14;
const strip = 46;
const axis = 20;
/** Rows with a smaller height are too thin to read individually. */
const minReadableHeight = 12;

const namespace = 'http://www.w3.org/2000/svg';

function draw<K extends keyof SVGElementTagNameMap>(
  parent: SVGElement,
  tag: K,
  className: string,
  attributes: Readonly<Record<string, string | number>>,
  text = '',
): SVGElementTagNameMap[K] {
  const made = document.createElementNS(namespace, tag);
  if (className) made.setAttribute('class', className);
  for (const [name, value] of Object.entries(attributes)) {
    made.setAttribute(name, typeof value === 'number' ? String(Math.round(value * 100) / 100) : value);
  }
  if (text) made.textContent = text;
  parent.append(made);
  return made;
}

/** The SVG chart of one update: the number of running tasks on top, a row for each slot below, and the playhead. */
export class ChartView {
  readonly element = document.createElement('div');
  #scale: Scale = { width: 0, span: 1 };
  #marks: { line: SVGLineElement; veil: SVGRectElement }[] = [];

  constructor() {
    this.element.className = 'chart';
    this.element.tabIndex = 0;
    this.element.setAttribute('role', 'group');
  }

  show(chart: RolloutChart, scale: Scale, room: number): void {
    this.#scale = scale;
    this.#marks = [];
    const label = say('pictureLabel', chart.rows.length);
    this.element.setAttribute('aria-label', label);
    const height = Math.max(
      5,
      Math.min(
        chart.rows.some(({ bars }) => assignLanes(bars).lanes > 1) ? 38 : 26,
        Math.floor((room - strip - axis) / Math.max(1, chart.rows.length)),
      ),
    );
    const rows = height < minReadableHeight ? sortByReplacement(chart.rows) : chart.rows;
    this.element.replaceChildren(this.#top(chart), this.#rows(rows, height));
  }

  seek(time: number): void {
    const x = this.#x(time);
    for (const { line, veil } of this.#marks) {
      line.setAttribute('x1', String(x));
      line.setAttribute('x2', String(x));
      veil.setAttribute('x', String(x));
      veil.setAttribute('width', String(Math.max(0, this.#scale.width - x)));
    }
  }

  #x(time: number): number {
    const { width, span } = this.#scale;
    return gutter + (Math.min(time, span) / span) * Math.max(1, width - gutter - margin);
  }

  #svg(className: string, height: number): SVGSVGElement {
    const svg = document.createElementNS(namespace, 'svg');
    svg.setAttribute('class', className);
    svg.setAttribute('width', String(this.#scale.width));
    svg.setAttribute('height', String(height));
    svg.setAttribute('aria-hidden', 'true');
    return svg;
  }

  #mark(svg: SVGSVGElement, height: number): void {
    const veil = draw(svg, 'rect', 'veil', { x: 0, y: 0, width: 0, height });
    const line = draw(svg, 'line', 'head', { x1: 0, x2: 0, y1: 0, y2: height });
    this.#marks.push({ line, veil });
  }

  /** Draws the graph of running tasks, and the time axis. */
  #top({ running, before, end }: RolloutChart): SVGSVGElement {
    const svg = this.#svg('top', strip + axis);
    const most = Math.max(before, 1, ...running.map(([, count]) => count));
    const y = (count: number) => strip - 4 - (count / most) * (strip - 14);
    let path = `M${this.#x(0)} ${strip - 4}`;
    for (const [index, [at, count]] of running.entries()) {
      if (at > end) break;
      path += `L${this.#x(at)} ${y(index === 0 ? count : running[index - 1]![1])}L${this.#x(at)} ${y(count)}`;
    }
    const last = running.findLast(([at]) => at <= end)?.[1] ?? 0;
    draw(svg, 'path', 'running', { d: `${path}L${this.#x(end)} ${y(last)}L${this.#x(end)} ${strip - 4}Z` });
    draw(svg, 'line', 'wanted', { x1: gutter, x2: this.#x(end), y1: y(before), y2: y(before) });
    draw(svg, 'text', 'label', { x: gutter - 8, y: y(before) + 4 }, String(before));
    draw(svg, 'text', 'label quiet', { x: gutter - 8, y: strip - 4 }, before > 0 ? '0' : '');
    for (const tick of ticks(this.#scale.span, (this.#scale.width - gutter) / 70)) {
      const x = this.#x(tick);
      draw(svg, 'line', 'tick', { x1: x, x2: x, y1: strip, y2: strip + 4 });
      draw(svg, 'text', 'time', { x, y: strip + 16 }, duration(tick));
    }
    this.#mark(svg, strip + axis);
    return svg;
  }

  #rows(rows: readonly Row[], height: number): SVGSVGElement {
    const whole = rows.length * height + 6;
    const svg = this.#svg('rows', whole);
    for (const tick of ticks(this.#scale.span, (this.#scale.width - gutter) / 70)) {
      const x = this.#x(tick);
      draw(svg, 'line', 'grid', { x1: x, x2: x, y1: 0, y2: whole });
    }
    const every = Math.ceil(14 / height);
    for (const [index, { slot, bars }] of rows.entries()) {
      const y = index * height;
      if (index % every === 0) {
        const short = slot.length > 9 ? `${slot.slice(0, 8)}…` : slot;
        draw(
          svg,
          'text',
          'label',
          { x: gutter - 8, y: y + Math.min(height, 14) / 2 + (height > 14 ? height / 2 - 3 : 4) },
          short,
        );
      }
      this.#row(svg, bars, y, height);
    }
    this.#mark(svg, whole);
    return svg;
  }

  /** Draws a slot's tasks in one row. Tasks that overlap in time split its height. */
  #row(svg: SVGSVGElement, bars: readonly Bar[], y: number, height: number): void {
    const { lanes, places } = assignLanes(bars);
    const gap = height > 12 ? 2 : 1;
    const tall = (height - gap) / Math.max(1, Math.min(lanes, 3));
    for (const { bar, lane } of places)
      this.#bar(svg, bar, y + gap / 2 + Math.min(lane, 2) * tall, tall - (height > 12 ? 1 : 0));
  }

  #bar(svg: SVGSVGElement, bar: Bar, y: number, height: number): void {
    const age = bar.fresh ? 'fresh' : 'old';
    const group = draw(svg, 'g', height < 8 ? `${age} thin` : age, {});
    const title = [say(age), bar.image, bar.node, bar.error].filter(Boolean).join(' · ');
    draw(group, 'title', '', {}, title);
    for (const { phase, from, until } of bar.spans) {
      const x = this.#x(from);
      const width = Math.max(1, this.#x(until) - x);
      if (phase === 'waits') draw(group, 'rect', phase, { x, y: y + height / 2 - 1, width, height: 2 });
      else draw(group, 'rect', phase, { x, y, width, height, rx: Math.min(2, height / 4) });
      if (phase === 'runs' && height >= 11 && width > 40) this.#name(group, bar, x, y, width, height);
    }
    const ran = bar.spans.find(({ phase }) => phase === 'runs');
    const ends = bar.spans.at(-1)?.until ?? 0;
    if (ran && bar.watched !== undefined && height >= 4) {
      const until = Math.min(bar.watched, this.#scale.span, Math.max(ends, ran.from));
      draw(group, 'rect', 'watched', {
        x: this.#x(ran.from),
        y: y + height - 2,
        width: this.#x(until) - this.#x(ran.from),
        height: 2,
      });
    }
    if (ran && bar.delayed !== undefined && height >= 4) {
      const [x1, x2] = [this.#x(ran.from), this.#x(Math.min(bar.delayed, this.#scale.span))];
      draw(group, 'line', 'delayed', { x1, x2, y1: y + 1, y2: y + 1 });
    }
    if (bar.failed !== undefined) {
      const [x, size] = [this.#x(bar.failed), Math.min(5, height / 2)];
      const middle = y + height / 2;
      const d = `M${x - size} ${middle - size}l${2 * size} ${2 * size}M${x + size} ${middle - size}l${-2 * size} ${2 * size}`;
      draw(group, 'path', 'failed', { d });
    }
  }

  /** Labels a bar with its image and node, as far as they fit. */
  #name(group: SVGGElement, bar: Bar, x: number, y: number, width: number, height: number): void {
    const image = bar.image.replace(/^.*\//, '');
    const room = Math.floor((width - 10) / 6.4);
    const long = bar.node ? `${image} · ${bar.node}` : image;
    const text = long.length <= room ? long : image.length <= room ? image : (image.split(':')[1] ?? '');
    if (text && text.length <= room) draw(group, 'text', 'name', { x: x + 6, y: y + height / 2 + 3.5 }, text);
  }
}

/** Assigns each task a lane in its slot's row, so that overlapping tasks get different lanes. */
function assignLanes(bars: readonly Bar[]): {
  readonly lanes: number;
  readonly places: readonly { readonly bar: Bar; readonly lane: number }[];
} {
  const ends: number[] = [];
  const places = bars.map((bar) => {
    // Ignore the waiting phase: a new task that waits while the old one stops needs no extra lane.
    const from = (bar.spans.find(({ phase }) => phase !== 'waits') ?? bar.spans[0])?.from ?? 0;
    const free = ends.findIndex((end) => end <= from);
    const lane = free === -1 ? ends.length : free;
    ends[lane] = bar.spans.at(-1)?.until ?? from;
    return { bar, lane };
  });
  return { lanes: ends.length, places };
}
