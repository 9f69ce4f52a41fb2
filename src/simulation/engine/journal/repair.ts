import { tryParseJson } from '../../../formats/json';
import { salvage } from '../state/salvage';
import type { BlobWriter, StateRecord } from '../state/state';
import { stateEnd } from './format';
import type { Lines } from './lines';

/** Repairs a journal: drops the state's lines that aren't JSON, and completes a state that has no end. */
export async function repairJournal(lines: Lines, blobs: BlobWriter): Promise<readonly string[]> {
  const state: string[] = [];
  const rest: string[] = [];
  for await (const line of lines) {
    if (rest.length > 0 || line === stateEnd || line.startsWith('{"t":')) rest.push(line);
    else if (tryParseJson(line)) state.push(line);
  }
  if (rest.length > 0) return [...state, ...(rest[0] === stateEnd ? [] : [stateEnd]), ...rest];
  const records = state.slice(1).map((line) => JSON.parse(line) as StateRecord);
  return [state[0]!, ...salvage(records, blobs).map((record) => JSON.stringify(record)), stateEnd];
}
