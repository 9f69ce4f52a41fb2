import fs from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { english } from '../../formats/message';
import { findSlip } from '../../stack/fixes/slips/search';
import { checkTexts, editsOf, loadTexts } from '../../stack/fixes/testing/stacks';
import { applyEdits } from '../../stack/fixes/text-edits';

const underlined = (text: string) => checkTexts(text).filter(({ level }) => level !== 'note');
const meaningOf = (text: string) => loadTexts(text).refusal ?? loadTexts(text).config;

const damages: Readonly<Record<string, (line: string) => string>> = {
  'a space more': (line) => ` ${line}`,
  'a space less': (line) => line.replace(/^ /, ''),
  'a level more': (line) => `  ${line}`,
  'a level less': (line) => line.replace(/^ {2}/, ''),
  'no space after the colon': (line) => line.replace(': ', ':'),
  'no space after the dash': (line) => line.replace(/(?<=^ *-) /, ''),
  'a space after a colon in the value': (line) => line.replace(/:(?=\S)/, ': '),
  'a tab in front': (line) => `\t${line}`,
  'a tab for the indentation': (line) => line.replace(/^ +/, '\t'),
  'a tab for the last level': (line) => line.replace(/ {2}(?=\S)/, '\t'),
  'no colon': (line) => line.replace(/:(?= |$)/, ''),
  'two colons': (line) => line.replace(/:(?= |$)/, '::'),
  'a colon at the end': (line) => `${line}:`,
  'no dash': (line) => line.replace(/(?<=^ *)- /, ''),
  'a space for the dash': (line) => line.replace(/(?<=^ *)-/, ' '),
  'a dash more': (line) => line.replace(/(?=\S)/, '- '),
};

