/** The longest time that the editor's other work waits for a step to end, in milliseconds. */
const SLICE = 8;

/** Does work in steps, and lets others have their turn; undefined when `isWanted` says no in between. */
export async function inSlices<T>(steps: Generator<void, T>, isWanted: () => boolean): Promise<T | undefined> {
  for (let until = performance.now() + SLICE; ; ) {
    const { done, value } = steps.next();
    if (done) return value;
    if (performance.now() < until) continue;
    await new Promise((resolve) => setImmediate(resolve));
    if (!isWanted()) return undefined;
    until = performance.now() + SLICE;
  }
}
