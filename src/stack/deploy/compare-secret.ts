// No engine shows a secret's contents, but it compares them in an update. With an outdated version, that update never succeeds.
import type { Secret } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { isRefusal } from '../../client/transport';
import { toBase64 } from '../../simulation/runtime/base64';

export type CompareSecret = (secret: Secret, contents: Uint8Array) => Promise<boolean>;

/** SwarmKit checks the contents first, and the version last. */
const otherContents = /only updates to Labels are allowed/i;
const sameContents = /update out of sequence/i;

/** Returns whether a secret has these contents, and changes nothing. Throws if the engine doesn't tell. */
export async function compareSecret({ secrets }: EngineClient, { ID, Version, Spec }: Secret, contents: Uint8Array) {
  // An update without data compares nothing, and no secret is empty.
  if (contents.length === 0) return false;

  try {
    await secrets.update(ID, Version.Index - 1, { ...Spec, Data: toBase64(contents) });
    return true;
  } catch (error) {
    if (isRefusal(error) && otherContents.test(error.message)) return false;
    if (isRefusal(error) && sameContents.test(error.message)) return true;
    throw error;
  }
}
