import { joinBytes } from '../formats/octets';

/** A line from the multiplexed output of the logs routes (API-61). */
export interface LogLine {
  readonly stream: 'stdout' | 'stderr';
  readonly text: string;
}

const HEADER = 8;

/**
 * Splits multiplexed log frames into lines; a frame may span chunks, and a line may span frames. With `raw` (a TTY)
 * there are no frames.
 */
export async function* logLines(chunks: AsyncIterable<Uint8Array>, raw = false): AsyncGenerator<LogLine> {
  const decoders = { stdout: new TextDecoder(), stderr: new TextDecoder() };
  const rests = { stdout: '', stderr: '' };
  function* take(stream: LogLine['stream'], bytes: Uint8Array): Generator<LogLine> {
    const lines = (rests[stream] + decoders[stream].decode(bytes, { stream: true })).split('\n');
    rests[stream] = lines.pop() ?? '';
    for (const text of lines) yield { stream, text: text.replace(/\r$/, '') };
  }
  let buffer: Uint8Array = new Uint8Array(0);
  for await (const chunk of chunks) {
    if (raw) {
      yield* take('stdout', chunk);
      continue;
    }
    buffer = joinBytes([buffer, chunk]);
    while (buffer.length >= HEADER) {
      const length = new DataView(buffer.buffer, buffer.byteOffset).getUint32(4);
      if (buffer.length < HEADER + length) break;
      yield* take(buffer[0] === 2 ? 'stderr' : 'stdout', buffer.subarray(HEADER, HEADER + length));
      buffer = buffer.subarray(HEADER + length);
    }
  }
  for (const stream of ['stdout', 'stderr'] as const) if (rests[stream]) yield { stream, text: rests[stream] };
}

const timePattern = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{3})?)\d*Z ?/;
const detailsPattern = /^\S*com\.docker\.swarm\.task\.id=([^,\s]*)\S* ?/;

/** Splits off the time and the details that the engine puts before a line. The time is in UTC, to the millisecond. */
export function splitLine(line: string): { readonly time?: string; readonly taskID?: string; readonly text: string } {
  const [stamp = '', time] = timePattern.exec(line) ?? [];
  const rest = line.slice(stamp.length);
  const [details = '', taskID] = detailsPattern.exec(rest) ?? [];
  return { ...(time && { time: `${time}Z` }), ...(taskID && { taskID }), text: rest.slice(details.length) };
}
