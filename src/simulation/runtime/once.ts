/**
 * Memoizes a function per argument object. This is safe because stored objects are immutable, and saves work because
 * tasks share their specs and networks.
 */
export function memoizeByObject<A extends object, B>(project: (from: A) => B): (from: A) => B {
  const made = new WeakMap<A, B>();
  return (from) => {
    let projected = made.get(from);
    if (projected === undefined) {
      projected = project(from);
      made.set(from, projected);
    }
    return projected;
  };
}
