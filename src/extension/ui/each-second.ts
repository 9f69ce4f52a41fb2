import { throttle } from 'es-toolkit/function';

/**
 * Throttles `run` to once a second; the first call is immediate. VS Code refreshes code lenses and inlay hints only
 * after change events pause, so without throttling they would stay stale.
 */
export const eachSecond = (run: () => void): (() => void) => throttle(run, 1_000);