function listDamagedExamples() {
  return fs
    .globSync('examples/**/*stack.yml')
    .sort()
    .flatMap((file) => {
      const sound = fs.readFileSync(file, 'utf8');
      const lines = sound.split('\n');
      const known = new Set(underlined(sound).map(({ code }) => code));

      return lines.flatMap((line, index) =>
        Object.entries(damages).flatMap(([damage, apply]) => {
          const text = lines.with(index, apply(line)).join('\n');
          const name = `${file}:${index + 1} with ${damage}`;
          return /^\s*(?:#|$)/.test(line) || text === sound ? [] : { name, line: index + 1, sound, text, known };
        }),
      );
    });
}

it('9 of 10 underlined slips get one entry on their line, whose first fix restores the meaning', async () => {
  const some = fc.shuffledSubarray(listDamagedExamples(), { minLength: 200, maxLength: 200 });
  const [sample = []] = await fc.sample(some, { numRuns: 1 });

  const results = sample.flatMap(({ name, line, sound, text, known }) => {
    const [first, ...more] = underlined(text).filter(({ code }) => !known.has(code));
    if (!first) return [];

    const fixed = applyEdits(text, editsOf(first.fixes[0]));
    return {
      name,
      isRestored: isDeepStrictEqual(meaningOf(fixed), meaningOf(sound)),
      isOnLine: more.length === 0 && first.places[0].line === line,
      staysBroken: fixed !== text && loadTexts(fixed).refusal !== undefined,
    };
  });

  const missed = results.filter(({ isRestored, isOnLine }) => !isRestored || !isOnLine).map(({ name }) => name);
  expect(results.length).toBeGreaterThan(170);
  expect(missed.length, missed.join('\n')).toBeLessThan(results.length / 10);
  expect(results.filter(({ staysBroken }) => staysBroken)).toEqual([]);
});

const shop = `x-all: &all
  init: true
services:
  web:
    <<: *all
    image: nginx:1.27
    environment:
      MODE: swarm
      DB_HOST: db
    ports:
      - 80:80
      - 443:443
    networks:
      - front
      - back
    deploy:
      labels:
        - team=shop
  db:
    image: nginx:1.27
    networks: [back]
networks:
  front:
  back:
`;

function repair(text: string) {
  const found = underlined(text);
  const fix = found[0]?.fixes[0];
  return {
    told: found.map(({ places, message }) => `${places[0].line} ${english(message)}`),
    title: fix && english(fix.title),
    fixed: applyEdits(text, editsOf(fix)),
  };
}

it.each([
  ['    image', '   image', '6 This line isn’t indented enough. It belongs directly under "web".'],
  ['    image', '\timage', '6 This line is indented with a tab. YAML needs spaces.'],
  ['image: ', 'image ', '6 This line lacks the colon after a key.'],
  ['image: ', 'image:', '6 The colon after a key needs a space after it.'],
  ['DB_HOST: ', 'DB_HOST=', '9 This line lacks the colon after a key.'],
  ['      DB_HOST', '    DB_HOST', '9 This line isn’t indented enough. It belongs directly under "environment".'],
  ['      MODE', '    MODE', '8 This line isn’t indented enough. It belongs directly under "environment".'],
  ['      - 80', '     - 80', '11 This line isn’t indented enough. It belongs directly under "ports".'],
  ['- 80:80', '-80:80', '11 The dash of a list item needs a space after it.'],
  ['- 80:80', '- 80: 80', '11 With a space after this colon, YAML reads a key instead of one value.'],
  ['      - back', '       - back', '15 This line is indented too far. It belongs directly under "networks".'],
  ['- team=', '- team: ', '18 An item of this list has the form NAME=value.'],
  ['  web:', '   web:', '4 This line is indented too far. It belongs directly under "services".'],
  ['  db:', '    db:', '19 This line is indented too far. It belongs directly under "services".'],
  ['    deploy:', '  deploy:', '16 This line isn’t indented enough. It belongs directly under "web".'],
  ['\nnetworks:', '\n networks:', '22 This line is indented, but it belongs at the top level of the file.'],
  ['  back:', 'back:', '24 This line isn’t indented enough. It belongs directly under "networks".'],
  ['  back:', '  back::', '24 This line has one colon too many.'],
])('%j written as %j gets one entry, and the fix gives the text back', (right, wrong, told) => {
  for (const lineEnd of ['\n', '\r\n']) {
    const damaged = shop.replace(right, wrong).replaceAll('\n', lineEnd);
    expect(repair(damaged)).toMatchObject({ told: [told], fixed: shop.replaceAll('\n', lineEnd) });
  }
});

it('a whole file with tabs gets spaces in one step', () => {
  expect(repair(shop.replaceAll('  ', '\t'))).toMatchObject({ title: 'Indent with spaces', fixed: shop });
});

const afterVariables = (lines: string) => shop.replace('    ports:', `${lines}\n    ports:`);

it.each([
  ['    replicas: 2', 'Move "replicas" under "deploy"'],
  ['    mem_limit: 1G', expect.stringContaining('deploy.resources')],
  ['    user: 1000', 'Change to "1000"'],
  ['    user: "me', 'Add the closing "'],
  ['   user: 1000', undefined],
])('%j after the variables doesn’t become one of them', (line, title) => {
  expect(repair(afterVariables(line)).title).toEqual(title);
});

it.each([
  ['    environment: {A: b}\n    user: me\n    PORT: 080', { environment: { A: 'b', PORT: '80' } }],
  ['    environment: [A=b]\n    user: me\n    VERSION: 1.10', { environment: { A: 'b', VERSION: '1.10' } }],
  ['    TZ: UTC', { environment: { TZ: 'UTC' } }],
  ['    com.example.team: shop', { deploy: { labels: { 'com.example.team': 'shop' } } }],
  ['    USER: me', { user: 'me' }],
])('the stray value in %j is moved, and not deleted', (lines, service) => {
  const { fixed } = repair(`services:\n  web:\n    image: nginx\n${lines}\n`);
  expect(meaningOf(fixed)).toMatchObject({ services: { web: service } });
});

it('the search does as many attempts in a large file as in a small one, and repairs both', () => {
  const search = (count: number) => {
    const others = Array.from({ length: count }, (_, index) => `  s${index}:\n    <<: *all\n    image: nginx\n`);
    const sound = shop.replace('services:\n', `services:\n${others.join('')}`);
    const text = sound.replace('      DB_HOST', '     DB_HOST');
    const [source] = loadTexts(text).sources;

    expect(repair(text).fixed).toBe(sound);
    return source && [...findSlip(source, text.indexOf('DB_HOST'), new Set())].length;
  };
  expect(search(600)).toBe(search(30));
});
