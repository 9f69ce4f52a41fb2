import { controlPoint } from '../picture/draw-links';
import type { BoxStyle, Group, LineStyle, PathStyle, Pen, ShapeName, TextStyle } from '../picture/pen';
import { shapes } from '../picture/pen';

const paths = new Map<ShapeName, Path2D>();
const dashes = [4, 3];
const none: number[] = [];
/** The size of the cache of truncated texts. Measuring is the slowest part of drawing. */
const maxCachedTexts = 20_000;

/** The largest canvas side, in pixels, that browsers reliably draw. */
const maxCanvasSize = 16_000;

/** Draws a picture at twice the screen's resolution, and returns it as a PNG in base64. */
export function pngOf(picture: { width: number; height: number; draw(pen: Pen): void }, font: string): string {
  const canvas = document.createElement('canvas');
  const scale = Math.min(2, maxCanvasSize / Math.max(picture.width, picture.height));
  canvas.width = Math.ceil(picture.width * scale);
  canvas.height = Math.ceil(picture.height * scale);

  const pen = new CanvasPen(canvas.getContext('2d')!, font);
  pen.begin(scale, 0);
  picture.draw(pen);
  return canvas.toDataURL('image/png').replace(/^data:image\/png;base64,/, '');
}

export class CanvasPen implements Pen {
  readonly #context: CanvasRenderingContext2D;
  readonly #fitted = new Map<string, string>();
  #font = '';

  constructor(
    context: CanvasRenderingContext2D,
    public family: string,
  ) {
    this.#context = context;
  }

  /** Begins a frame with `scale` device pixels per pixel, scrolled down to `top`. */
  begin(scale: number, top: number): void {
    this.#font = '';
    this.#context.setTransform(scale, 0, 0, scale, 0, -top * scale);
    this.#context.textBaseline = 'middle';
  }

  box(x: number, y: number, width: number, height: number, style: BoxStyle): void {
    const context = this.#context;
    const { fill, stroke, line = 1, radius = 0, dash } = style;
    if (!stroke && radius < 2.5) {
      // Most boxes are small marks, for which `fillRect` is faster than a path.
      if (!fill) return;
      context.fillStyle = fill;
      context.fillRect(x, y, width, height);
      return;
    }
    context.beginPath();
    context.roundRect(x, y, width, height, Math.min(radius, width / 2, height / 2));
    if (fill) {
      context.fillStyle = fill;
      context.fill();
    }
    if (stroke) this.#stroke({ stroke, line, dash: dash ?? false });
  }

  line(points: readonly (readonly [number, number])[], style: LineStyle): void {
    this.#context.beginPath();
    for (const [x, y] of points) this.#context.lineTo(x, y);
    this.#stroke(style);
  }

  arc(from: readonly [number, number], to: readonly [number, number], bend: number, style: LineStyle): void {
    const [cx, cy] = controlPoint(from, to, bend);
    this.#context.beginPath();
    this.#context.moveTo(...from);
    this.#context.quadraticCurveTo(cx, cy, ...to);
    this.#stroke(style);
  }

  verticalCurve([x1, y1]: readonly [number, number], [x2, y2]: readonly [number, number], style: LineStyle): void {
    const half = (y1 + y2) / 2;
    this.#context.beginPath();
    this.#context.moveTo(x1, y1);
    this.#context.bezierCurveTo(x1, half, x2, half, x2, y2);
    this.#stroke(style);
  }

  path(data: string, { fill, stroke = 'none', line = 1, dashes: pattern = none }: PathStyle): void {
    const context = this.#context;
    const path = new Path2D(data);
    if (fill) {
      context.fillStyle = fill;
      context.fill(path);
    }
    if (stroke === 'none') return;

    context.strokeStyle = stroke;
    context.lineWidth = line;
    context.setLineDash(pattern);
    context.stroke(path);
  }

  group(_group: Group, draw: () => void): void {
    draw();
  }

  shape(name: ShapeName, x: number, y: number, size: number, color: string): void {
    let path = paths.get(name);
    if (!path) {
      path = new Path2D(shapes[name]);
      paths.set(name, path);
    }
    const context = this.#context;
    const scale = size / 12;
    context.translate(x, y);
    context.scale(scale, scale);
    context.fillStyle = color;
    context.fill(path, 'evenodd');
    context.scale(1 / scale, 1 / scale);
    context.translate(-x, -y);
  }

  text(text: string, x: number, y: number, width: number, style: TextStyle): void {
    const fitting = this.fit(text, width, style);
    if (!fitting) return;
    this.#context.textAlign = style.align ?? 'left';
    this.#context.fillStyle = style.color;
    this.#context.fillText(fitting, x, y + 0.5);
  }

  setOpacity(alpha: number): void {
    this.#context.globalAlpha = alpha;
  }

  /** Truncates a text to a width with an ellipsis. Returns '' if nothing fits. */
  readonly fit = (text: string, width: number, { size = 12, bold, cut = 'end' }: TextStyle): string => {
    const font = `${bold ? '600 ' : ''}${size}px ${this.family}`;
    if (font !== this.#font) {
      this.#context.font = font;
      this.#font = font;
    }
    const key = `${font}\n${cut}${Math.round(width)}\n${text}`;
    const known = this.#fitted.get(key);
    if (known !== undefined) return known;
    if (this.#fitted.size > maxCachedTexts) this.#fitted.clear();
    const fitting = this.#cut(text, width, cut);
    this.#fitted.set(key, fitting);
    return fitting;
  };

  #cut(text: string, width: number, cut: 'end' | 'middle'): string {
    const fits = (part: string) => this.#context.measureText(part).width <= width;
    if (fits(text)) return text;
    const make = (letters: number) => {
      const end = cut === 'middle' ? Math.ceil(letters / 2) : 0;
      return `${text.slice(0, letters - end)}…${end > 0 ? text.slice(-end) : ''}`;
    };
    let [low, high] = [0, text.length - 1];
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if (fits(make(middle))) low = middle;
      else high = middle - 1;
    }
    return low > 0 ? make(low) : '';
  }

  #stroke({ stroke, line = 1, dash }: LineStyle): void {
    const context = this.#context;
    context.strokeStyle = stroke;
    context.lineWidth = line;
    context.setLineDash(dash ? dashes : none);
    context.stroke();
  }
}
