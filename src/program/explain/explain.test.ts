import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { causes } from '../../diagnosis/causes';
import { pages } from '../../stack/checks';
import { run } from '../testing/run';
import { causePages } from './cause-pages';
import { explain } from './command';
import { allExplanations } from './explanations';

/** The codes of a plan are plain strings, so the compiler can't ask for their pages. */
const codeInSource = /(?:\bcode: |\b(?:fails|partly|\w*[dD]oubt|standing\w*)\(\s*)'([a-z-]+)'/g;
/** The manual lists the codes of connections in the first column of a table. */
const codeInManual = /(?<=^\| (?:`[a-z-]+`, )*`)[a-z-]+(?=`(?:,| \|))/gm;

it('explain has a page for every code of check, doctor, lab and plan', () => {
  const trials = path.resolve(import.meta.dirname, '../../trials');
  const written = fs
    .readdirSync(trials, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts') && !file.includes('test'))
    .flatMap((file) => [...fs.readFileSync(path.join(trials, file), 'utf8').matchAll(codeInSource)])
    .map(([, code = '']) => code);
  const manual = fs.readFileSync(path.join(trials, '../../docs/network-troubles.md'), 'utf8');
  const codes = new Set([
    ...written,
    ...(manual.match(codeInManual) ?? []),
    ...Object.keys(pages),
    ...causes.flatMap(({ lab, doctor }) => [...lab, ...doctor]),
  ]);
  const all = allExplanations();

  expect(written).toContain('no-way-out');
  expect([...codes].filter((code) => !all.has(code))).toEqual([]);
  expect(JSON.stringify(causePages)).not.toMatch(/undefined|\{\d\}|\[object/);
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
