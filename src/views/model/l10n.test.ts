import * as fs from 'node:fs';
import * as path from 'node:path';
import { describe, expect, it } from 'vitest';
import { pageTexts } from '../../rules/page';

const root = path.resolve(import.meta.dirname, '../../..');
const read = (file: string): Record<string, string> => JSON.parse(fs.readFileSync(path.join(root, file), 'utf8'));

/**
 * Collects the source's messages: the literal first arguments of `t(...)`, and of `say(...)` in the code for stack
 * files.
 */
function messages(): Set<string> {
  return new Set([
    ...literals('src/views', 't'),
    ...literals('src/site', 't'),
    ...literals('src/extension', 't'),
    ...['checks', 'language', 'proxies'].flatMap((folder) => literals(`src/stack/${folder}`, 'say')),
    ...['plan', 'doctor', 'connections', 'run', 'analysis', 'compare', 'report', 'exercises/chaos'].flatMap((folder) =>
      literals(`src/trials/${folder}`, 'say'),
    ),
    ...['client/engines', 'deploy', 'extension/stacks/real', 'problems', 'observation', 'rules', 'diagnosis'].flatMap(
      (folder) => literals(`src/${folder}`, 'say'),
    ),
    ...pageTexts,
  ]);
}

function literals(where: string, call: string): string[] {
  const folder = path.join(root, where);
  const files = fs.readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const sources = files.filter((file) => file.endsWith('.ts') && !/\.(test|examples)\.ts$|\btesting[\\/]/.test(file));
  const pattern = new RegExp(String.raw`\b${call}\(\s*('(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*")`, 'g');
  return sources.flatMap((file) =>
    [...fs.readFileSync(path.join(folder, file), 'utf8').matchAll(pattern)].map(([, literal]) =>
      (literal as string).slice(1, -1).replace(/\\(.)/g, '$1'),
    ),
  );
}

const places = (text: string): string[] => [...text.matchAll(/\{\d+\}/g)].map(String).sort();

describe('the Chinese translation', () => {
  const bundle = read('l10n/bundle.l10n.zh-cn.json');

  it('every message has a Chinese translation with the same placeholders', () => {
    const missing = [...messages()].filter((message) => !bundle[message]);
    expect(missing).toEqual([]);
    for (const [message, translated] of Object.entries(bundle)) expect(places(translated)).toEqual(places(message));
  });

  it('Chinese texts use Chinese punctuation', () => {
    const texts = Object.values({ ...bundle, ...read('package.nls.zh-cn.json') });
    const western = texts.filter((text) => {
      const words = text.replace(/`[^`]*`|\]\([^)]*\)|\w+:\/\/\S*|"[^"]*"/g, '');
      return /\p{Script=Han}[,;:?!()]|[,;:?!()]\p{Script=Han}/u.test(words);
    });
    expect(western).toEqual([]);
  });

  it('every text in package.json exists in English and Chinese', () => {
    const manifest = fs.readFileSync(path.join(root, 'package.json'), 'utf8');
    const keys = new Set([...manifest.matchAll(/"%([^%"]+)%"/g)].map(([, key]) => key as string));
    expect(keys.size).toBeGreaterThan(30);
    for (const file of ['package.nls.json', 'package.nls.zh-cn.json']) {
      const texts = read(file);
      expect([...keys].filter((key) => !texts[key])).toEqual([]);
    }
  });
});
