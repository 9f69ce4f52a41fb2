import { expect, it } from 'vitest';
import { escapeCiCommands, formatJson, oneLine, oneLineIn } from './one-line';

it('oneLine escapes line breaks and control characters, and keeps all other text', () => {
  expect(oneLine('a\nb\r\x1b[2J\u202e\u009b')).toBe('a\\nb\\r\\u001b[2J\\u202e\\u009b');
  expect(oneLine('naïve 工 😀\t"x"')).toBe('naïve 工 😀\t"x"');
  expect(oneLineIn({ a: ['x\ny', 1], b: undefined })).toEqual({ a: ['x\\ny', 1], b: undefined });
});

it('escapeCiCommands escapes text that a CI server would run as a command', () => {
  const report = 'web: fine\n  ::stop-commands::x\n::error::y\n a::b ##vso[task.complete]';
  expect(escapeCiCommands(report)).toBe(
    'web: fine\n  \\u003a:stop-commands::x\n\\u003a:error::y\n a::b #\\u0023vso[task.complete]',
  );
});

it('JSON escapes what the other formats do, and keeps its data', () => {
  const data = { '##[key]': ['\x1b[2J \x7f\x9b \\\u202e \u2028', '##[error]a ##vso[b]', '\n::stop::', 'é 名'] };
  const json = formatJson(data);

  expect(JSON.parse(json)).toEqual(data);
  expect(json).not.toMatch(/##|[^\n -~é名]|^\s*::/m);
});
