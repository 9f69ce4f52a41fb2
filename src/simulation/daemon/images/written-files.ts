import type { Content } from '../../../formats/lazy-bytes';
import type { StoredFiles } from '../../unix/files/stored-files';
import { toolName } from '../../unix/table';
import { installedServers } from './catalogue/packages';
import type { ImageDefinition } from './definition';
import { programFile, systemFiles } from './system-files';

/** Adds the files and programs that a container wrote and installed to its image. */
export function withWrittenFiles(
  image: ImageDefinition,
  { files: written = {}, folders = [], links, facts }: StoredFiles,
  installed: Iterable<string> = [],
): ImageDefinition {
  const files: Record<string, Content> = { ...image.files };
  const modes = { ...image.facts, ...facts };
  const removed = new Set(image.removed);
  const tools = new Set([...(image.tools ?? []), ...installed]);
  let { size } = image;
  for (const folder of folders) files[`${folder}/`] = '';
  for (const [path, content] of Object.entries(written)) {
    if (content === null) {
      if (!(path in files) || path in systemFiles(image.base)) removed.add(path);
      delete files[path];
      delete modes[path];
      continue;
    }
    files[path] = content;
    if (content === programFile) tools.add(toolName(path));
    // An image's scripts are executable by default, but written files aren't, so the mode is set explicitly.
    modes[path] = { mode: 0o644, ...modes[path] };
    size += content.length;
  }
  const anyTool = tools.delete('*') || image.anyTool;
  const added = installedServers(tools, anyTool === true && image.base === 'debian');
  return {
    ...image,
    ...(image.servers && added.length > 0 && { servers: { ...Object.fromEntries(added), ...image.servers } }),
    files,
    ...(removed.size > 0 && { removed: [...removed] }),
    facts: modes,
    ...(links && { links }),
    tools: [...tools],
    size,
    ...(anyTool && { anyTool }),
  };
}
