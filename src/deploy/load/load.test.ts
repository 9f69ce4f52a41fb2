// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own
import { expect, it } from 'vitest';
import { parseDotEnv } from '../../stack/compose/dotenv';
import { lookupIn } from '../../stack/compose/template';
import { findCutVariables } from './cut-variables';
import { loadForDeployment } from './load';

function load(files: Record<string, string>, env = {}) {
  const read = async (path: string) => {
    const text = files[path.replace('/here/', '')];
    return text === undefined ? Promise.reject(new Error(`no file ${path}`)) : new TextEncoder().encode(text);
  };
  return loadForDeployment(['stack.yml'], { folder: '/here', env, read });
}

it('expands only $, and leaves other placeholders to the container', async () => {
  const environment = { A: '$USER', B: '__USER__', C: '{{ USER }}', D: '<USER>' };
  const { loaded } = await load(
    { 'stack.yml': JSON.stringify({ services: { a: { image: 'x', environment } } }) },
    { USER: 'ann' },
  );

  expect(loaded.config.services.a?.environment).toEqual({ ...environment, A: 'ann' });
});

it('reads each file once, so that a later edit changes nothing', async () => {
  const files = { 'stack.yml': 'services: {a: {image: x}}', page: 'old' };
  const { read } = await load(files);
  await read('/here/page');
  files.page = 'new';

  expect(new TextDecoder().decode(await read('/here/page'))).toBe('old');
});

it.each([
  ['ab$cd', {}, ['PASSWORD']],
  ['ab$cd', { cd: '' }, ['PASSWORD']],
  ['ab$cd', { cd: 'x' }, []],
  ['ab${cd:-}', {}, []],
  ['ab$$cd', {}, []],
])(
  'the value %s with %j is cut off in %j, in a converted stack and in a file of variables',
  async (value, env, cut) => {
    const stack = {
      services: { a: { image: 'x', environment: { P: '$PASSWORD' } } },
      'x-variables': { PASSWORD: value.replaceAll('$', () => '$$') },
    };
    expect((await load({ 'stack.yml': JSON.stringify(stack) }, env)).cutVariables).toEqual(cut);

    const expand: Parameters<typeof findCutVariables>[1] = (given, onUnset) => ({
      ...given,
      ...parseDotEnv(`WHOLE=fine\nPASSWORD=${value}`, lookupIn(given), onUnset),
    });
    expect(findCutVariables(env, expand)).toEqual(cut);
  },
);

it('leaves the error of a file of variables to its reader', () => {
  const expand = (): never => {
    throw new Error('unexpected character');
  };
  expect(findCutVariables({}, expand)).toEqual([]);
});
