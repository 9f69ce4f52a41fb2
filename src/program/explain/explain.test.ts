import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { causes } from '../../diagnosis/causes';
import { pages } from '../../stack/checks';
import { objectionPages } from '../../trials/plan/objection-pages';
import { run } from '../testing/run';
import { readIgnoredCodes } from './codes';
import { explain } from './command';
import { connectionPages } from './connection-pages';
import { doctorPages } from './doctor-pages';
import { allExplanations } from './explanations';
import { remarkPages } from './plan-pages';

/** The codes of a plan are plain strings, so the compiler can't ask for their pages. */
const leadingCode = /(?:\bcode: |Code = |\b(?:fails|partly|\w*[dD]oubt|standing\w*)\(\s*)'([a-z-]+)'/g;
const uncheckedCode = /\bnotChecked\([^;]*?,\s*'([a-z-]+)',?\s*\)/g;

const trials = path.resolve(import.meta.dirname, '../../trials');
const source = fs
  .readdirSync(trials, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts') && !file.includes('test') && !file.endsWith('-pages.ts'))
  .map((file) => fs.readFileSync(path.join(trials, file), 'utf8'))
  .join('\n');

it('explain has a page for every code of check, doctor, lab, plan and connections', () => {
  const written = [...source.matchAll(leadingCode), ...source.matchAll(uncheckedCode)].map(([, code = '']) => code);
  const codes = [...written, ...Object.keys(pages), ...causes.flatMap(({ lab, doctor }) => [...lab, ...doctor])];
  const all = allExplanations();

  expect(written).toEqual(expect.arrayContaining(['no-way-out', 'backup-server', 'emptied-value']));
  expect(codes.filter((code) => !all.has(code))).toEqual([]);
  expect(JSON.stringify([...all.values()])).not.toMatch(/undefined|\{\d\}(?!\()|\[object/);
});

it('explain has no page for a code that plans and connections never use', () => {
  const codes = Object.keys({ ...objectionPages, ...remarkPages, ...connectionPages });
  expect(codes.filter((code) => !source.includes(`'${code}'`))).toEqual([]);
});

it('explain prints a page as text, Markdown or JSON, with the other codes of its cause', async () => {
  expect((await run(explain, '[shared-name]')).out).toMatch(/^Two services.*\n=+\n[^#]*\n {4}networks:/);
  expect((await run(explain, '--format=markdown', 'vxlan-blocked')).out).toMatch(/^# .*ufw.*data-port-closed/s);
  expect(JSON.parse((await run(explain, '--format=json')).out)).toContainEqual(
    expect.objectContaining({ code: 'refused' }),
  );
});

it('explain refuses a word that is no code, and suggests one', async () => {
  await expect(explain(['crashloop'])).rejects.toThrow("Did you mean 'crash-loop'?");
  await expect(explain(['constructor'])).rejects.toThrow("isn't a code\n");
});

it('--ignore accepts every code of check, doctor and connections, but not one that only a plan has', () => {
  const codes = Object.keys({ ...pages, ...doctorPages, ...connectionPages });
  expect(readIgnoredCodes(codes)).toEqual(codes);
  expect(() => readIgnoredCodes(['refused'])).toThrow("isn't a code");
});
