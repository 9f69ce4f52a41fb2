// The editor underlines what `plan --base HEAD` reports, on the same lines.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { requestFor } from '../src/extension/analysis/model/request';
import { previewMap } from '../src/extension/preview/model/preview-map';
import { tryPreview } from '../src/extension/preview/model/try-preview';
import { joinProblems, listFileProblems } from '../src/extension/stack-files/model/join';
import { findFileStep } from '../src/problems/fix';
import { plan } from '../src/program/plan';
import { projectDisk } from '../src/program/project';
import { folderWith, run } from '../src/program/testing/run';
import { loadExamples } from '../src/rules/check/testing/all-examples';
import { unreadableEnv } from '../src/rules/variables/unreadable-env';
import { nodeTimers } from '../src/simulation/engine/listeners/host-timers';
import { applyEdits } from '../src/stack/fixes/text-edits';
import { openProject } from '../src/stack/project/open';
import { analyse } from '../src/trials/analysis/analyse';

type Files = Readonly<Record<string, string>>;

const shop = 'shop/stack.yml';

function repositoryWith(files: Files): string {
  const folder = fs.realpathSync(folderWith(files));
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=Me', '-c', 'user.email=me@example.com', ...args], { cwd: folder });
  git('init', '--quiet');
  git('add', '.');
  git('commit', '--quiet', '--no-gpg-sign', '--message=Start');
  return folder;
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
  const fileProblems = listFileProblems(await analyse(opened, { ...request, trial: undefined }), file);
  // A file that Docker can't read has no trial.
  const preview = await tryPreview({ ...inputs, own: 'shop' }).catch(() => undefined);
  const { problems = [], accepted = [] } = preview ?? {};

  const open = joinProblems(fileProblems, { accepted, problems: problems.filter(({ place }) => place.file === file) });
  const closed = joinProblems(undefined, { accepted, problems: problems.filter(({ place }) => place.file !== file) });
  const at = (code: string, place: { file: string; line: number }) =>
    `${code} ${path.relative(folder, place.file).replaceAll('\\', '/')}:${place.line}`;
  const underlines = [
    ...open.ofRules.flatMap(({ code, severity, places }) => (severity === 'note' ? [] : at(code, places[0]))),
    ...[...open.ofTrial, ...closed.ofTrial].flatMap(({ code, severity, place }) =>
      severity === 'hint' ? [] : at(code, place),
    ),
  ];
  return { underlines: [...new Set(underlines)].sort(), preview };
}

interface PlanJson {
  readonly objections: readonly { readonly code: string; readonly level: string; readonly place?: string }[];
  readonly flaws: readonly {
    readonly code: string;
    readonly severity: string;
    readonly file: string;
    readonly line: number;
    readonly isRepeated?: boolean;
  }[];
}

/** Saves the edit, and returns the plan's problems. One in the files stands for its effect on the same line. */
async function planOf(folder: string, text: string) {
  fs.writeFileSync(path.join(folder, shop), text);
  const { out } = await run(plan, '--format=json', '--base', 'HEAD', folder);
  const stacks: PlanJson[] = JSON.parse(out).stacks;
  const near = (place = '') => place.replaceAll('\\', '/').split('/').slice(-2).join('/');

  const flaws = stacks.flatMap((stack) => stack.flaws).filter(({ severity }) => severity !== 'information');
  const fileProblems = flaws.map(({ code, file, line }) => `${code} ${near(`${file}:${line}`)}`);
  const objections = stacks.flatMap((stack) => stack.objections);
  const effects = objections.filter(({ level, code }) => level !== 'doubt' || code === 'image-name');
  const retold = effects.filter(({ code }) => code !== 'data-left-behind');
  const explained = flaws.flatMap(({ code, file, line, isRepeated }) => {
    const there = isRepeated ? retold.filter(({ place }) => near(place) === near(`${file}:${line}`)) : [];
    return there.find((effect) => effect.code === code) ?? there;
  });

  const others = effects
    .filter((effect) => !explained.includes(effect))
    .map(({ code, place }) => `${code} ${near(place)}`);
  return [...new Set([...fileProblems, ...others])].sort();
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

      const { underlines } = await edit(folder, bad);
      // Without a swarm, a plan assumes that the user exports `.env`. The editor reports that file as `check` does.
      const ofCheck = cause === unreadableEnv ? [`${cause.code} ${shop}:2`] : [];
      expect(underlines).toEqual([...(await planOf(folder, bad)), ...ofCheck].sort());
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
  ['a misspelt image', 'nginx', 'ngnix', [`image-name ${shop}:3`, `update-paused ${shop}:2`]],
])('%s has the same lines in the editor and in the plan, and is on the map', async (_, from, to, lines) => {
  const folder = repositoryWith(project);
  const { underlines, preview } = await edit(folder, edited(from, to));
  expect(underlines).toEqual(lines);
  expect(await planOf(folder, edited(from, to))).toEqual(lines);

  const { problems = [], connections = [] } = preview ? previewMap(preview) : {};
  expect(problems.length + connections.filter(({ result }) => result === 'fails').length > 0).toBe(lines.length > 0);
});

it.each([
  ['accepts a renamed volume', 'rows', 'records'],
  ['corrects a misspelt image', 'nginx', 'ngnix'],
])('a quick fix %s, for the editor and for the plan', async (_, from, to) => {
  const folder = repositoryWith(project);
  const { preview } = await edit(folder, edited(from, to));
  const [step] = preview?.problems.flatMap(({ fixes }) => fixes.flatMap((fix) => findFileStep(fix) ?? [])) ?? [];

  const fixed = applyEdits(edited(from, to), step?.edits ?? []);
  expect((await edit(folder, fixed)).underlines).toEqual([]);
  fs.writeFileSync(path.join(folder, shop), fixed);
  expect((await run(plan, '--base', 'HEAD', '--fail-on', 'doubt', folder)).status).toBe(0);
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
