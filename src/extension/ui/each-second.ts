/** The shortest interval between two calls, in wall-clock milliseconds. */
const interval = 1_000;

/**
 * Throttles `run` to once a second; the first call is immediate. VS Code refreshes code lenses and inlay hints only
 * after change events pause, so without throttling they would stay stale.
 */
export function eachSecond(run: () => void): () => void {
  let ran = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const now = (): void => {
    timer = undefined;
    ran = Date.now();
    run();
  };
  return () => {
    if (timer) return;
    const wait = ran + interval - Date.now();
    if (wait <= 0) now();
    else timer = setTimeout(now, wait);
  };
}
