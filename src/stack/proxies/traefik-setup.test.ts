import { describe, expect, it } from 'vitest';
import { problemsOf } from '../../rules/check/testing/problems';
import { english } from '../checks/file-problem';
import { StackView } from '../checks/stack-view';
import { loadStack } from '../compose/load';
import { memoryDisk } from '../project/testing/memory-disk';
import { pairsAt } from './pairs';
import { readRoutesTexts, traefikProjectOf, traefikSetupsFor } from './traefik-names';
import { noteOnLabel } from './traefik-notes';
import { isRead, namesInSection } from './traefik-setup';

type Files = Readonly<Record<string, string>>;

function open(service: object, files: Files = {}) {
  const text = JSON.stringify({
    services: { proxy: { image: 'traefik:v3.6', ...service } },
    configs: { own: { file: 'own.yml' }, outer: { external: true } },
  });
  const view = new StackView(loadStack({ files: [{ name: 'stack.yml', text }], folder: '/repo', env: {} }), 'edge');
  const contents = new Map(Object.entries(files).map(([name, content]) => [`/repo/${name}`, btoa(content)]));
  return { view, setups: traefikSetupsFor(view, [], contents) };
}

describe('a Traefik', () => {
  const files = { 'own.yml': 'api: {}', 'conf/traefik.yml': 'api: {}' };
  const environment = { TRAEFIK_API: 'true' };

  it.each<[string, object]>([
    ['flags', { command: ['--api'], environment }],
    ['variables', { environment }],
    ['file', { command: ['--api'], volumes: ['./conf:/etc/traefik'] }],
    ['file', { configs: [{ source: 'own', target: 'traefik.yml' }] }],
    ['file', { command: ['--configFile=/own'], configs: ['own'], volumes: ['./conf:/etc/traefik'] }],
    ['file', { command: ['--configFile=/my.yml'], volumes: ['./own.yml:/my.yml'] }],
    ['unread', { command: ['--api'], configs: [{ source: 'outer', target: '/traefik.yml' }] }],
    ['unread', { command: ['--configFile=/in-the-image.yml'] }],
    ['unread', {}],
  ])('has the source %s with %j', (source, service) => {
    expect(open(service, files).setups[0]?.source).toBe(source);
  });

  it.each<[object, boolean]>([
    [{ image: 'traefik:1.7' }, true],
    [{ image: 'traefik', command: ['--docker.swarmmode'] }, true],
    [{ image: 'traefik' }, false],
  ])('with %j is of version 1: %s', (service, expected) => {
    expect(open(service).setups[0]?.isFirstVersion).toBe(expected);
  });

  it.each([
    ['true', [], true],
    ['false', [], false],
    ['false', ['traefik.enable=true'], true],
  ])('with exposedByDefault=%s reads a service with %j: %s', (exposes, labels, expected) => {
    const { view, setups } = open({ command: [`--providers.swarm.exposedByDefault=${exposes}`], labels });
    expect(isRead(pairsAt(view, ['services', 'proxy', 'labels']), setups)).toBe(expected);
  });

  it('has each entry point once, however its settings spell it', () => {
    const keys = ['entryPoints', 'entryPoints.Web.address', 'entrypoints.web.http', 'log.level'];
    const settings = keys.map((key) => [key, ''] as const);
    expect(namesInSection(settings, 'entrypoints')).toEqual(['Web']);
  });
});

