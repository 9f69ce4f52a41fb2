import type { TarEntry } from '../../unix/archive/tar';

export interface BuildRequest {
  readonly context: readonly TarEntry[];
  /** The archive entries that hold secrets. Empty if the client can't send secrets. */
  readonly secrets: readonly TarEntry[];
  readonly dockerfile: string;
  readonly names: readonly string[];
  readonly args: Readonly<Record<string, string | null>>;
  readonly labels: Readonly<Record<string, string>>;
  /** The name or number of the stage to stop at, or empty for the last stage. */
  readonly target: string;
  /** True to skip the stages that the target doesn't depend on, as BuildKit does. */
  readonly neededOnly: boolean;
  /** Aborts the build, as BuildKit does when its client disconnects. */
  readonly signal?: AbortSignal;
  readonly pull: boolean;
  readonly noCache: boolean;
  /** The network of RUN commands, or empty for the default. */
  readonly network: string;
  /** Extra /etc/hosts entries for RUN commands, as `name:address`. */
  readonly hosts: readonly string[];
}

/** One JSON line of a build's response. */
export type BuildLine =
  | { readonly stream: string }
  | { readonly status: string; readonly id?: string }
  | { readonly aux: { readonly ID: string } }
  | { readonly errorDetail: { readonly code?: number; readonly message: string }; readonly error: string };
