import { joinBytes } from '../formats/octets';
import { fromBase64, toBase64 } from '../simulation/runtime/base64';

/** Encodes a swarm in a URL fragment: `#swarm=…`, with `&at=…` for an earlier moment. */

/** The length limit of a share link's URL fragment, because other programs truncate longer links. */
const maxLinkLength = 30_000;
/** The size limit of a decompressed URL fragment, in bytes, because a small input can expand hugely. */
const maxBytes = 4 * 2 ** 20;

export interface LinkedSwarm {
  readonly file: Uint8Array;
  readonly moment?: string;
}

/** Returns the URL fragment for a swarm's file, or undefined if it would be too long. */
export async function toLink(file: string, moment?: string): Promise<string | undefined> {
  const packed = await pipeBytes(new TextEncoder().encode(file), new CompressionStream('deflate-raw'));
  const text = toBase64(packed).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
  const link = `#swarm=${text}${moment === undefined ? '' : `&at=${encodeURIComponent(moment)}`}`;
  return link.length > maxLinkLength ? undefined : link;
}

/** Decodes the swarm in an untrusted URL fragment. Returns undefined if there is none. */
export async function fromLink(link: string): Promise<LinkedSwarm | undefined> {
  const values = new URLSearchParams(link.replace(/^#/, ''));
  const text = values.get('swarm');
  if (text === null) return undefined;
  const moment = values.get('at');
  try {
    const packed = fromBase64(text.replaceAll('-', '+').replaceAll('_', '/'));
    const file = await pipeBytes(packed, new DecompressionStream('deflate-raw'));
    return { file, ...(moment !== null && { moment }) };
  } catch {
    throw new Error('the link is damaged: copy the whole link again');
  }
}

async function pipeBytes(bytes: Uint8Array, stream: CompressionStream | DecompressionStream): Promise<Uint8Array> {
  const reader = new Blob([bytes as Uint8Array<ArrayBuffer>]).stream().pipeThrough(stream).getReader();
  const chunks: Uint8Array[] = [];
  let length = 0;
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    const chunk = next.value as Uint8Array;
    length += chunk.length;
    if (length > maxBytes) {
      await reader.cancel();
      throw new Error(`more than ${maxBytes / 2 ** 20} MB`);
    }
    chunks.push(chunk);
  }
  return joinBytes(chunks);
}
