import fs from 'node:fs';
import { expect, it } from 'vitest';
import { contributes } from '../package.json';
import { fromPlainText, table } from '../scripts/reference/markdown';
import { generatedPages } from '../scripts/reference/pages';
import { allExplanations } from '../src/program/explain/explanations';
import { causeOf } from '../src/rules/codes';

const read = (file: string) => fs.readFileSync(file, 'utf8');
const pages = generatedPages();

it('the generated pages of the manual are up to date', () => {
  const present = fs.readdirSync('docs/reference').map((name) => `docs/reference/${name}`);
  const files = new Set([...present, ...pages.keys()]);

  const outdated = [...files].filter((file) => !fs.existsSync(file) || read(file) !== pages.get(file));
  expect(outdated, 'run "npm run reference"').toEqual([]);
});

it('the reference has a fix for every code that explain knows', () => {
  const sections = [...pages.values()].flatMap((text) => text.split('\n### '));
  const hasFix = (code: string) =>
    sections.some((text) => text.startsWith(`\`${causeOf({ code })?.code}\``) && text.includes('**Fix:**'));

  expect([...allExplanations().keys(), 'made-up'].filter((code) => !hasFix(code))).toEqual(['made-up']);
});

it('the reference names every command and setting of package.json', () => {
  for (const { command } of contributes.commands)
    expect(pages.get('docs/reference/commands.md')).toContain(`\`${command}\``);

  for (const name of contributes.configuration.flatMap(({ properties }) => Object.keys(properties)))
    expect(pages.get('docs/reference/settings.md')).toContain(`### \`${name}\``);
});

it('the signs of a help text keep their meaning in Markdown', () => {
  expect(fromPlainText("Docker's --host is read-only for *.md; run 'docker plan -c x' on the nodes' disks")).toBe(
    "Docker's `--host` is read-only for `*.md`; run `docker plan -c x` on the nodes' disks",
  );
  expect(table(['option'], [['N|max']])).toContain('| N\\|max |');
});
