// Every surface gives a problem one level, one code and one status. The editor underlines what `plan --base HEAD` reports.

import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { planAgainstCommit } from '../src/extension/analysis/model/commit';
import { requestFor } from '../src/extension/analysis/model/request';
import { previewMap } from '../src/extension/preview/model/preview-map';
import { restoreFromHead } from '../src/extension/preview/model/restore';
import { tryPreview } from '../src/extension/preview/model/try-preview';
import { listUnderlined } from '../src/extension/stack-files/model/underlined';
import { planPage } from '../src/extension/stacks/model/plan-page';
import { english } from '../src/formats/message';
import type { Fix } from '../src/problems/fix';
import { findFileStep } from '../src/problems/fix';
import type { Decision } from '../src/problems/judgement';
import { stops } from '../src/problems/judgement';
import type { Level } from '../src/problems/level';
import { breaks, isMilder } from '../src/problems/level';
import { check } from '../src/program/check';
import { plan } from '../src/program/plan';
import { projectDisk } from '../src/program/project';
import { run } from '../src/program/testing/run';
import { loadExamples } from '../src/rules/check/testing/all-examples';
import { nodeTimers } from '../src/simulation/engine/listeners/host-timers';
import { applyEdits } from '../src/stack/fixes/text-edits';
import { openProject } from '../src/stack/project/open';
import { analyse } from '../src/trials/analysis/analyse';
import { listFileJudgements } from '../src/trials/judge/in-files';
import { folderWith } from './testing/folder';

type Files = Readonly<Record<string, string>>;

const shop = 'shop/stack.yml';

function repositoryWith(files: Files): string {
  const folder = fs.realpathSync(folderWith(files));
  commit(folder);
  return folder;
}

function commit(folder: string): void {
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=Me', '-c', 'user.email=me@example.com', ...args], { cwd: folder });
  git('init', '--quiet');
  git('add', '.');
  git('commit', '--quiet', '--no-gpg-sign', '--message=Start');
}

/** Edits `shop/stack.yml` without saving it, and returns what the editor then shows. Only that file is open. */
async function edit(folder: string, text: string, isTrusted = true) {
  const file = path.join(folder, shop);
  const { stacks, neighbours } = await openProject({ files: [file], workspace: [folder] }, projectDisk);
  const sources = [...stacks, ...neighbours].map(({ name = '', ...rest }) => ({ ...rest, stack: name, env: {} }));
  const read = async (name: string) => (name === file ? new TextEncoder().encode(text) : projectDisk.read(name));
  const trusted = isTrusted && { unsaved: new Map([[file, text]]), git: { workspaceFolder: folder } };
  const inputs = { sources, projectDisk, read, host: nodeTimers, ...trusted };

  const alone = sources.map((source, index) => ({ ...source, isNeighbour: index > 0 }));
  const [opened, request] = requestFor({ ...inputs, sources: alone });
  const { stacks: checked } = await analyse(opened, { ...request, trial: undefined });
  const atOnce = listFileJudgements(checked).filter(({ problem }) => problem.file === file);
  // A file that Docker can't read has no trial.
  const preview = await tryPreview({ ...inputs, own: 'shop' }).catch(() => undefined);
  const { problems = [] } = preview ?? {};

  const open = listUnderlined(
    atOnce,
    problems.filter(({ place }) => place.file === file),
  );
  const closed = listUnderlined(
    undefined,
    problems.filter(({ place }) => place.file !== file),
  );
  const drawn = [
    ...open.ofRules.map((one) => ({ ...one, place: one.problem.places[0] })),
    ...[...open.ofTrial, ...closed.ofTrial].filter(({ kind, fixes }) => kind !== 'doubt' || fixes.length > 0),
  ].filter((one) => one.level !== 'note' && !('isAtCause' in one));

  const at = ({ code, place }: (typeof drawn)[number]) => `${code} ${near(`${place.file}:${place.line}`)}`;
  return { underlines: distinct(drawn.map(at)), drawn, atOnce, preview, inputs };
}

const distinct = (all: readonly string[]) => [...new Set(all)].sort();
const near = (place = '') => place.replaceAll('\\', '/').split('/').slice(-2).join('/');

interface Told {
  readonly code: string;
  readonly level: Level;
  readonly isBlocking: boolean;
  readonly place?: string;
  readonly otherCodes?: readonly string[];
  readonly reason?: string;
}

