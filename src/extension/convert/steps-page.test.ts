import { marked } from 'marked';
import { expect, it } from 'vitest';
import { say } from '../../formats/message';
import { writeStepsPage } from './steps-page';

const empty = {
  text: '',
  stack: 'shop',
  output: '/shop/stack.yml',
  folder: '/shop',
  composeFiles: ['/shop/compose.yaml'],
  envFiles: [],
  routineCount: 0,
  unchecked: [],
  changes: [],
  losses: [],
  obstacles: [],
  failures: [],
  problems: [],
  doubts: [],
  steps: [],
  works: true,
};

const render = (conversion: Partial<Parameters<typeof writeStepsPage>[0]>) =>
  marked.parse(writeStepsPage({ ...empty, ...conversion }, 'stack.yml'));

it('the page starts with the numbered steps and their commands, and leaves out empty sections', () => {
  const steps = Array.from({ length: 10 }, (_, index) => ({
    text: say('{0}', 'Run it.'),
    commands: [`echo ${index}`],
  }));
  const html = String(render({ steps, changes: [say('{0}', 'mem_limit moved.')] }));

  expect(html.match(/<ol>/g)).toHaveLength(1);
  expect(html).toMatch(/<pre><code>echo 0\n.*<pre><code>echo 9\n.*What has changed.*mem_limit moved/s);
  expect(html).not.toContain('Problems that remain');
});

it('the page says why a stack won’t work', () => {
  expect(render({ works: false, obstacles: [say('{0}', 'No address.')] })).toMatch(/won’t work.*No address/s);
  expect(render({})).not.toContain('won’t work');
});

it('the texts of a Compose file stay text', () => {
  const text = '```\n<img src=x> [a](command:x)';
  const html = render({ steps: [{ text: say('{0}', text), commands: [text] }], losses: [say('{0}', text)] });

  expect(html).not.toMatch(/<img|<a /);
});
