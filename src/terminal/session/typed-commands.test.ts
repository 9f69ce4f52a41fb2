import { expect, it } from 'vitest';
import { commandsOf } from './typed-commands';

it('pasted text is split only between complete commands', () => {
  const commands = [
    'a \\\n  -b \\\n  c',
    'cat <<E |\n$ z\nE\nb',
    'if a; then\n  cat <<E\na b\nE\nfi',
    "# it's",
    'echo $((1+\n2))',
    "echo $'a\nb'",
    "grep 'a$'",
    'select a in b\ndo c\ndone',
    '',
    'f()\n{\n  x\n}',
  ];
  expect(commandsOf(commands.join('\n'))).toEqual(commands);
});
