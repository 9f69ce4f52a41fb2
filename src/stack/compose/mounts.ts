import type { ComposeMount } from './types';

const propagations = new Set(['rprivate', 'private', 'rshared', 'shared', 'rslave', 'slave']);

/**
 * Parses a mount's short form, `[source:]target[:options]`. A source that looks like a path makes a bind mount, any
 * other a volume. Throws Docker's errors.
 */
export function parseMount(spec: string): ComposeMount {
  if (spec === '') throw new Error('invalid empty volume spec');
  if (spec.length <= 2) return { type: 'volume', target: spec };
  const parts = splitMount(spec);
  if (parts.includes('')) throw new Error(`invalid spec: ${spec}: empty section between colons`);
  if (parts.length > 3) throw new Error(`invalid spec: ${spec}: too many colons`);
  const [source, target, options = ''] = parts.length === 1 ? [undefined, parts[0]] : parts;
  const flags = options.split(',');
  const propagation = flags.findLast((flag) => propagations.has(flag));
  return {
    type: source !== undefined && isPath(source) ? 'bind' : 'volume',
    ...(source === undefined ? {} : { source }),
    target,
    ...(flags.findLast((flag) => flag === 'ro' || flag === 'rw') === 'ro' ? { read_only: true } : {}),
    ...(propagation === undefined ? {} : { bind: { propagation } }),
    ...(flags.includes('nocopy') ? { volume: { nocopy: true } } : {}),
  };
}

/** Splits at colons, except after a single letter, which counts as a Windows drive in any position. */
export function splitMount(spec: string): string[] {
  const parts = [''];
  for (const char of spec) {
    if (char === ':' && !/^\p{L}$/u.test(parts.at(-1)!)) parts.push('');
    else parts[parts.length - 1] += char;
  }
  return parts;
}

function isPath(source: string): boolean {
  return /^[./~]/.test(source) || source.startsWith('\\\\') || /^\p{L}:/u.test(source);
}
