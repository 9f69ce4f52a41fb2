// biome-ignore-all lint/suspicious/noTemplateCurlyInString: .env files use this syntax for variables
import { expect, it, vi } from 'vitest';
import { parseEnvFile } from '../../formats/env-file';
import { parseDotEnv, readDotEnv } from './dotenv';

const nothing = () => undefined;

/** Returns the warnings and the error that a file causes. */
function messagesOf(text: string): string {
  const messages: string[] = [];
  try {
    parseDotEnv(text, nothing, (name, message) => messages.push(message ?? name));
  } catch (error) {
    messages.push((error as Error).message);
  }
  return messages.join('\n');
}

it.each([
  ['DB_PW="§', 'line 2: the value of DB_PW has no closing quote'],
  ["export DB_PW='§", 'line 2: the value of DB_PW has no closing quote'],
  ['DB_PW=Ab${§', 'line 2: the value of DB_PW has an invalid template'],
  ['DB_PW=Ab$§', "line 2: the value of DB_PW uses a variable that isn't set"],
  ['DB_PW="\n$§"', "line 2: the value of DB_PW uses a variable that isn't set"],
  ['DB_PW=${NONE:?§}', 'line 2: required variable NONE is missing a value'],
  ['DB_PW §!', 'line 2: key cannot contain a space; is "=" missing after DB_PW?'],
  ['DB_PW §==', 'line 2: key cannot contain a space; is "=" missing after DB_PW?'],
  ['§ §', 'line 2: key cannot contain a space'],
  ['KEY=-----BEGIN KEY-----\n§/§\n-----END KEY-----', 'line 3: unexpected character in variable name'],
  ['A="x\nDB_PW="§!"', 'line 3: text follows a closing quote'],
  ['A="x\nDB_PW="§="', 'line 3: the value has no closing quote'],
  ['§:"§', 'line 2: the value has no closing quote'],
])('the .env parser names the faulty line of %j, and reveals no part of the password', (lines, expected) => {
  for (const password of ['Zq7xKv9w', 'swordfish', 'SWORDFISH']) {
    const messages = messagesOf(`# first\r\n${lines.replaceAll('§', password)}\n`);
    expect(messages).toContain(expected);
    expect(messages).not.toMatch(new RegExp(`${password}|!`));
  }
});

it('the .env parser names an unset variable only if it is in braces and in upper case', () => {
  expect(messagesOf('A=x${DB_HOST}')).toBe('DB_HOST');
  for (const value of ['x${Zq7xKv9w}', 'x${ZQ7XKV9W:?}', 'x${sesame}'])
    expect(messagesOf(`A=${value}`)).not.toMatch(/zq|sesame/i);
});

it.each([
  ['DB_PW Zq7x==', 'variable contains whitespaces on line 2; is "=" missing after DB_PW?'],
  ['open sesame', 'variable contains whitespaces on line 2'],
  ['DB_PW =Zq7x', "variable 'DB_PW ' contains whitespaces on line 2"],
  ['=Zq7x', 'no variable name on line 2'],
])('the env_file parser names the line number of %j, and reveals no value', (line, expected) => {
  expect(() => parseEnvFile(`A=1\n${line}\n`, 'f')).toThrow(new Error(`invalid env file (f): ${expected}`));
});

it('the .env parser refuses a value whose variable references are nested too deeply', () => {
  expect(readDotEnv(`A=${'${B:-'.repeat(9_000)}${'}'.repeat(9_000)}`, nothing).refusal?.why).toContain('too deeply');
});

it('the .env parser reads a long file without rescanning earlier lines', () => {
  const text = `${Array.from({ length: 2_000 }, (_, index) => `# note\nV_${index}="a\nb"\n`).join('')}A="`;
  const slice = vi.spyOn(String.prototype, 'slice');
  const { variables, refusal } = readDotEnv(text, nothing);
  const sliced = slice.mock.results.reduce((sum, { value }) => sum + value.length, 0);
  slice.mockRestore();
  expect([Object.keys(variables).length, refusal?.line]).toEqual([2_000, 6_001]);
  expect(sliced).toBeLessThan(text.length);
});
