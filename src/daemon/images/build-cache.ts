const caches = new WeakMap<object, Set<string>>();

/**
 * Returns the IDs of the steps that BuildKit has cached for a machine's image store. They affect only the output of
 * builds and removals, so they aren't stored.
 */
export function cachedSteps(images: object): Set<string> {
  const steps = caches.get(images) ?? new Set<string>();
  caches.set(images, steps);
  return steps;
}
