import { vi } from 'vitest';

/** Passes stdout and stderr to callbacks until the test's mocks are restored. */
export function catchOutput(out: (text: string) => void, err: (text: string) => void): void {
  for (const [stream, take] of [
    [process.stdout, out],
    [process.stderr, err],
  ] as const) {
    vi.spyOn(stream, 'write').mockImplementation((text) => {
      take(Buffer.from(text).toString());
      return true;
    });
  }
}
