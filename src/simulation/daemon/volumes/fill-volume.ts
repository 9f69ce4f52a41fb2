import { treeOf } from '../../unix/files/path-tree';
import { imageContents, resolveImagePath } from '../images/contents';
import type { ImageDefinition } from '../images/definition';
import type { DiskFolder } from './volume-place';

/**
 * Returns true if an image has a folder at a path. While creating a container, the engine mounts a volume only if this
 * folder exists.
 */
export const hasFolder = (definition: ImageDefinition, path: string): boolean =>
  treeOf(imageContents(definition).files).hasFolder(resolveImagePath(definition, path)) ||
  (definition.volumes?.includes(path) ?? false);

/** Fills an empty volume with the image's files at its mount point. */
export function fillVolume({ files, source }: DiskFolder, given: string, definition: ImageDefinition): void {
  const target = resolveImagePath(definition, given);
  if (files.list(source || '/').length > 0) return;
  const below = (path: string): string | undefined =>
    path.startsWith(`${target}/`) ? source + path.slice(target.length) : undefined;
  const all = imageContents(definition).files;
  for (const path of treeOf(all).below(target)) {
    const [place, content] = [below(path), all.get(path)];
    if (place === undefined || content === undefined || place === `${source}/`) continue;
    if (path.endsWith('/')) files.makeFolder(place.slice(0, -1));
    else files.write(place, content);
  }
  for (const [path, to] of Object.entries(definition.links ?? {})) {
    const place = below(path);
    if (place !== undefined) files.link(place, to);
  }
  for (const [path, facts] of Object.entries(definition.facts ?? {})) {
    const place = path === target ? source || '/' : below(path);
    if (place !== undefined) files.change(place, facts);
  }
}
