import { describe, expect, it } from 'vitest';
import { withChanges } from './changes';
import type { ImageDefinition } from './definition';

const base: ImageDefinition = {
  name: 'a',
  base: 'alpine',
  size: 1,
  created: '2026-01-01T00:00:00Z',
  env: ['A=1', 'B=2'],
  behaviour: { onTerm: 0 },
};

describe('Dockerfile instructions given as --change', () => {
  it("--change sets an image's command and adds to its variables, labels and ports", () => {
    const changed = withChanges(
      base,
      ['CMD ["a", "b"]', 'ENV B=3 C="d e"\nLABEL x=y', 'expose 80 53/udp', 'WORKDIR /w'],
      { oldWords: true },
    );
    expect(changed).toMatchObject({
      command: ['a', 'b'],
      env: ['A=1', 'B=3', 'C=d e'],
      labels: { x: 'y' },
      exposedPorts: ['80/tcp', '53/udp'],
      workingDir: '/w',
    });
    expect(withChanges(base, ['CMD echo hi'], { oldWords: true }).command).toEqual(['/bin/sh', '-c', 'echo hi']);
  });

  it('--change refuses a RUN instruction', () => {
    expect(() => withChanges(base, ['RUN x'], { oldWords: true })).toThrow('run is not a valid change command');
    expect(() => withChanges(base, ['RUN x'], { oldWords: false })).toThrow('RUN is not a valid change command');
  });
});
