// Functions, procedures, triggers and events. The scripts that make tables define them, and the simulation runs none.
import type { SqlResult } from './client';
import type { Reader } from './reader';

const kinds = ['function', 'procedure', 'trigger', 'event'];

/** `CREATE` of a routine, behind that word; undefined where something else is made. A later call of it is refused. */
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

/** `DROP` of a routine, behind that word; undefined where something else is dropped. */
export function dropRoutine(reader: Reader): SqlResult | undefined {
  const kind = kinds.find((one) => reader.take(one));
  if (kind === undefined) return undefined;
  reader.skipStatement();
  return { tag: `DROP ${kind.toUpperCase()}` };
}
