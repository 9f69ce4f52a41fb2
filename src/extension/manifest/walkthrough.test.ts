import fs from 'node:fs';
import { expect, it } from 'vitest';
import type { Text, Texts } from './text';
import { walkthroughs } from './walkthrough';

const tutorial = fs.readFileSync('docs/tutorials/discovery.md', 'utf8');
const headings = [...tutorial.matchAll(/^## \d\. (.*)/gm)].map(([, title]) => title);

const stepsIn = (language: 0 | 1) =>
  walkthroughs({ add: (_: string, text: Text) => text[language] } as Texts).flatMap(({ steps }) => steps);
const inputsOf = ({ description }: { description: string }) =>
  [...description.matchAll(/``(.*?)``/g)].map(([, input = '']) => input);

it("the walkthrough begins with the tutorial's steps, and has the user type the same in both languages", () => {
  const story = stepsIn(0).slice(0, headings.length);
  expect(story.map(({ title }) => title)).toEqual(headings);
  expect(headings).toHaveLength(8);

  for (const input of story.flatMap(inputsOf)) expect(tutorial).toContain(input);
  expect(stepsIn(1).map((step) => inputsOf(step).sort())).toEqual(stepsIn(0).map((step) => inputsOf(step).sort()));
});

it('each step has its picture, and no picture is left over', () => {
  const files = fs.readdirSync('media/walkthrough').map((name) => `media/walkthrough/${name}`);
  expect(files.sort()).toEqual(
    stepsIn(0)
      .map(({ media }) => media.svg)
      .sort(),
  );
});
