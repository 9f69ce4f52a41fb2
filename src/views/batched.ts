import { throttle } from 'es-toolkit/function';

/** Joins the calls within an interval, in milliseconds, into one run at its end. Further calls don't postpone it. */
export const batched = (run: () => void, interval: number) => throttle(run, interval, { edges: ['trailing'] });
