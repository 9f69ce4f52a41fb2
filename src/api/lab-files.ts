// Types for the files on a simulated machine's disk.

/**
 * Body of `PUT /lab/nodes/{id}/files`. Maps absolute paths to a file's text, true for a folder, or null to delete.
 * With `?copies`, the files are copies of the user's files for a bind mount, and the machine stores their fingerprints.
 * With `?copies=untouched`, the machine also skips files that were changed on its disk since they were last copied.
 */
export type LabFiles = Readonly<Record<string, LabFile | LabFileWithOwner | LabAppendedFile | null>>;
export type LabFile = string | true | LabText | LabLink;

/** A file with its mode. `age` is the seconds since its last change. */
export type LabText = { readonly text: string; readonly mode: number; readonly age?: number };

/**
 * A file, or a folder if `text` is absent, with its mode, owner and time in microseconds. An existing folder keeps its
 * files unless `anew` is set.
 */
export interface LabFileWithOwner {
  readonly text?: string;
  readonly facts: { readonly mode: number; readonly uid: number; readonly gid: number; readonly modified: number };
  readonly anew?: boolean;
}
export const isOwned = (file: LabFiles[string]): file is LabFileWithOwner =>
  typeof file === 'object' && file !== null && 'facts' in file;

/**
 * A file that the sender has only appended to, after its first `known` characters. The machine appends the new part to
 * its own copy, which keeps containers' changes. If that copy is shorter than `known`, `text` replaces it.
 */
export type LabAppendedFile = {
  readonly text: string;
  readonly known: number;
  readonly mode?: number;
  readonly age?: number;
};
export const isAppended = (file: LabFiles[string] | undefined): file is LabAppendedFile =>
  typeof file === 'object' && file !== null && 'known' in file;

/** Marks a file as appended to, given the number of characters that the machine already has. */
export const asAppended = (file: LabFiles[string], known: number): LabAppendedFile => ({
  ...(typeof file === 'string' ? { text: file } : (file as LabText)),
  known,
});

/** A symbolic link, with its target. */
export type LabLink = { readonly link: string };
export const isLink = (file: LabFiles[string]): file is LabLink =>
  typeof file === 'object' && file !== null && 'link' in file;

/**
 * Response of `GET /lab/nodes/{id}/files?since=N`: the files that containers wrote since the `to` of an earlier
 * response. After one request with `&logs`, all responses include the containers' log files.
 */
export interface LabWrittenFiles {
  readonly to: number;
  readonly files: LabFiles;
  /**
   * The files that other shells wrote, if the request has `shellHeader`. The first response has the whole disk,
   * including the copies of the user's mounted files.
   */
  readonly others?: LabFiles;
  /**
   * The fingerprints of the user's files as the machine last received them, or null, for those of `files` that are in a
   * Vagrant synced folder. Only the first response to a request with `shellHeader` has them.
   */
  readonly prints?: Readonly<Record<string, string | null>>;
}

/**
 * Response of `GET /lab/nodes/{id}/files/mark?offer=TEXT`. A disk keeps the first offered text as its ID, so clients
 * can detect a replaced disk. The ID isn't journaled, so it changes when the simulation switches to another history.
 */
export interface LabDiskMark {
  readonly mark: string;
}

/**
 * Response of `GET /lab/nodes/{id}/files/copies?path=PATH`: the fingerprints of the user's files that were copied to
 * the machine, at and below a path.
 * `GET /lab/nodes/{id}/files/mounts` lists the copied paths that running containers mount; `?with=CONTAINER` adds the
 * mounts of one more container.
 */
export type LabFingerprints = Readonly<Record<string, string>>;

/** The header that identifies a shell when it writes or reads a machine's files. The header isn't journaled. */
export const shellHeader = 'swarmscope-shell';

/** The state of a path on a machine's disk. `other` is a link, a pipe or a large file. */
export type LabEntry =
  | { readonly kind: 'none' }
  | { readonly kind: 'other' }
  | { readonly kind: 'folder'; readonly mode: number }
  | { readonly kind: 'file'; readonly mode: number; readonly text: string };

export interface LabMountChange {
  readonly path: string;
  readonly before: LabEntry;
  readonly after: LabEntry;
  /** True if the change came from a container whose program is only imitated. */
  readonly isStandIn: boolean;
}

/**
 * Response of `POST /lab/nodes/{id}/files/changes`: the changes that containers made below the posted paths since the
 * last call.
 */
export interface LabMountChanges {
  /** True if change tracking starts with this call, because the cluster is new or has switched to another history. */
  readonly isFirst: boolean;
  readonly changes: readonly LabMountChange[];
}

/** Returns the file on a machine which says that the contents and the owner of a mounted path are only assumed. */
export const assumedPathMark = (path: string): string =>
  `/var/lib/swarmscope/assumed/${encodeURIComponent(path.replace(/\/$/, ''))}`;
