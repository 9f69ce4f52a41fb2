export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';

/** An index of absolute paths by parent folder. A query costs time in proportion to the folder's content only. */
export class PathTree {
  readonly #children = new Map<string, Set<string>>();

  constructor(paths: Iterable<string>) {
    for (const path of paths) this.add(path);
  }

  /** Adds a path and its ancestor folders. */
  add(path: string): void {
    for (let child = path; child !== '/'; child = parentOf(child)) {
      const siblings = this.#children.get(parentOf(child));
      if (siblings) {
        siblings.add(child);
        return;
      }
      this.#children.set(parentOf(child), new Set([child]));
    }
  }

  /** Removes a path and everything below it. */
  delete(path: string): void {
    for (const inner of [path, ...this.below(path)]) this.#children.delete(inner);
    this.#children.get(parentOf(path))?.delete(path);
  }

  /** Returns true if a path was ever added below this folder. */
  hasFolder(folder: string): boolean {
    return this.#children.has(folder);
  }

  /** Returns the paths directly in a folder. */
  within(folder: string): Iterable<string> {
    return this.#children.get(folder) ?? [];
  }

  /** Yields the paths below a folder, at any depth. */
  *below(folder: string): Generator<string> {
    const open = [folder];
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      for (const child of this.within(next)) {
        yield child;
        open.push(child);
      }
    }
  }
}

const baseTrees = new WeakMap<ReadonlyMap<string, unknown>, PathTree>();

/** Returns the path index of an image's files, which all its containers share. */
export function treeOf(base: ReadonlyMap<string, unknown>): PathTree {
  const tree = baseTrees.get(base) ?? new PathTree(base.keys());
  baseTrees.set(base, tree);
  return tree;
}
