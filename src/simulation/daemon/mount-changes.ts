import type { LabEntry, LabMountChange, LabMountChanges } from '../../api';
import { isAtOrBelow } from '../../formats/paths';
import type { FileSystem, Writer } from '../unix/files/file-system';
import { normalizePath } from '../unix/files/file-system';

/** The size in bytes of the largest file whose text is reported. */
const maxFileSize = 16 * 1024 ** 2;

/**
 * Tracks the changes that containers make to a machine's disk through their mounts. Tracking starts at the first
 * `take`, which the journal doesn't record. So a replayed, past or copied cluster reports no changes, and tracking
 * never affects the simulation's state.
 */
export class MountChanges {
  readonly #pending = new Map<string, { readonly before: LabEntry; readonly writers: Set<Writer> }>();

  constructor(private readonly files: FileSystem) {}

  /** Returns the changes at or below `sources` since the last call, and discards all others. */
  take(sources: readonly string[]): LabMountChanges {
    const isFirst = this.files.beforeChange === undefined;
    this.files.beforeChange ??= (path, writer) => this.#note(path, writer);
    const changes: LabMountChange[] = [];
    for (const [path, { before, writers }] of this.#pending) {
      if (!sources.some((source) => isAtOrBelow(path, source))) continue;
      changes.push({
        path,
        before,
        after: this.#entry(path),
        isStandIn: [...writers].some((writer) => writer.standsIn),
      });
    }
    this.#pending.clear();
    return { isFirst, changes };
  }

  /** Drops the pending change of a path that a user, not a container, has replaced or removed. */
  forget(path: string, withAllBelow: boolean): void {
    this.#pending.delete(path);
    if (withAllBelow)
      for (const other of this.#pending.keys()) if (isAtOrBelow(other, path)) this.#pending.delete(other);
  }

  #note(path: string, writer: Writer): void {
    const named = normalizePath(path.slice(path.lastIndexOf('/') + 1), this.files.resolve(normalizePath('..', path)));
    // A write to a link changes either the link or its target, so both are tracked.
    for (const place of [named, this.files.resolve(path)]) {
      const known = this.#pending.get(place) ?? { before: this.#entry(place), writers: new Set() };
      this.#pending.set(place, known);
      known.writers.add(writer);
    }
  }

  #entry(path: string): LabEntry {
    const { kind, mode = 0, size = 0 } = this.files.stat(path, true) ?? {};
    if (kind === undefined) return { kind: 'none' };
    if (kind === 'folder') return { kind, mode };
    return kind === 'file' && size <= maxFileSize
      ? { kind, mode, text: this.files.read(path) ?? '' }
      : { kind: 'other' };
  }
}
