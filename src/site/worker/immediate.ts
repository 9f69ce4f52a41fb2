/** `setImmediate` for browsers, injected by the bundler. It avoids the minimum delay of `setTimeout`. */

interface BrowserPort {
  onmessage: (() => void) | null;
  postMessage(message: unknown): void;
}

const { port1, port2 } = new MessageChannel() as unknown as {
  readonly port1: BrowserPort;
  readonly port2: BrowserPort;
};
const waiting = new Map<number, () => void>();
let last = 0;

port1.onmessage = () => {
  for (const [turn, run] of waiting) {
    waiting.delete(turn);
    run();
    return;
  }
};

export function setImmediate(run: () => void): number {
  waiting.set(++last, run);
  port2.postMessage(undefined);
  return last;
}

export function clearImmediate(turn: number): void {
  waiting.delete(turn);
}
