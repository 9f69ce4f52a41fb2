import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { pages } from '../stack/checks';
import { causeCodesFor, causes } from './causes';

const file = (name: string) => fs.readFileSync(path.resolve(import.meta.dirname, '../..', name), 'utf8');

it("causeCodesFor translates a cause's code between tools, and keeps own and unknown codes", () => {
  expect(causeCodesFor('lab', 'gossip-blocked')).toEqual(['gossip-port-closed']);
  expect(causeCodesFor('check', 'ambiguous-name')).toEqual(['shared-name']);
  expect(causeCodesFor('lab', 'subnet-overlap')).toEqual(['subnet-overlap']);
  expect(causeCodesFor('check', 'nonsense')).toEqual(['nonsense']);
});

it("the manual documents each cause's code, and the scenario schema accepts all its spellings", () => {
  const spellings: string[] = JSON.parse(file('media/schemas/scenario.json')).definitions.cause.enum;
  for (const { lab, doctor, check } of causes) {
    for (const code of lab) expect(file('docs/reference/lab.md')).toContain(`\`${code}\``);
    for (const code of doctor) expect(file('docs/reference/doctor.md')).toContain(`\`${code}\``);
    for (const code of check) expect(pages).toHaveProperty(code);
    if (lab.length > 0) expect(spellings).toEqual(expect.arrayContaining([...lab, ...doctor, ...check]));
  }
});
