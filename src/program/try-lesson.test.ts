import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { lessonEnding, lessonNames } from '../trials/exercises/lesson/lesson';
import { readLesson } from '../trials/exercises/lesson/read-lesson';
import '../../test/shell-library.mjs';
import { tryLesson } from './try-lesson';

const folder = path.resolve(import.meta.dirname, '../../examples/lessons');

async function failures(text: string): Promise<readonly string[]> {
  const { lesson, problems } = readLesson(text);
  expect(problems).toEqual([]);
  const results = await tryLesson(lesson);
  return results.flatMap(({ line, failure }) => (failure ? [`${line}: ${failure.message}`] : []));
}

const files = fs.readdirSync(folder);
const textOf = (file: string): string => fs.readFileSync(path.join(folder, file), 'utf8');

it.each(lessonNames(files))('the commands of the lesson %s complete all of its steps', async (name) => {
  expect(await failures(textOf(`${name}${lessonEnding}`))).toEqual([]);
});

it.each(files.filter((file) => /-(talk|fault)-.*\.zh-cn\./.test(file)))('so do those of %s', async (file) => {
  expect(await failures(textOf(file))).toEqual([]);
});

it('translated lessons have the same commands and expectations as the originals', () => {
  const checked = (file: string) => {
    const { lesson, problems } = readLesson(textOf(file));
    const steps = lesson.steps.map(({ commands, expectations, hint }) => ({
      commands,
      expectations: expectations.map((one) => ({ ...one, place: undefined })),
      hasHint: hint !== undefined,
    }));
    return { problems, cluster: lesson.cluster, steps };
  };
  for (const file of files) expect(checked(file)).toEqual(checked(file.replace(/\..*/, lessonEnding)));
});

it("a lesson's test reports a step that is already done, and one that its commands don't complete", async () => {
  const lesson = (expectation: string) =>
    `# A lesson\n## One\n<!-- expect\nnode: {swarm-2: ${expectation}}\n-->\n\`\`\`sh\ndocker node ps nosuch\n\`\`\`\n`;
  expect(await failures(lesson('ready'))).toEqual(['2: the step is already done before its commands run']);
  expect(await failures(lesson('drain'))).toEqual([
    '2: swarm-2 is ready, active, worker. The commands ended with: Error response from daemon: node nosuch not found',
  ]);
});
