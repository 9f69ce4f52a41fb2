import { describe, expect, it } from 'vitest';
import { exec, run, testNode } from '../../testing/node';

const { daemon } = testNode();
const container = run(daemon, 'alpine', ['sleep', '1000000000']);
const out = (script: string) => exec(daemon, container, ['sh', '-c', script]).out;

describe('TALK-23: shell aliases', () => {
  it('command substitutions in an alias run each time it is used', () => {
    expect(out(`alias t='echo $(echo $X) end'\nX=1\nt more\nX=2\nt`)).toBe('1 end more\n2 end\n');
    expect(out(`alias e='eval "$(echo echo done)"'\ne`)).toBe('done\n');
  });

  it('arguments and redirections after an alias apply to its last command', () => {
    expect(out(`alias p='echo one && echo two'\np three 4>&1 | tr a-z A-Z`)).toBe('ONE\nTWO THREE\n');
  });

  it("an alias isn't expanded inside its own text, or when it is quoted", () => {
    expect(out(`alias echo='echo -'\necho x\n\\echo y\n'echo' z`)).toBe('- x\ny\nz\n');
    expect(out(`alias echo='echo - | cat'\necho`)).toBe('-\n');
  });
});
