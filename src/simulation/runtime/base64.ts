/** Encodes bytes as base64 without Node's Buffer. */
export function toBase64(bytes: Uint8Array): string {
  let text = '';
  // Convert in chunks, because a call's number of arguments is limited.
  for (let at = 0; at < bytes.length; at += 8_192)
    text += Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + 8_192));
  return btoa(text);
}

export function fromBase64(text: string): Uint8Array {
  const letters = atob(text);
  const bytes = new Uint8Array(letters.length);
  for (let at = 0; at < bytes.length; at++) bytes[at] = letters.charCodeAt(at);
  return bytes;
}
