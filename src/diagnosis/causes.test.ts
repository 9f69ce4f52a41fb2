import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { pages } from '../stack/checks';
import { causes, codesIn } from './causes';

const file = (name: string) => fs.readFileSync(path.resolve(import.meta.dirname, '../..', name), 'utf8');

it("translates any spelling, and leaves a tool's own codes alone", () => {
  expect(codesIn('lab', 'gossip-blocked')).toEqual(['gossip-port-closed']);
  expect(codesIn('check', 'ambiguous-name')).toEqual(['shared-name']);
  expect(codesIn('lab', 'subnet-overlap')).toEqual(['subnet-overlap']);
  expect(codesIn('check', 'nonsense')).toEqual(['nonsense']);
});

it('each code has its page, and scenario files know all spellings', () => {
  const spellings: string[] = JSON.parse(file('media/schemas/scenario.json')).definitions.cause.enum;
  for (const { lab, doctor, check, page } of causes) {
    for (const code of lab) expect(file(`docs/${page.split('#')[0]}`)).toContain(`\`${code}\``);
    for (const code of doctor) expect(file('docs/doctor.md')).toContain(`\`${code}\``);
    for (const code of check) expect(pages).toHaveProperty(code);
    if (lab.length > 0) expect(spellings).toEqual(expect.arrayContaining([...lab, ...doctor, ...check]));
  }
});
