import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { lessonEnding, lessonNames } from '../trials/exercises/lesson/lesson';
import { firstUnmetExpectation } from '../trials/exercises/lesson/lesson-progress';
import { readLesson } from '../trials/exercises/lesson/read-lesson';
import { solveStep } from '../trials/exercises/lesson/solution';
import '../../test/shell-library.mjs';
import { runCommands, tryLesson, tryStep, withLessonBench } from './try-lesson';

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
    const steps = lesson.steps.map(({ commands, expectations, hints }) => ({
      commands,
      expectations: expectations.map((one) => ({ ...one, place: undefined })),
      hints: hints.length,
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

it("a lesson's plan names the harmful edit and changes nothing, and passes the repaired file", async () => {
  const { lesson } = readLesson(textOf(`25-stack-plan${lessonEnding}`));
  const [deployment, edit] = lesson.steps;
  const planEdit = edit!.text.split(/```(?:sh)?/)[1];

  await withLessonBench(lesson, undefined, async (bench) => {
    const run = async (commands: string) => (await runCommands(`${commands}\necho status $?`, bench.machine)).said;
    await tryStep(deployment!, bench);

    const harmful = await run(planEdit!);
    expect(harmful).toMatch(/no-shared-network.*status 1/s);
    expect(await firstUnmetExpectation(bench.client, deployment!.expectations)).toBeUndefined();

    const repair = String.raw`sed -i 's/\[front\]/[front, back]/' shop.yml`;
    expect(await run(`${repair}; swarmscope plan --stack shop shop.yml`)).toContain('status 0');
    expect(await run('swarmscope plan --stack shop nosuch.yml')).toMatch(/nosuch\.yml.*status 2/s);
    expect(await run('swarmscope deploy')).toMatch(/only one of.*status 2/s);
  });
});

it.each([
  ['17-fault-worker', 'docker service create --name web --replicas 2 nginx'],
  ['02-names', 'docker network create shop'],
  ['12-talk-hosts-file', 'docker create --name util alpine'],
])(
  'Do It for Me completes the first step of %s after a mistake, which its plain commands do not',
  async (name, mistake) => {
    const { lesson } = readLesson(textOf(`${name}${lessonEnding}`));
    const step = lesson.steps[0]!;
    // A container that exists would meet the goal of its step, so this one has to run.
    const runs = readLesson('## Step\n<!-- expect\nresolves: {from: util, name: localhost}\n-->').lesson.steps[0]!
      .expectations;
    const goal = name.includes('talk') ? { ...step, expectations: runs } : step;

    await withLessonBench(lesson, undefined, async (bench) => {
      expect(await solveStep(step, bench.client)).toBe(step.commands);
      await runCommands(mistake, bench.machine);

      expect(await tryStep(goal, bench)).toBeDefined();
      expect(await tryStep({ ...goal, commands: await solveStep(step, bench.client) }, bench)).toBeUndefined();
    });
  },
);
