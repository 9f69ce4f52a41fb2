// Accepts the functions, procedures, triggers and events that schema scripts define. The simulation never runs them.
import type { SqlResult } from './client';
import type { Reader } from './reader';

const kinds = ['function', 'procedure', 'trigger', 'event'];

/**
 * Accepts and skips a routine's definition after `CREATE`; calling the routine later fails. Returns undefined for other
 * objects.
 */
export function createRoutine(reader: Reader): SqlResult | undefined {
  if (reader.take('definer ='))
    while (!reader.atEnd && !reader.sees(';') && !kinds.some((kind) => reader.sees(kind))) reader.skip();
  const kind = kinds.find((one) => reader.takeAny(one, `or replace ${one}`));
  if (kind === undefined) return undefined;
  reader.skipStatement();
  const runsAlone = kind === 'trigger' || kind === 'event';
  return {
    tag: `CREATE ${kind.toUpperCase()}`,
    ...(runsAlone && { remark: `The simulated database doesn't run this ${kind}` }),
  };
}

/** Accepts and skips the rest of a `DROP` of a routine. Returns undefined for other objects. */
export function dropRoutine(reader: Reader): SqlResult | undefined {
  const kind = kinds.find((one) => reader.take(one));
  if (kind === undefined) return undefined;
  reader.skipStatement();
  return { tag: `DROP ${kind.toUpperCase()}` };
}
