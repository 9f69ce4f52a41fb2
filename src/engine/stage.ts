import type { Door } from './door';
import type { Blobs } from './journal/blobs';
import type { HostTimers } from './pacer';

/** The dependencies that live and replayed clusters share. */
export interface Stage {
  readonly host: HostTimers;
  readonly door: Door;
  /** Stores large request bodies. */
  readonly blobs: Blobs;
}
