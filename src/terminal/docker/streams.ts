import { joinBytes } from '../../formats/octets';
import type { HostOutput } from '../host-process';
import { CliError } from './errors';

/** The stream types of a multiplexed stream, in the order of their numbers (API-61). */
export type Stream = 'stdin' | 'stdout' | 'stderr' | 'system';
const streams: readonly Stream[] = ['stdin', 'stdout', 'stderr', 'system'];

const headerLength = 8;

/**
 * Parses a multiplexed stream into frames (API-61). A frame may be split across chunks at any point. The result says
 * whether the stream has ended inside a frame.
 */
export async function* framesOf(
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<{ readonly stream: Stream; readonly payload: Uint8Array }, { readonly isCutOff: boolean }> {
  let rest: Uint8Array = new Uint8Array(0);
  for await (const chunk of chunks) {
    rest = joinBytes([rest, chunk]);
    while (rest.length >= headerLength) {
      const length = new DataView(rest.buffer, rest.byteOffset).getUint32(4);
      if (rest.length < headerLength + length) break;
      const payload = rest.slice(headerLength, headerLength + length);
      const stream = streams[rest[0]!] ?? 'system';
      if (stream === 'system') throw new CliError(`error from daemon in stream: ${new TextDecoder().decode(payload)}`);
      yield { stream, payload };
      rest = rest.slice(headerLength + length);
    }
  }
  return { isCutOff: rest.length > 0 };
}

/** Copies a multiplexed stream to stdout and stderr. */
export async function copyFrames(
  chunks: AsyncIterable<Uint8Array>,
  stdout: Pick<HostOutput, 'write'>,
  stderr: Pick<HostOutput, 'write'>,
): Promise<void> {
  for await (const { stream, payload } of framesOf(chunks)) (stream === 'stderr' ? stderr : stdout).write(payload);
}
