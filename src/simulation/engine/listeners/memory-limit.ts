import { getHeapStatistics } from 'node:v8';

/** Returns this thread's heap limit, in bytes. */
export function memoryLimit(): number {
  return getHeapStatistics().heap_size_limit;
}
