import { humanSize } from '../../../formats/units';
import { textWidth } from '../../../formats/width';
import type { HostClock, HostOutput } from '../../../terminal/host-process';

type Status = 'working' | 'done' | 'warning' | 'error';

/** The current state of one item in Compose's progress display. */
export interface ProgressEvent {
  readonly id: string;
  /** The ID of the parent item, such as the image that a layer belongs to. */
  readonly parent?: string;
  readonly text?: string;
  readonly status: Status;
  readonly told?: string;
  /** The bytes of a layer that have been transferred so far. */
  readonly current?: number;
  readonly total?: number;
}

export type Mode = 'tty' | 'plain' | 'json' | 'quiet';

interface Row extends ProgressEvent {
  readonly began: number;
  readonly ended?: number;
}

const colour = (code: string, text: string): string => `\x1b[${code}m${text}\x1b[0m`;
const colours: Readonly<Record<Status, string>> = { working: '', done: '32', warning: '33;1', error: '31;1' };
const marks: Readonly<Record<Status, string>> = { working: '', done: '✔', warning: '!', error: '✘' };
const spinner = '⠋⠙⠹⠸⠼⠴⠦⠧⠇⠏';
const filling = '⠀⡀⣀⣄⣤⣦⣶⣷⣿';

/** The interval at which the progress block is redrawn, in milliseconds. */
const beat = 100;

/** Prints Compose's progress: one line per change or, on a terminal, a block that is redrawn in place. */
export class Progress {
  readonly #rows = new Map<string, Row>();
  readonly #over = new AbortController();
  #drawn = 0;
  #beats = 0;

  constructor(
    private readonly title: string,
    private readonly mode: Mode,
    private readonly output: HostOutput,
    private readonly clock: HostClock,
  ) {
    if (mode === 'tty') void this.#keepDrawing();
  }

  event(event: ProgressEvent): void {
    if (this.mode === 'quiet') return;
    const { id, text = '', status, told = '', parent } = event;
    if (this.mode === 'plain') {
      this.output.write(` ${id} ${text} ${told}\n`);
      return;
    }
    if (this.mode === 'json') {
      const words = { id, ...(parent && { parent_id: parent }), ...(text && { text }), ...(told && { status: told }) };
      this.output.write(`${JSON.stringify(words)}\n`);
      return;
    }
    const before = this.#rows.get(id);
    const now = this.clock.now();
    const ended = status === 'working' ? undefined : before?.status === status ? before.ended : now;
    const most = {
      current: Math.max(event.current ?? 0, before?.current ?? 0),
      total: event.total ?? before?.total ?? 0,
    };
    this.#rows.set(id, { ...event, ...most, began: before?.began ?? now, ...(ended !== undefined && { ended }) });
  }

  working(id: string, told: string): void {
    this.event({ id, status: 'working', told });
  }

  done(id: string, told: string): void {
    this.event({ id, status: 'done', told });
  }

  /** Draws the final state and stops redrawing, so that later output appears below the block. */
  close(): void {
    if (this.mode === 'tty') this.#draw();
    this.#over.abort();
  }

  async #keepDrawing(): Promise<void> {
    const { signal } = this.#over;
    while (!signal.aborted) {
      await this.clock.sleep(beat, signal);
      if (!signal.aborted) this.#draw();
    }
  }

  #draw(): void {
    const all = [...this.#rows.values()];
    if (all.length === 0) return;
    this.#beats++;
    const { columns = 80, rows: height = 24 } = this.output.size ?? {};
    const finished = all.filter(({ status }) => status !== 'working').length;
    const head = `[+] ${this.title} ${finished}/${all.length}`;
    const width = Math.max(...all.map(({ id, text = '', parent }) => textWidth(`${id} ${text}`) - (parent ? 2 : 0)));
    // Child rows, such as layers, are left out if the terminal is too short for them.
    const hasRoom = all.length <= height - 2;
    const lines = all
      .filter(({ parent }) => !parent)
      .flatMap((row) => {
        const parts = all.filter(({ parent }) => parent === row.id);
        return [
          this.#line(row, parts, '', width, columns),
          ...(hasRoom ? parts.map((part) => this.#line(part, [], '  ', width, columns)) : []),
        ];
      });
    const up = this.#drawn > 0 ? `\x1b[${this.#drawn}A` : '';
    const title = finished === all.length ? colour('34', head) : head;
    this.output.write(`${up}\r\x1b[?25l${[title, ...lines].map((line) => `\x1b[K${line}\n`).join('')}\x1b[J\x1b[?25h`);
    this.#drawn = lines.length + 1;
  }

  #line(row: Row, parts: readonly Row[], indent: string, width: number, columns: number): string {
    const { id, text = '', status, told = '', began, ended } = row;
    const mark = status === 'working' ? spinner[this.#beats % spinner.length]! : marks[status];
    const seconds = `${(((ended ?? this.clock.now()) - began) / 1_000).toFixed(1)}s `;
    const name = status === 'working' && parts.length > 0 ? `${id} ${amounts(parts)} ${text}` : `${id} ${text}`;
    const room = columns - textWidth(name) - width - 15;
    const short = room > 0 && told.length > room ? `${told.slice(0, room)}...` : told;
    const padding = ' '.repeat(Math.max(0, width - textWidth(name)));
    const plain = `${indent} ${mark} ${name}${padding} ${short}`;
    const shown = `${indent} ${colour(colours[status] || '33', mark)} ${name}${padding} ${status === 'working' ? short : colour(colours[status], short)}`;
    const gap = ' '.repeat(Math.max(0, columns - textWidth(plain) - seconds.length));
    return `${shown}${gap}${colour('34', seconds)}`;
  }
}

/** Formats a pull's progress: one bar character per layer, then the current and total bytes. */
function amounts(parts: readonly Row[]): string {
  const share = ({ status, current = 0, total = 0 }: Row) =>
    status === 'working' ? (total > 0 ? current / total : 0) : 1;
  const bars = parts.map((part) => filling[Math.min(8, Math.floor(share(part) * 8))]).join('');
  const sum = (key: 'current' | 'total') => parts.reduce((all, part) => all + (part[key] ?? 0), 0);
  const isKnown = sum('total') > 0 && parts.every(({ status, total = 0 }) => status !== 'working' || total > 0);
  const bytes = isKnown ? ` ${humanSize(sum('current')).padStart(7)} / ${humanSize(sum('total')).padEnd(7)}` : '';
  return `[${colour('32', bars)}]${bytes}`;
}
