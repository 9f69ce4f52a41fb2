import { describe, expect, it } from 'vitest';
import { BrokenPipe } from './pipe';
import type { Process, Program, Wait } from './process';
import { OutOfMemoryKill, Running } from './process';

/** Runs a program that has nothing but its name and its messages; gives how it ended. */
function run(program: Program, stderr: (text: string) => void = () => {}) {
  const codes: number[] = [];
  const process = { argv: ['tool'], signals: {}, sim: { now: 0 }, stderr };
  new Running(program, process as unknown as Process, (code) => codes.push(code));
  return codes;
}

const throws = (error: Error) => () => {
  throw error;
};

/** The same fault after a first wait. */
const throwsLater = (error: Error) =>
  function* (): Generator<Wait, number, void> {
    yield (resume) => {
      resume();
      return () => {};
    };
    throw error;
  };

describe('a program that breaks off', () => {
  it.each([
    ['writes to a closed pipe', new BrokenPipe(), 141],
    ['takes more memory than its container may', new OutOfMemoryKill(), 137],
    ['recurs without an end', new RangeError('Maximum call stack size exceeded'), 139],
  ])('ends as a signal ends it, without a message, when it %s', (_, error, code) => {
    const messages: string[] = [];
    for (const program of [throws(error), throwsLater(error)]) {
      expect(run(program, (text) => messages.push(text))).toEqual([code]);
    }
    expect(messages).toEqual([]);
  });

  it.each([
    ['its disk is full', 'no space left on device', 'tool: write error: no space left on device\n'],
    ['the simulation has a fault', 'x is undefined', 'tool: the simulation of this program failed: x is undefined\n'],
  ])('ends alone with status 1 and the cause when %s', (_, cause, message) => {
    for (const program of [throws(new Error(cause)), throwsLater(new Error(cause))]) {
      const messages: string[] = [];
      expect(run(program, (text) => messages.push(text))).toEqual([1]);
      expect(messages).toEqual([message]);
    }
  });

  it('ends when its message has no room either', () => {
    const full = new Error('no space left on device');
    expect(run(throws(full), throws(full))).toEqual([1]);
  });
});
