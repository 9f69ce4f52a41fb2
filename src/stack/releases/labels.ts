// Recognizes the configs that record releases. Lists leave them out, and need nothing else of their format.
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { ConfigSpec } from '../../api';

export const releaseLabel = 'swarmscope.release';
export const resultLabel = 'swarmscope.release.result';
export const writtenLabel = 'swarmscope.release.written';
export const verdictLabel = 'swarmscope.release.verdict';
export const failedInLabel = 'swarmscope.release.failed-in';
export const ownerLabel = 'swarmscope.release.owner';
export const markLabel = 'swarmscope.release.mark';
export const requestsLabel = 'swarmscope.release.requests';
export const beatLabel = 'swarmscope.release.beat';

export const isReleaseRecord = ({ Spec }: { readonly Spec: ConfigSpec }): boolean =>
  Spec.Labels?.[releaseLabel] !== undefined;

export const withoutRecords = <Config extends { readonly Spec: ConfigSpec }>(configs: readonly Config[]): Config[] =>
  configs.filter((config) => !isReleaseRecord(config));

export const shortHash = (text: string): string => bytesToHex(sha256(utf8ToBytes(text))).slice(0, 16);

/** A config's name has at most 64 characters. */
const maxStackLength = 46;

export function recordName(stack: string, number: number): string {
  const start = stack.length > maxStackLength ? `${stack.slice(0, maxStackLength - 17)}-${shortHash(stack)}` : stack;
  return `${start}.release.${number}`;
}
