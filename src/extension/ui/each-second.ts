/** The shortest interval between two calls, in wall-clock milliseconds. */
const interval = 1_000;

/**
 * Throttles `run` to once a second; the first call is immediate. VS Code requests code lenses and inlay hints only
 * after a pause in change events, so constant events would leave stale texts on screen.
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
