import type { Blobs } from '../journal/blobs';
import type { ApiServer } from '../request/api-server';
import type { HostTimers } from './pacer';

/** The dependencies that live and replayed clusters share. */
export interface ClusterEnvironment {
  readonly host: HostTimers;
  readonly apiServer: ApiServer;
  /** Stores large request bodies. */
  readonly blobs: Blobs;
}
