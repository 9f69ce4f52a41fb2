import { describe, expect, it } from 'vitest';
import { BrokenPipe } from './pipe';
import type { Process, Program, Wait } from './process';
import { OutOfMemoryKill, Running } from './process';

/** Runs a program in a minimal process with only a name and stderr, and returns its exit codes. */
function run(program: Program, stderr: (text: string) => void = () => {}) {
  const codes: number[] = [];
  const process = { argv: ['tool'], signals: {}, sim: { now: 0 }, stderr };
  new Running(program, process as unknown as Process, (code) => codes.push(code));
  return codes;
}

const throws = (error: Error) => () => {
  throw error;
};

/** Returns a program that throws the error after its first wait. */
const throwsLater = (error: Error) =>
  function* (): Generator<Wait, number, void> {
    yield (resume) => {
      resume();
      return () => {};
    };
    throw error;
  };

describe('a program that throws an error', () => {
  it.each([
    ['writes to a closed pipe', new BrokenPipe(), 141],
    ['exceeds the memory limit', new OutOfMemoryKill(), 137],
    ['recurses endlessly', new RangeError('Maximum call stack size exceeded'), 139],
  ])("a program exits silently with a signal's exit code when it %s", (_, error, code) => {
    const messages: string[] = [];
    for (const program of [throws(error), throwsLater(error)]) {
      expect(run(program, (text) => messages.push(text))).toEqual([code]);
    }
    expect(messages).toEqual([]);
  });

  it.each([
    ['its disk is full', 'no space left on device', 'tool: write error: no space left on device\n'],
    ['the simulation has a bug', 'x is undefined', 'tool: the simulation of this program failed: x is undefined\n'],
  ])('a program exits with code 1 and prints the cause when %s', (_, cause, message) => {
    for (const program of [throws(new Error(cause)), throwsLater(new Error(cause))]) {
      const messages: string[] = [];
      expect(run(program, (text) => messages.push(text))).toEqual([1]);
      expect(messages).toEqual([message]);
    }
  });

  it('a program exits with code 1 even if writing its error message fails on a full disk', () => {
    const full = new Error('no space left on device');
    expect(run(throws(full), throws(full))).toEqual([1]);
  });
});
