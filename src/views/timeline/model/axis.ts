import type { LabTimeline } from '../../../api';
import { parseTimestamp } from '../../../simulation/runtime';

/** The number of buckets in which the history's events are counted before layout. */
export const bucketCount = 2_000;
const maxColumns = 240;
/** A run of at least this many empty buckets is drawn as one narrow gap. */
const shortestGap = 6;

/** A time range on the axis, in milliseconds since the epoch. All columns that aren't idle are equally wide. */
export interface Column {
  readonly from: number;
  readonly until: number;
  readonly requests: number;
  readonly failures: number;
  readonly others: number;
  /** Set for a long period without events. */
  readonly idle?: true;
}

/** Lays out the time axis. Periods with events get the room, and long idle periods hardly any. */
export function timelineColumns({ start, read, density }: Pick<LabTimeline, 'start' | 'read' | 'density'>): Column[] {
  const from = parseTimestamp(start) / 1_000;
  const until = Math.max(from + 1, parseTimestamp(read) / 1_000);
  const width = (until - from) / bucketCount;
  const at = (part: number) => from + part * width;
  const found: Column[] = [];
  let next = 0;
  const rest = (end: number): void => {
    if (end - next >= shortestGap) found.push({ from: at(next), until: at(end), ...nothing, idle: true });
    else for (; next < end; next++) found.push({ from: at(next), until: at(next + 1), ...nothing });
    next = end;
  };
  for (const { part, requests, failures, others } of density) {
    rest(part);
    found.push({ from: at(part), until: at(part + 1), requests, failures, others });
    next = part + 1;
  }
  rest(bucketCount);
  return merged(found);
}

const nothing = { requests: 0, failures: 0, others: 0 };

function merged(all: readonly Column[]): Column[] {
  const busy = all.filter(({ idle }) => !idle).length;
  const together = Math.max(1, Math.ceil(busy / maxColumns));
  const found: Column[] = [];
  let count = 0;
  for (const column of all) {
    const last = found.at(-1);
    if (last && !last.idle && !column.idle && count < together) {
      count++;
      found[found.length - 1] = {
        from: last.from,
        until: column.until,
        requests: last.requests + column.requests,
        failures: last.failures + column.failures,
        others: last.others + column.others,
      };
    } else {
      count = 1;
      found.push(column);
    }
  }
  return found;
}
