/** Reads a stream to its end. Throws as soon as it exceeds the limit, since its size isn't known in advance. */
export async function readStreamUpTo(stream: AsyncIterable<Uint8Array>, megabytes: number, subject: string) {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of stream) {
    size += chunk.length;
    if (size > megabytes * 2 ** 20) throw new Error(`${subject} is larger than the limit of ${megabytes} MB`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
