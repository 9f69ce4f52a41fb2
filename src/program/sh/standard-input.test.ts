import { PassThrough } from 'node:stream';
import { expect, it, onTestFinished, vi } from 'vitest';
import { scriptFolder } from './testing/run';

const { run } = scriptFolder();

it('virtual time stands still while the program waits for its real standard input', async () => {
  const input = new PassThrough();
  input.once('resume', () => setTimeout(() => input.end('hi\n'), 30));
  const stdin = vi.spyOn(process, 'stdin', 'get').mockReturnValue(input as never);
  onTestFinished(() => stdin.mockRestore());
  expect((await run('read -t 5 line; echo $? $line')).out).toBe('0 hi\n');
});
