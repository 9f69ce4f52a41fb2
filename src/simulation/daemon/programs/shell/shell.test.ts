import { describe, expect, it } from 'vitest';
import { exec, run, testNode } from '../../testing/node';
import recorded from './recorded.json';

/** Scripts with the stdout, stderr and exit code that BusyBox's ash 1.35 produced. */
const cases = recorded as unknown as readonly (readonly [script: string, out: string, err: string, code: number])[];

const { daemon } = testNode();
const container = run(daemon, 'alpine', ['sleep', '1000000000']);

describe('shell scripts print the same as in a real container', () => {
  it.each(cases)("the shell matches BusyBox's recorded output: %s", (script, out, err, code) => {
    expect(exec(daemon, container, ['sh', '-c', script])).toEqual({ out, err, code });
  });
});