const listProblemsIn = (json: string): Told[] =>
  JSON.parse(json).stacks.flatMap((stack: { problems: Told[] }) => stack.problems);

/** Saves the edit, and returns the plan's problems. */
async function planOf(folder: string, text: string) {
  fs.writeFileSync(path.join(folder, shop), text);
  const { out } = await run(plan, '--format=json', '--base', 'HEAD', folder);
  return listLines(listProblemsIn(out));
}

/** Leaves out the notes, and the doubts that have no underline. A problem in the files keeps its own without a proof. */
function listLines(problems: readonly Told[]): string[] {
  const isUnproven = ({ reason = '' }: Told) => reason.startsWith('Nothing proves it');
  const weighty = problems.filter((one) => one.level !== 'note' && (one.level !== 'doubt' || isUnproven(one)));

  return distinct(weighty.map(({ code, place }) => `${code} ${near(place)}`));
}

const tell = (all: readonly Told[]) =>
  distinct(all.map(({ code, level, isBlocking }) => `${code} ${level} ${isBlocking}`));

const tellBroken = (all: readonly Told[]) => tell(all.filter(breaks));
const withStatus = (one: Decision & { code: string }): Told => ({
  code: one.code,
  level: one.level,
  isBlocking: stops(one),
});
const statusOf = (all: readonly Told[]) => Number(all.some(({ isBlocking }) => isBlocking));

/** Returns what each format of `check` says, and its status. */
async function askCheck(folder: string) {
  const [text, json, sarif] = [
    await run(check, '--notes', folder),
    await run(check, '--format=json', folder),
    await run(check, '--format=sarif', folder),
  ];
  const lines = [...text.out.matchAll(/: (error|warning|note): .*?(?: \((\w+)\))? \[([\w-]+)\]$/gm)];
  const results: { ruleId: string; level: string; properties: Told }[] = JSON.parse(sarif.out).runs[0].results;

  return {
    statuses: [text.status, json.status, sarif.status],
    text: lines.map(([, word, level = word, code]) => ({ code, level, isBlocking: word === 'error' }) as Told),
    json: JSON.parse(json.out).diagnostics as Told[],
    sarif: results.map(({ ruleId, level, properties }) => ({
      ...properties,
      code: ruleId,
      isBlocking: level === 'error',
    })),
  };
}

