import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readFromPage } from './protocol';

describe("messages from the topology's webview", () => {
  it("accepts valid messages from the topology's webview, and drops extra fields", () => {
    expect(readFromPage({ kind: 'ready', more: 1 })).toEqual({ kind: 'ready' });
    expect(readFromPage({ kind: 'select', key: 0 })).toEqual({ kind: 'select', key: 0 });
    expect(readFromPage({ kind: 'drop', key: 3, on: 'drain' })).toEqual({ kind: 'drop', key: 3, on: 'drain' });
    expect(readFromPage({ kind: 'trace', from: 3, question: ' web ' })).toEqual({
      kind: 'trace',
      from: 3,
      question: 'web',
    });
    expect(readFromPage({ kind: 'save', format: 'png', data: 'iVBORw0KGgo=' })).toBeDefined();
  });

  it("rejects malformed messages from the topology's webview", () => {
    for (const message of [
      undefined,
      'ready',
      { kind: 'select' },
      { kind: 'select', key: -1 },
      { kind: 'select', key: 1.5 },
      { kind: 'run', key: 1, action: 'x'.repeat(101) },
      { kind: 'drop', key: 1, on: 'remove' },
      { kind: 'attach', service: 1 },
      { kind: 'trace', from: 1, question: 'x'.repeat(301) },
      { kind: 'save', format: 'svg', data: '<html>' },
      { kind: 'save', format: 'png', data: '../' },
      { kind: 'save', format: 'exe', data: '<svg >' },
    ])
      expect(readFromPage(message)).toBeUndefined();
  });

  it("rejects an arbitrary message from the topology's webview", async () => {
    await fc.assert(fc.property(fc.anything(), (message) => void expect(readFromPage(message)).toBeUndefined()));
  });
});
