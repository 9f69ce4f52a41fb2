import { describe, expect, it } from 'vitest';
import { exec, run, testNode } from '../../testing/node';

const { daemon } = testNode();
const container = run(daemon, 'alpine', ['sleep', '1000000000']);
const out = (script: string) => exec(daemon, container, ['sh', '-c', script]).out;

describe('TALK-23: an alias is script', () => {
  it('has its substitutions made each time', () => {
    expect(out(`alias t='echo $(echo $X) end'\nX=1\nt more\nX=2\nt`)).toBe('1 end more\n2 end\n');
    expect(out(`alias e='eval "$(echo echo done)"'\ne`)).toBe('done\n');
  });

  it('takes the words and redirections that follow, at the end of all its commands', () => {
    expect(out(`alias p='echo one && echo two'\np three 4>&1 | tr a-z A-Z`)).toBe('ONE\nTWO THREE\n');
  });

  it('stands for itself in its own text, and when it is quoted', () => {
    expect(out(`alias echo='echo -'\necho x\n\\echo y\n'echo' z`)).toBe('- x\ny\nz\n');
    expect(out(`alias echo='echo - | cat'\necho`)).toBe('-\n');
  });
});
