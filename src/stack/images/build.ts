// How a repository builds an image, and the files that reading such a build may open.
import { decodeTextFile } from '../../formats/text';
import type { ProjectDisk } from '../project/disk';
import { staysInRepository } from '../project/disk';
import { anyText } from '../project/scripts/variables';

/** A build, with absolute paths. */
export interface Build {
  readonly context: string;
  readonly dockerfile: string;
  readonly target?: string | undefined;
  /** The name `anyText` says that any other argument may be set too. */
  readonly args: Readonly<Record<string, string>>;
  /** True if the image is a numbered release, which this build may have made from an earlier Dockerfile. */
  readonly isReleased?: boolean;
  /** True if the command that names the image doesn't ship it, or may mean another tag. */
  readonly isPresumed?: boolean;
}

/** A build as a script, a workflow or a Compose file writes it. Its texts may contain `anyText`. */
export interface WrittenBuild {
  readonly names: readonly string[];
  readonly context: string;
  /** Relative to the folder in which the command runs. */
  readonly dockerfile?: string | undefined;
  readonly target?: string | undefined;
  readonly args: Readonly<Record<string, string>>;
  /** The folder to which the script has changed. */
  readonly folder?: string | undefined;
}

/** Larger files are no scripts, Dockerfiles or settings. */
export const maxBuildFileBytes = 256 * 1024;

export interface BuildFiles {
  /** Nothing outside this folder is read. */
  readonly root: string;
  readonly disk: ProjectDisk;
}

/** Returns a file's text, or undefined if it is missing, too large or outside the repository. */
export async function readBuildFile(path: string, { root, disk }: BuildFiles): Promise<string | undefined> {
  const stat = await disk.stat(path);
  if (stat?.kind !== 'file' || stat.size > maxBuildFileBytes || !(await staysInRepository(root, path, disk)))
    return undefined;

  return disk.read(path).then(decodeTextFile, () => undefined);
}

/** Reads `NAME=value` pairs. A name alone takes its value from an environment that isn't known. */
export const argumentsIn = (pairs: readonly string[]): Record<string, string> =>
  Object.fromEntries(
    pairs.map((pair) => {
      const [name = '', value = anyText] = pair.split(/=(.*)/s);
      return [name.trim(), value];
    }),
  );
