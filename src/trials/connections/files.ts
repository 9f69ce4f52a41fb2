// Reads the text files that a task gets from configs, secrets, bind mounts and its Dockerfile.
import { assumedText } from '../../api';
import { mountAt } from '../../formats/paths';
import type { Container } from '../../simulation/daemon';

export interface TextFile {
  readonly path: string;
  readonly text: string;
}

/** The most entries of a task's bound folders that are read, and the longest text. More than that is data. */
const most = { entries: 500, characters: 1024 ** 2 };
/** Matches a node's own folders, which monitoring agents mount and which hold no settings of theirs. */
const systemFolder = /^\/(?:etc|var|tmp)?\/?$|^\/(?:proc|sys|dev|run|var\/(?:run|log|lib\/docker))(?:\/|$)/;

export function textFilesOf(container: Container): TextFile[] {
  const files = [...(container.task?.files ?? [])].map(([path, { content }]) => ({ path, text: content }));

  return [...files, ...boundFiles(container), ...copiedFilesOf(container)].filter(
    ({ text }) => text.length <= most.characters && !text.includes('\0'),
  );
}

/** Returns the settings that a Dockerfile copies into a container's image, unless a mount or a config covers them. */
export function copiedFilesOf({ definition, mounts, task }: Container): TextFile[] {
  const { files = {} } = definition.records?.find(({ dockerfile, isHint }) => dockerfile && !isHint)?.dockerfile ?? {};
  const isCovered = (path: string) => task?.files?.has(path) || mountAt(mounts, path);

  return Object.entries(files)
    .filter(([path, text]) => text !== '' && text !== assumedText && !isCovered(path))
    .map(([path, text]) => ({ path, text }));
}

function* boundFiles(container: Container): Iterable<TextFile> {
  const paths = container.mounts
    .filter(({ type, source }) => type === 'bind' && !systemFolder.test(source))
    .map(({ target }) => target);
  const fs = paths.length > 0 && (container.serverProcess()?.fs ?? container.files);
  if (!fs) return;

  for (const [index, path] of paths.entries()) {
    if (index >= most.entries) return;

    const kind = fs.stat(path)?.kind;
    if (kind === 'file') yield { path, text: fs.read(path) ?? '' };
    if (kind === 'folder') paths.push(...fs.list(path).map((name) => `${path}/${name}`));
  }
}
