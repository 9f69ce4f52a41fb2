import { jsonLines } from '../../client/json-lines';
import { humanSize } from '../../formats/units';
import type { HostOutput } from '../host-process';
import { CliError } from './errors';

/** One JSON line of the engine's progress stream for a pull, a push or similar. */
export interface ProgressMessage {
  readonly stream?: string;
  readonly status?: string;
  readonly id?: string;
  readonly progressDetail?: ProgressDetail;
  readonly errorDetail?: { readonly message?: string; readonly code?: number };
  readonly error?: string;
  readonly aux?: unknown;
}

export interface ProgressDetail {
  readonly current?: number;
  readonly total?: number;
  readonly hidecounts?: boolean;
  readonly units?: string;
}

/** The progress bar is drawn only if the terminal has more columns than this. */
const narrow = 110;
/** The width in columns that is assumed when there is no terminal. */
export const defaultProgressWidth = 200;

/** Prints progress messages: redrawn in place on a terminal, otherwise line by line. */
export class ProgressDisplay {
  /** The screen line of each message ID, counted from the top. */
  #lines = new Map<string, number>();

  constructor(private readonly output: HostOutput) {}

  show(message: ProgressMessage): void {
    const { id = '', progressDetail } = message;
    const inPlace = this.output.isTerminal;
    let up = 0;
    if (id !== '' && progressDetail) {
      if (!this.#lines.has(id)) {
        this.#lines.set(id, this.#lines.size);
        if (inPlace) this.output.write('\n');
      }
      up = this.#lines.size - this.#lines.get(id)!;
      if (inPlace) this.output.write(`\x1b[${up}A`);
    } else this.#lines = new Map();
    this.#print(message, inPlace);
    if (up > 0 && inPlace) this.output.write(`\x1b[${up}B`);
  }

  #print({ stream = '', status = '', id = '', progressDetail }: ProgressMessage, inPlace: boolean): void {
    const bar = progressDetail ? progressText(progressDetail, this.output.size?.columns ?? defaultProgressWidth) : '';
    const redrawn = inPlace && stream === '' && progressDetail !== undefined;
    if (!redrawn && bar !== '') return;
    const name = id === '' ? '' : `${id}: `;
    if (redrawn) this.output.write(`\x1b[2K\r${name}${status} ${bar}\r`);
    else if (stream !== '') this.output.write(name + stream);
    else this.output.write(`${name}${status}\n`);
  }
}

/** Formats a progress bar and its amounts. Omits the bar on a narrow terminal. */
export function progressText(
  { current = 0, total = 0, hidecounts, units = '' }: ProgressDetail,
  width: number,
): string {
  if (current <= 0 && total <= 0) return '';
  const amount = (value: number) => humanSize(value);
  if (total <= 0) return units === '' ? amount(current).padStart(8) : `${current} ${units}`;
  const done = Math.min(50, Math.floor(Math.trunc((current / total) * 100) / 2));
  const bar = width > narrow ? `[${'='.repeat(done)}>${' '.repeat(50 - done)}] ` : '';
  if (hidecounts) return bar;
  if (units !== '') return `${bar}${current}${current > total ? '' : `/${total}`} ${units}`;
  return `${bar}${amount(current).padStart(8)}${current > total ? '' : `/${amount(total)}`}`;
}

/**
 * Prints a stream of progress messages, or just drains it if `output` is undefined. Throws if the stream reports an
 * error.
 */
export async function showMessages(
  chunks: AsyncIterable<Uint8Array>,
  output: HostOutput | undefined,
  other: (message: ProgressMessage) => void = () => {},
): Promise<void> {
  const display = output && new ProgressDisplay(output);
  for await (const message of jsonLines<ProgressMessage>(chunks)) {
    const error = message.errorDetail?.message ?? message.error;
    if (error !== undefined) throw new CliError(error, message.errorDetail?.code || 1);
    if (message.aux !== undefined) other(message);
    else display?.show(message);
  }
}
