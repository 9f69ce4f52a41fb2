export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';

/** Absolute paths by the folders that they are in. A question about a folder costs no more than what is in it. */
export class PathTree {
  readonly #children = new Map<string, Set<string>>();

  constructor(paths: Iterable<string>) {
    for (const path of paths) this.add(path);
  }

  /** Adds a path and the folders that lead to it. */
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

  /** Takes a path away, with all below it. */
  delete(path: string): void {
    for (const inner of [path, ...this.below(path)]) this.#children.delete(inner);
    this.#children.get(parentOf(path))?.delete(path);
  }

  /** Whether a path was ever added below a folder. */
  hasFolder(folder: string): boolean {
    return this.#children.has(folder);
  }

  /** The paths directly in a folder. */
  within(folder: string): Iterable<string> {
    return this.#children.get(folder) ?? [];
  }

  /** The paths below a folder, at any depth. */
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

/** The paths of an image's files; the same tree for all its containers. */
export function treeOf(base: ReadonlyMap<string, unknown>): PathTree {
  const tree = baseTrees.get(base) ?? new PathTree(base.keys());
  baseTrees.set(base, tree);
  return tree;
}