/** Returns what each format of `plan` says, and its status. */
async function askPlan(folder: string) {
  const ask = (format: string) => run(plan, `--format=${format}`, '--verbose', '--base', 'HEAD', folder);
  const [text, markdown, json] = [await ask('text'), await ask('markdown'), await ask('json')];

  return {
    statuses: [text.status, markdown.status, json.status],
    text: readMarks(text.out, /^(✗|!) (?:.+\n(?= ))*?.*\[(\w+): ([\w-]+)/gm),
    markdown: readMarks(markdown.out, /^- (✗|!) .*`\[(\w+): ([\w-]+)/gm),
    json: listProblemsIn(json.out),
    verdict: JSON.parse(json.out).verdict,
  };
}

const readMarks = (text: string, mark: RegExp) =>
  [...text.matchAll(mark)].map(([, sign, level, code]) => ({ code, level, isBlocking: sign === '✗' }) as Told);

async function askPage(inputs: Awaited<ReturnType<typeof edit>>['inputs']) {
  const { plan: judged } = await planAgainstCommit({ ...inputs, base: 'HEAD' });
  const html = planPage(judged, { file: shop, cluster: 'HEAD', nonce: '', link: () => '' });
  const problems = html.split('<div class="problem ').slice(1);

  return problems.flatMap((part) => {
    const [, level, code] = /class="mark \w+">(\w+): ([\w-]+)/.exec(part) ?? [];
    return code ? ({ code, level, isBlocking: part.startsWith('bad') } as Told) : [];
  });
}

describe("each cause's bad example", async () => {
  for (const [cause, examples] of await loadExamples()) {
    // The others need a certain swarm or engine, or are an override.
    const example = examples.find(({ cluster, engine, base }) => !cluster && !engine && !base);
    if (!example) continue;

    it(cause.code, async () => {
      const { bad, dotEnv, files = {} } = example;
      const beside = Object.entries(files).flatMap(([name, data]) =>
        data === null ? [] : [[`shop/${path.basename(name)}`, atob(data)]],
      );
      const folder = repositoryWith({
        'deploy.sh': `docker stack deploy -c ${shop} shop\n`,
        [shop]: 'services:\n  earlier: {image: nginx}\n',
        ...(dotEnv !== undefined && { 'shop/.env': dotEnv }),
        ...Object.fromEntries(beside),
      });

      fs.writeFileSync(path.join(folder, shop), bad);
      const { underlines, drawn, atOnce, inputs } = await edit(folder, bad);
      const page = await askPage(inputs);
      const planned = await askPlan(folder);
      expect(underlines).toEqual(listLines(planned.json));

      const checked = await askCheck(folder);
      const ofFiles = tell(checked.json);
      expect([checked.text, checked.sarif, atOnce.map(withStatus)].map(tell)).toEqual([ofFiles, ofFiles, ofFiles]);
      expect(new Set(checked.statuses)).toEqual(new Set([statusOf(checked.json)]));

      const ofTrial = tellBroken(planned.json);
      const underlined = drawn.map(withStatus);
      for (const surface of [planned.text, planned.markdown, page, underlined])
        expect(tellBroken(surface)).toEqual(ofTrial);
      expect(new Set(planned.statuses)).toEqual(new Set([statusOf(planned.json)]));
      expect(planned.verdict === 'works').toBe(ofTrial.length === 0);

      // A trial may prove an effect that is worse than the files show, or give the judge a reason for a milder level.
      const inFiles = checked.json.filter(({ code }) => code === cause.code);
      const isProven = (one: Told) =>
        one.otherCodes?.length && inFiles.every(({ level }) => isMilder(level, one.level));
      const inPlan = planned.json.filter((one) => one.code === cause.code && !isProven(one) && !one.reason);
      if (inFiles.length > 0) expect(tell(inFiles)).toEqual(expect.arrayContaining(tell(inPlan)));
    });
  }
});

const project = {
  'deploy.sh': `docker stack deploy -c edge/stack.yml edge\ndocker stack deploy -c ${shop} shop\n`,
  'edge/stack.yml': `services:
  gate:
    image: nginx:1.27
    ports: ["80:80"]
    environment:
      SHOP_URL: http://shop_web:80
    networks: [edge]
networks: {edge: {name: edge}}
`,
  [shop]: `services:
  web:
    image: nginx:1.27
    networks: [edge]
    ports:
      - 8080:80
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: secret}
    volumes:
      - rows:/var/lib/postgresql/data
    deploy: {placement: {constraints: [node.role==manager]}}
networks: {edge: {external: true}}
volumes: {rows: {}}
`,
};
const edited = (from: string, to: string) => project[shop].replaceAll(from, to);

it.each([
  ['a harmless edit', '8080', '8081', []],
  ['a renamed volume', 'rows', 'records', [`data-left-behind ${shop}:11`]],
  ['a port of another stack', '8080:80', '80:80', [`refused ${shop}:6`]],
  [
    'a server that leaves the network of another stack’s client',
    '[edge]',
    '[default]',
    ['broken-connection edge/stack.yml:6'],
  ],
  ['a misspelt image', 'nginx', 'ngnix', [`update-paused ${shop}:3`]],
  ['a wrong mount', 'postgresql/', 'postgres/', [`data-left-behind ${shop}:11`, `no-volume ${shop}:11`]],
  ['a command that fails', '    ports:', '    command: ["false"]\n    ports:', [`update-paused ${shop}:5`]],
])('%s has the same lines in the editor and in the plan, and is on the map', async (_, from, to, lines) => {
  const folder = repositoryWith(project);
  const { underlines, preview } = await edit(folder, edited(from, to));
  expect(underlines).toEqual(lines);
  expect(await planOf(folder, edited(from, to))).toEqual(lines);

  const { problems = [], connections = [] } = preview ? previewMap(preview) : {};
  expect(problems.length + connections.filter(({ result }) => result === 'fails').length > 0).toBe(lines.length > 0);
});

const applyFix = (text: string, fix: Fix | undefined) => applyEdits(text, (fix && findFileStep(fix)?.edits) ?? []);

async function expectNoProblem(folder: string, text: string) {
  expect((await edit(folder, text)).underlines).toEqual([]);
  fs.writeFileSync(path.join(folder, shop), text);
  expect((await run(plan, '--base', 'HEAD', '--fail-on', 'doubt', folder)).status).toBe(0);
}

it('a quick fix accepts a renamed volume, for the editor and for the plan', async () => {
  const folder = repositoryWith(project);
  const renamed = edited('rows', 'records');
  const { preview } = await edit(folder, renamed);
  const accepted = applyFix(renamed, preview?.problems.flatMap(({ accepting }) => accepting)[0]);

  const { plan: judged } = await planAgainstCommit({ ...(await edit(folder, accepted)).inputs, base: 'HEAD' });
  const page = planPage(judged, { file: shop, cluster: 'HEAD', nonce: '', link: () => '' }).split('<details>')[0];
  const commentLine = accepted.split('\n').findIndex((line) => line.includes('swarmscope-accept')) + 1;
  expect(page).toMatch(/class="verdict warn">[^<]*you have accepted the harm/);
  expect(page).toContain('class="mark accepted">accepted: data-left-behind');
  expect(page).toMatch(new RegExp(`The comment at <code>stack.yml:${commentLine}<`));
  expect(page).not.toContain('Fix:');
  await expectNoProblem(folder, accepted);
});

it.each([
  ['a renamed volume', 'rows', 'records'],
  ['a misspelt image', 'nginx', 'ngnix'],
  ['a wrong mount', 'postgresql/', 'postgres/'],
  ['a command that fails', '    ports:', '    command: ["false"]\n    ports:'],
  ['a constraint that moves the data', '==manager', '==worker'],
  ['a server that leaves the network of another stack’s client', '[edge]', '[default]'],
])('the first fix on the edited line takes back %s, and keeps another edit', async (_, from, to) => {
  const folder = repositoryWith(project);
  const withOtherEdit = (text: string) => text.replace('8080:80', '8081:80');
  const text = withOtherEdit(edited(from, to));
  const line = text.split('\n').findIndex((one) => one.includes(to.split('\n', 1).join())) + 1;

  const { problems = [] } = (await edit(folder, text)).preview ?? {};
  const onLine = problems.filter((one) => near(one.place.file) === shop && one.place.line === line && one.isWeighty);
  const [first] = onLine.flatMap(({ fixes, restoring }) => [...fixes, ...restoring]);
  expect(applyFix(text, first)).toBe(withOtherEdit(project[shop]));
});

it('a port of another stack is said without an ID, and gets a free one', async () => {
  const folder = repositoryWith(project);
  const text = edited('8080:80', '80:80');
  const [problem] = (await edit(folder, text)).preview?.problems.filter(({ kind }) => kind === 'refusal') ?? [];

  expect(problem && english(problem.message)).toBe('edge_gate already publishes port 80. Choose another port.');
  await expectNoProblem(folder, applyFix(text, problem?.fixes[0]));
});

it('a file that Docker refuses gets the value of the last commit, but only on the edited line', async () => {
  const folder = repositoryWith(project);
  const restore = async (text: string) => {
    const refusal = (await edit(folder, text)).atOnce.find(({ level }) => level === 'failure');
    return refusal && restoreFromHead(refusal.problem, text, folder);
  };
  const text = edited('8080:80', '8080:eighty');
  for (const wrong of [text, edited('{rows: {}}', '{records: {}}')])
    expect(applyFix(wrong, (await restore(wrong))?.[0])).toBe(project[shop]);

  fs.writeFileSync(path.join(folder, shop), text);
  commit(folder);
  expect(await restore(text.replace('1.27', '1.28'))).toEqual([]);
});

it('without trust or Git, the underlines are those of a plain plan', async () => {
  const renamed = edited('rows', 'records').replace('8080:80', '80:80');
  const lines = [`refused ${shop}:6`];
  expect((await edit(repositoryWith(project), renamed, false)).underlines).toEqual(lines);
  expect((await edit(fs.realpathSync(folderWith(project)), renamed)).underlines).toEqual(lines);
});

it('a broken connection keeps its underline once it is committed', async () => {
  const broken = edited('[edge]', '[default]');
  const { underlines } = await edit(repositoryWith({ ...project, [shop]: broken }), broken.replace('8080', '8081'));
  expect(underlines).toEqual(['broken-connection edge/stack.yml:6']);
});

it('a warning on the same line doesn’t hide that a renamed volume loses its data', async () => {
  const unpinned = project[shop]
    .replace(/.*placement.*\n/, '')
    .replace('ports:', 'deploy: {mode: global, placement: {constraints: [node.role==worker]}}\n    ports:');
  const { underlines } = await edit(
    repositoryWith({ ...project, [shop]: unpinned }),
    unpinned.replaceAll('rows', 'records'),
  );
  expect(underlines).toEqual([`data-left-behind ${shop}:12`, `local-data ${shop}:12`]);
});
