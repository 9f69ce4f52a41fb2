// Tests the report's basis, its one problem for each cause, and its counts.
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { plainPalette } from '../formats/palette';
import { SourceDocument } from '../stack/yaml/source';
import { excerptLines } from './check/excerpt';
import { listOfCommands } from './options/help';
import { Progress } from './plans/progress';
import { connections, plan } from './simulations';
import { run } from './testing/run';

const proxy = (version: string) => `services:
  traefik:
    image: traefik:${version}
    command: [--providers.swarm, --providers.swarm.exposedbydefault=false, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    networks: [edge]
    deploy: {placement: {constraints: [node.role==manager]}}
networks: {edge: {external: true}}
`;

const site = (name: string, port = 80) => `services:
  web:
    image: nginx:1.27
    networks: [edge]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.${name}.rule=Host("${name}.test")
        - traefik.http.services.${name}.loadbalancer.server.port=${port}
networks: {edge: {external: true}}
`;

function stubEnv(name: string, value: string): void {
  vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
}

it('an old proxy is one problem with one fix, at the line of the proxy', async () => {
  const folder = folderWith({ 'proxy/stack.yml': proxy('v3.1'), 'a/stack.yml': site('a'), 'b/stack.yml': site('b') });

  for (const command of [plan, connections]) {
    const { out } = await run(command, '--engine', '29', folder);
    expect(out.match(/^✗ .*/gm)).toEqual([expect.stringMatching(/proxy.stack\.yml:2 .*too old/)]);
    expect(out.match(/fix: .*/g)).toEqual([expect.stringContaining('Upgrade proxy_traefik')]);
    expect(out.match(/Route [ab] /g)).toHaveLength(2);
  }
});

it('routes with their own faults are problems of their own, each at its line', async () => {
  const files = { 'proxy/stack.yml': proxy('v3.6'), 'a/stack.yml': site('a', 81), 'b/stack.yml': site('b', 82) };
  const { out } = await run(plan, folderWith(files));

  expect(out.match(/^✗ .*/gm)).toEqual([
    expect.stringMatching(/a.stack\.yml:9 {2}Route a .*81/),
    expect.stringMatching(/b.stack\.yml:9 {2}Route b .*82/),
  ]);
});

it('a sound folder gets counts, and --verbose gets the lists', async () => {
  const sites = Array.from({ length: 12 }, (_, index) => [`s${index}/stack.yml`, site(`s${index}`)]);
  const workflow = { '.github/workflows/ci.yml': 'on: push\n', 'settings.yml': 'title: Notes\n' };
  const folder = folderWith({ 'proxy/stack.yml': proxy('v3.6'), ...Object.fromEntries(sites), ...workflow });

  const { out } = await run(plan, folder);
  expect(out.split('\n').length).toBeLessThanOrEqual(25);
  expect(out).toContain('All 13 services would start. 13 connections work.');
  expect(out).toContain('Assumed: the network edge.');
  expect(out).not.toMatch(/docker network create|settings\.yml/);

  const verbose = (await run(plan, '--verbose', folder)).out;
  expect(verbose).toMatch(/s11.stack\.yml.*docker network create/s);
  expect(verbose).not.toMatch(/ci\.yml|settings\.yml/);
});

it('a plan says that its swarm is invented, and how to use the one that docker would use', async () => {
  const file = path.join(folderWith({ 'shop.yml': 'services: {web: {image: nginx}}' }), 'shop.yml');
  const basis = async () => (await run(plan, file)).out.split('\n')[1];
  const meta = JSON.stringify({ Name: 'prod', Endpoints: { docker: { Host: 'unix:///none.sock' } } });

  stubEnv('DOCKER_CONFIG', folderWith({ 'contexts/meta/1/meta.json': meta }));
  stubEnv('DOCKER_HOST', '');
  stubEnv('DOCKER_CONTEXT', '');
  expect(await basis()).toMatch(
    /^ {2}On an invented swarm of 3 nodes with Docker \d+\. To use yours, add --context NAME/,
  );

  stubEnv('DOCKER_CONTEXT', 'prod');
  expect(await basis()).toContain('add --context prod.');

  stubEnv('DOCKER_HOST', 'unix:///none.sock');
  expect(await basis()).toContain('add --host "$DOCKER_HOST".');
});

it('FORCE_COLOR colours the text, but no other format', async () => {
  const file = path.join(folderWith({ 'shop.yml': 'services: {web: {image: nginx}}' }), 'shop.yml');
  stubEnv('FORCE_COLOR', '1');

  expect((await run(plan, file)).out).toContain('\x1b[32mthe deployment would work');
  expect((await run(plan, '--format', 'markdown', file)).out).not.toContain('\x1b');
});

it('a plan breaks its long lines in a pipe too', async () => {
  const web = { image: 'alpine', command: ['sh', '-c', `echo ${'no such luck '.repeat(15)}; exit 1`] };
  const file = path.join(folderWith({ 'shop.yml': JSON.stringify({ services: { web } }) }), 'shop.yml');

  const lengths = (await run(plan, file)).out.split('\n').map(({ length }) => length);
  expect(Math.max(...lengths)).toBeGreaterThan(180);
  expect(Math.max(...lengths)).toBeLessThanOrEqual(200);
});

it('the progress of several stacks takes one line of a terminal, and none of a log', async () => {
  stubEnv('TERM', 'xterm');
  const written = async (isTTY: boolean) => {
    let text = '';
    const progress = new Progress(2, { isTTY, write: (more) => (text += more) });
    await progress.during(async () => progress.onDeploy('a', 1, 2));
    return text.split('\r\x1b[K').slice(-2);
  };

  expect(await written(true)).toEqual(['Deploying a (1 of 2)…', '']);
  expect(await written(false)).toEqual(['']);
});

it("an error's line is underlined, and shows no credential", () => {
  const text = 'services:\r\n  web: {imag: 网站, environment: {DB_PASSWORD: Zq7xKv9w}, portz: 1}\r\n';
  const linesAt = (word: string) => {
    const start = text.indexOf(word);
    return excerptLines(new SourceDocument(text), { start, end: start + word.length }, plainPalette);
  };

  expect(linesAt('environment')[1]).toBe(`      | ${' '.repeat(20)}^^^^^^^^^^^`);
  expect(linesAt('portz')).toEqual([expect.stringMatching(/^ {4}2 \| {3}web: .*DB_PASSWORD: \(hidden\).*portz/)]);
});

it('the help starts with the five main commands', () => {
  expect(
    listOfCommands()
      .match(/(?<=^ {2})[a-z]+/gm)
      ?.slice(0, 5),
  ).toEqual(['check', 'plan', 'deploy', 'connections', 'doctor']);
});
