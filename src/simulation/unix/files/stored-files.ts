import type { Content } from '../../../formats/lazy-bytes';
import type { FileFacts } from './file-facts';

/** The stored form of a file system's changes. All paths are absolute. */
export interface StoredFiles {
  /** File contents. Null marks a file of the image that was deleted. */
  readonly files?: Readonly<Record<string, Content | null>>;
  readonly folders?: readonly string[];
  /** Symbolic links with their targets. */
  readonly links?: Readonly<Record<string, string>>;
  readonly facts?: Readonly<Record<string, FileFacts>>;
  /** The content of in-memory mounts, by mount point. */
  readonly mounted?: Readonly<Record<string, StoredFiles>>;
}