describe('the names that a project defines', () => {
  const yaml = 'tls: {stores: {}}\nhttp: {middlewares: {auth: {compress: {}}}}';
  const folder = { command: ['--providers.file.directory=/rules'], volumes: ['./rules:/rules'] };

  async function namesOf(service: object, files: Files = {}) {
    const { view, setups } = open(service);
    const { names } = traefikProjectOf([view], setups, await readRoutesTexts(setups, memoryDisk(files)));

    return names.map(({ provider, locate }) => {
      const { text, range } = locate();
      return `${text.slice(range.start, range.end)}@${provider}`;
    });
  }

  it.each([
    ['v3.6', 'zip@swarm'],
    ['v2.11', 'zip@docker'],
  ])('in a service’s labels under %s include %s', async (tag, name) => {
    const labels = ['traefik.enable=true', 'traefik.http.middlewares.zip.compress=true'];
    expect(await namesOf({ image: `traefik:${tag}`, deploy: { labels } })).toEqual([name]);
  });

  it('come from the file provider’s YAML and TOML', async () => {
    const files = { 'rules/a.yml': yaml, 'rules/in/b.toml': '[http.middlewares.zip.compress]', 'rules/c.txt': yaml };
    expect(await namesOf(folder, files)).toEqual(['auth@file', 'zip@file']);
  });

  it('point to the start of a TOML file that has them in no header', async () => {
    const { view, setups } = open(folder);
    const disk = memoryDisk({ 'rules/a.toml': '[http.middlewares]\nzip.compress = true' });
    const { names } = traefikProjectOf([view], setups, await readRoutesTexts(setups, disk));

    expect(names.map(({ name, locate }) => [name, locate().range])).toEqual([['zip', { start: 0, end: 0 }]]);
  });

  it('come from a file that is mounted into the directory, but from no other', async () => {
    const volumes = ['./a.yml:/rules/a.yml', './b.yml:/other/b.yml', './gone.yml:/rules/gone.yml', 'kept:/rules/more'];
    expect(await namesOf({ ...folder, volumes }, { 'a.yml': yaml, 'b.yml': yaml })).toEqual(['auth@file']);
    expect(await namesOf({ volumes }, { 'a.yml': yaml })).toEqual([]);
  });

  it('don’t come from a huge file, or from more than 500 files', async () => {
    const empty = Object.fromEntries(Array.from({ length: 500 }, (_, index) => [`rules/${index}.txt`, '']));

    expect(await namesOf(folder, { 'rules/a.yml': yaml.padEnd(1_000_001, '\n') })).toEqual([]);
    expect(await namesOf(folder, { ...empty, 'rules/a.yml': yaml })).toEqual([]);
  });
});

describe('a label’s fault', () => {
  function problems(code: string, labels: object) {
    const proxy = { image: 'traefik:v3.6', command: ['--providers.swarm'], deploy: { labels } };
    return problemsOf(code, { services: { proxy } });
  }

  it.each([
    ['routers.a.priority=high', 'expects a whole number as the value of "priority"'],
    ['services.a.loadbalancer=true', 'needs a setting below it, such as loadbalancer.'],
    ['routers=a', 'such as routers.NAME'],
    ['routers.a.entrypoint=web', 'Did you mean "entrypoints"?'],
    ['services.a.loadbalancer.healthcheck.novelty=1', 'Traefik has no setting "novelty" here.'],
  ])('in %s is explained with %j', (label, words) => {
    expect(problems('traefik-setting', [`traefik.http.${label}`])[0]?.message).toContain(words);
  });

  it('names the version that removed a setting', () => {
    const proxy = { image: 'traefik:v3.6', command: ['--providers.marathon'] };
    expect(problemsOf('traefik-setting', { services: { proxy } })[0]?.message).toContain('Version 3.0.0 removed it');
  });

  it.each([
    ['Hosts(`a`)', 'Hosts', 'Did you mean "Host"?'],
    ["Host('ab')", "'ab'", 'backticks, not in single quotes'],
    ['Host(`a`', expect.any(String), 'Check its brackets'],
    ['Host(`a`) + Host(`b`)', '+', 'Check its brackets'],
    ['Novelty(`a`)', 'Novelty', 'Traefik refuses this rule'],
    ['Path(`a`)', expect.any(String), 'Traefik refuses this rule'],
  ])('in the rule %s is marked and explained, in a list and in a mapping', (rule, marked, words) => {
    const key = 'traefik.http.routers.a.rule';
    const expected = [{ marked, message: expect.stringContaining(words) }];

    expect(problems('traefik-rule', [`${key}=${rule}`])).toMatchObject(expected);
    expect(problems('traefik-rule', { [key]: rule })).toMatchObject(expected);
  });
});

it('a label without a value is empty', () => {
  const { view } = open({ labels: { team: null } });
  expect(pairsAt(view, ['services', 'proxy', 'labels'])).toMatchObject([{ key: 'team', value: '' }]);
});

it('a word has its usual note only at its usual place', () => {
  const noteOn = (key: string) => english(noteOnLabel(key.split('.'))!);

  expect(noteOn('http.middlewares.*.headers')).toMatch(/^Sets headers/);
  expect(noteOn('http.middlewares.*.plugin.*.headers')).toMatch(/^Applies a plugin/);
});
