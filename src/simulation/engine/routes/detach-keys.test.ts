import { describe, expect, it } from 'vitest';
import { DetachKeys, parseDetachKeys } from './detach-keys';

describe('detach keys (API-62)', () => {
  it("detach keys are parsed from Docker's key names, and invalid names are refused", () => {
    expect(parseDetachKeys(undefined)).toEqual([16, 17]);
    expect(parseDetachKeys('ctrl-a,x')).toEqual([1, 120]);
    expect(parseDetachKeys('ctrl-@,ctrl-_,DEL')).toEqual([0, 31, 127]);
    for (const text of ['bogus', 'ctrl-1', 'ctrl-P', 'a,,b']) expect(parseDetachKeys(text)).toBeUndefined();
  });

  const typed = (...pieces: readonly string[]) => {
    const keys = new DetachKeys([16, 17]);
    const results = pieces.map((piece) => keys.pass(new TextEncoder().encode(piece)));
    const texts = results.map(({ passed }) => new TextDecoder().decode(passed));
    return [texts, results.findIndex(({ left }) => left)];
  };

  it('detach keys are detected in one chunk or across chunks, and do not reach the program', () => {
    expect(typed('\x10', '\x11')).toEqual([['', ''], 1]);
    expect(typed('ab\x10\x11c')).toEqual([['ab'], 0]);
  });

  it('a partial detach sequence is held back, and passed on if the next key does not match', () => {
    expect(typed('ls\r', 'x\x10', 'a', '\x10\x11')).toEqual([['ls\r', 'x', '\x10a', ''], 3]);
  });

  it('the key that breaks a detach sequence does not start a new one, as with a real engine', () => {
    expect(typed('\x10', '\x10', '\x11')).toEqual([['', '\x10\x10', '\x11'], -1]);
    expect(typed('\x10\x10\x11')).toEqual([['\x10\x10\x11'], -1]);
  });
});
