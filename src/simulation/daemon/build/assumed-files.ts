import { DaemonError } from '../../../api/errors';
import { isAtOrBelow } from '../../../formats/paths';
import type { FileFacts } from '../../unix/files/file-facts';
import type { FileSystem } from '../../unix/files/file-system';
import { normalizePath } from '../../unix/files/file-system';
import { ofLibraries } from '../../unix/process';
import { systemFile } from '../../unix/table';
import { isDistroless } from '../images/assumed-image';
import { imageContents } from '../images/contents';
import type { ImageDefinition } from '../images/definition';
import { makeFolders } from './copy';
import type { Instruction } from './dockerfile';
import { instructionError } from './dockerfile';
import type { Stage } from './stage';

export interface Source {
  readonly files: FileSystem;
  readonly image: ImageDefinition;
  readonly id: string;
  readonly guessed: ReadonlySet<string>;
}

/** Matches the system's library folders, whose files the image catalogue doesn't list. */
const libraryFolder =
  /^\/(?:lib(?:64)?|usr\/(?:local\/)?(?:include|lib|lib64|libexec|share)|opt\/(?:java|yarn[^/]*))(?:\/|$)/;

const variableOf = ({ env }: ImageDefinition, name: string): string | undefined =>
  env?.find((pair) => pair.startsWith(`${name}=`))?.slice(name.length + 1);

const javaHomeOf = (image: ImageDefinition): string | undefined =>
  imageContents(image).tools.has('java') ? (variableOf(image, 'JAVA_HOME') ?? '/opt/java/openjdk') : undefined;

/**
 * Returns the programs that an image gains by copying paths from another stage: a Java runtime, uv's Python, and the
 * programs of Python packages.
 */
export function copiedTools({ image, guessed }: Source, paths: readonly string[], to: ImageDefinition): string[] {
  const takes = (folder: string) => paths.some((path) => isAtOrBelow(folder, normalizePath(path)));
  const java = javaHomeOf(image);
  const hasPython =
    guessed.has('uv') && takes(variableOf(image, 'UV_PYTHON_INSTALL_DIR') ?? '/root/.local/share/uv/python');
  const hasPackages = image.anyTool && !to.anyTool && (hasPython || imageContents(to).tools.has('python3'));
  return [
    ...(java && takes(java) ? ['java'] : []),
    ...(hasPython ? ['python', 'python3'] : []),
    ...(hasPackages ? ['*', ofLibraries] : []),
  ];
}

/** Creates placeholders for the files that a stage's unsimulated programs would have produced. */
export function addAssumedFiles(
  missing: readonly string[],
  to: {
    readonly instruction: Instruction;
    readonly files: FileSystem;
    readonly target: string;
    readonly workingDir: string;
    readonly facts: FileFacts;
    readonly source: Source | undefined;
    readonly stage: Stage;
  },
): void {
  // If files with unknown content are copied into a distroless image, assume that it may have any program.
  if (missing.length > 0 && to.source && isDistroless(to.stage.image.madeFrom))
    to.stage.image = { ...to.stage.image, anyTool: true };
  for (const path of missing) {
    if (to.source && normalizePath(path) === javaHomeOf(to.source.image)) {
      makeFolders(to.files, normalizePath(to.target, to.workingDir), {});
      continue;
    }
    const tool = path.slice(path.lastIndexOf('/') + 1);
    const isProgram =
      to.source && !/^\/(?:app|code|src)\//.test(path) && imageContents(to.source.image).tools.has(tool);
    const isLibrary = to.source && libraryFolder.test(normalizePath(path));
    if (isLibrary) to.stage.hasGaps = true;
    if (!isProgram && !isLibrary && !to.source?.guessed.size && !(to.source && systemFile.test(path))) {
      if (to.source) throw instructionError(to.instruction, `"${path}" not found`);
      const why = `file not found in build context or excluded by .dockerignore: stat ${path}: file does not exist`;
      throw new DaemonError('system', `${to.instruction.name} failed: ${why}`);
    }
    if (isProgram) {
      to.stage.image = { ...to.stage.image, tools: [...(to.stage.image.tools ?? []), tool] };
      continue;
    }
    const place = normalizePath(to.target, to.workingDir);
    const isFolder = /(?:^|\/)\.?$/.test(to.target) || to.files.isFolder(place);
    // Guess from the name whether the missing build output is a folder (of pages or modules) or a program.
    if (
      /^(?:build|cli-plugins|dist|include|libexec|node_modules|out|public|publish|site-packages|target|\.venv|venv|_site|www|static)?$/.test(
        tool,
      )
    ) {
      const { mode: _, ...owner } = to.facts;
      makeFolders(to.files, place, owner);
      continue;
    }
    const file = isFolder ? `${place === '/' ? '' : place}/${tool}` : place;
    if (to.files.isFolder(file)) continue;
    to.files.write(file, '\x7fELF');
    to.files.change(file, to.facts);
  }
}
