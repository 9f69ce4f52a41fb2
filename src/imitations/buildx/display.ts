import type { StepDisplay } from '../../simulation/daemon/build/buildkit-progress';
import type { HostClock, HostOutput } from '../../terminal/host-process';

/** A build step with its name and timing, as BuildKit displays it. */
interface Step {
  readonly name: string;
  readonly began: number;
  ended?: number;
  readonly notes: string[];
  failed?: true;
  cached?: true;
}

/** Formats a duration on the swarm's clock as seconds. */
const seconds = (milliseconds: number, digits = 1) => (milliseconds / 1_000).toFixed(digits);

/** Prints a build's progress as BuildKit does: line by line, or on a terminal as a list that is redrawn in place. */
export class Display implements StepDisplay {
  readonly #steps: Step[] = [];
  readonly #began: number;
  #drawn = 0;
  #closed = false;

  constructor(
    private readonly output: HostOutput,
    private readonly clock: HostClock,
    private readonly mode: 'plain' | 'tty' | 'quiet',
    private readonly builder: { readonly name: string; readonly driver: string; readonly service: string },
  ) {
    this.#began = clock.now();
    this.#plain(`#0 building with ${JSON.stringify(builder.name)} instance using ${builder.driver} driver\n`);
  }

  #plain(text: string): void {
    if (this.mode === 'plain') this.output.write(`${text}\n`);
  }

  begin(step: string): void {
    const { service } = this.builder;
    const name = service === '' ? step : step.startsWith('[') ? `[${service} ${step.slice(1)}` : `[${service}] ${step}`;
    this.#steps.push({ name, began: this.clock.now(), notes: [] });
    this.#plain(`#${this.#steps.length} ${name}`);
    this.#draw();
  }

  note(text: string): void {
    this.#steps.at(-1)!.notes.push(text);
    this.#plain(`#${this.#steps.length} ${text} done`);
    this.#draw();
  }

  printed(line: string): void {
    this.#plain(`#${this.#steps.length} ${seconds(this.clock.now() - this.#steps.at(-1)!.began, 3)} ${line}`);
  }

  cached(): void {
    this.#steps.at(-1)!.cached = true;
  }

  end(error?: string): void {
    const step = this.#steps.at(-1)!;
    step.ended = this.clock.now();
    if (error !== undefined) step.failed = true;
    const done = step.cached ? 'CACHED' : `DONE ${seconds(step.ended - step.began)}s`;
    const result = error === undefined ? `${done}\n` : `ERROR: ${error}`;
    this.#plain(`#${this.#steps.length} ${result}`);
    this.#draw();
  }

  /** Draws the list of steps for the last time, with all its lines. Later output appears below it. */
  close(): void {
    if (!this.#closed) this.#draw(true);
    this.#closed = true;
  }

  #draw(last = false): void {
    if (this.mode !== 'tty') return;
    const { columns = 80, rows = 24 } = this.output.size ?? {};
    const now = this.clock.now();
    const done = this.#steps.filter(({ ended }) => ended !== undefined).length;
    const line = (left: string, right: string) =>
      `${left.slice(0, columns - right.length - 1).padEnd(columns - right.length)}${right}`;
    const count = `[+] Building ${seconds(now - this.#began)}s (${done}/${this.#steps.length})${last ? ' FINISHED' : ''}`;
    const all = this.#steps.flatMap(({ name, began, ended = now, notes, failed, cached }) => {
      const time = `${seconds(cached ? 0 : ended - began)}s`;
      return [
        line(` ${failed ? '=> ERROR' : cached ? '=> CACHED' : '=>'} ${name}`, time),
        ...notes.map((note) => line(` => => ${note}`, '0.0s')),
      ];
    });
    const lines = [line(count, `${this.builder.driver}:${this.builder.name}`), ...(last ? all : all.slice(2 - rows))];
    const up = this.#drawn > 0 ? `\x1b[${this.#drawn}A` : '';
    this.output.write(`${up}\r${lines.map((one) => `\x1b[K\x1b[34m${one}\x1b[0m\n`).join('')}\x1b[J`);
    this.#drawn = lines.length;
  }
}
