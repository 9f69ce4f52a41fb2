import { expect, it } from 'vitest';
import { openSimulation } from '../../../../test/testing/simulation';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import { firstUnmetExpectation, LessonProgress } from './lesson-progress';
import { readLesson } from './read-lesson';

const text = `# Two steps

Some *words*.

<!-- cluster
nodes: 2
-->

## Make a network

\`\`\`sh
# not a heading
docker network create -d overlay shop
\`\`\`

<!-- hint
Type \`docker network create --help\`.
-->
<!-- expect
node: {swarm-1: [leader, ready]}
-->

## Drain it yourself

Now drain swarm-2.

<!-- do
docker node update --availability drain swarm-2
-->
<!-- expect
node: {swarm-2: drain}
-->
`;

it("readLesson parses a Markdown lesson whose comments hold each step's hint, solution and expectation", () => {
  const { lesson, problems } = readLesson(text.replaceAll('\n', '\r\n'));
  expect(problems).toEqual([]);
  expect(lesson).toMatchObject({
    title: 'Two steps',
    introduction: 'Some *words*.',
    cluster: { nodes: 2, managers: 1 },
    steps: [
      {
        title: 'Make a network',
        commands: '# not a heading\ndocker network create -d overlay shop',
        hints: ['Type `docker network create --help`.'],
        line: 9,
      },
      { text: 'Now drain swarm-2.', commands: 'docker node update --availability drain swarm-2' },
    ],
  });
});

it('a mystery has a setup and several hints, which belong in their places', () => {
  const head = '<!-- setup\ndocker network create a\n-->\n<!-- mystery -->\n';
  const step =
    '## Step\n<!-- hint one -->\n<!-- hint two -->\n<!-- explanation why -->\n<!-- do true -->\n<!-- expect\nfault: none\n-->\n';

  expect(readLesson(`# Title\n${head}${step}`)).toMatchObject({
    problems: [],
    lesson: {
      setup: 'docker network create a',
      isMystery: true,
      steps: [{ text: '', hints: ['one', 'two'], explanation: 'why' }],
    },
  });
  expect(readLesson(`# Title\n${step}${head}`).problems.map(({ message }) => message)).toEqual([
    '"setup" belongs in front of the first step',
    '"mystery" belongs in front of the first step',
  ]);
});

it('readLesson reports each mistake in a lesson with its line and column', () => {
  const bad = `<!-- hint
early
-->
## First
<!-- expct
running: {web: 1}
-->
## Second
<!-- expect
running:
  web: many
-->
\`\`\`sh
docker ps
\`\`\`
<!-- do`;
  const told = readLesson(bad).problems.map(({ line, column, message }) => `${line}:${column}: ${message}`);
  expect(told).toEqual([
    '1:1: "hint" belongs to a step',
    '1:1: the lesson has no title: begin with "# Title"',
    '4:1: the step has no expectation: add a comment "<!-- expect"',
    '4:1: nothing says how to do the step: add a block of "sh", or a comment "<!-- do"',
    '5:1: "expct" is not known here. Did you mean "expect"?',
    '11:3: "web" must be a number, or one with >=, <=, > or < before it',
    '16:1: the comment has no end: add "-->"',
  ]);
});

it('goals about containers, volumes, power and faults hold only while they are true, without swarm mode too', async () => {
  const goals = [
    'exists: {volume: notes}',
    'exists: {volume: note}',
    'gone: {volume: notes}',
    'gone: {container: util, image: alpine}',
    'exists: {network: bridge, container: util}',
    'node: {swarm-2: off}',
    'node: {swarm-3: off}',
    'fault: registry down',
    'fault: slow node',
    'fault: none',
  ];
  const steps = goals.map((goal) => `## Step\n<!-- do\ntrue\n-->\n<!-- expect\n${goal}\n-->\n`);
  const { lesson, problems } = readLesson(`# Old\n<!-- cluster\nera: 1.10\n-->\n${steps.join('')}`);
  expect([problems, lesson.cluster.era]).toEqual([[], '1.10']);

  const { client } = await openSimulation({ config: lesson.cluster, paused: true });
  await client.volumes.create('notes');
  await client.lab.power('swarm-2', 'off');
  await client.lab.addFault({ kind: 'registry down' });

  expect(await Promise.all(lesson.steps.map((step) => firstUnmetExpectation(client, step.expectations)))).toEqual([
    undefined,
    'there is no volume "note"',
    'the volume "notes" still exists',
    undefined,
    'there is no container "util"',
    undefined,
    "swarm-3 isn't off",
    undefined,
    'there is no fault "slow node"',
    'a fault is still active: registry down',
  ]);
});

it("a lesson's steps are marked as done in order, when their expectations are met", async () => {
  const { lesson } = readLesson(text);
  const { client } = await openSimulation({ config: lesson.cluster, speed: 1 });
  const changes = { resolve: () => {} };
  let waited = 0;
  const host = { ...nodeTimers, now: () => nodeTimers.now() + waited };
  const progress = new LessonProgress(lesson, { client, host, changed: () => changes.resolve() });
  const next = () => new Promise<void>((resolve) => Object.assign(changes, { resolve }));
  await next();
  expect(progress).toMatchObject({ done: 1, isOver: false });
  await next();
  expect(progress).toMatchObject({ missing: 'swarm-2 is ready, active, worker', offersHint: false });
  waited = 60_000_000;
  await next();
  expect(progress.offersHint).toBe(true);
  const { ID, Version, Spec } = await client.nodes.inspect('swarm-2');
  await client.nodes.update(ID, Version.Index, { ...Spec, Availability: 'drain' });
  await next();
  expect(progress).toMatchObject({ done: 2, isOver: true, missing: undefined, offersHint: false });
  progress.stop();
});
