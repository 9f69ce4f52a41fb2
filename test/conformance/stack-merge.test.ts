import { execFile, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { loadStack, printConfig } from '../../src/stack';
import { folderWith } from '../testing/folder';
import { envFile, environment, settled, withoutFolders } from './stacks';

/** Service keys, each with values in forms that merge differently across several files. */
const entries: Readonly<Record<string, readonly string[]>> = {
  image: ['x', 'y:1', `z@sha256:${'a'.repeat(64)}`],
  command: ['a b', '[c, d]', '""', '"e \'f g\'"', '[]'],
  entrypoint: ['/x', '[y, "z w"]'],
  environment: ['{A: 1, B: two}', '[A=3, C]', '{A: , D: ""}', '{B: "", E: 1.50}', '[HOME, FULL=, EMPTY=x]'],
  labels: ['{a: b}', '[a=c, d]', '{a: "", e: 5}', '{a: null}'],
  ports: ['["80:80"]', '["81:81/udp", "80:8080"]', '[{target: 5, published: 6}, "90"]', '["91", "92"]', '[]'],
  volumes: ['["a:/x"]', '["b:/x:ro", "/y"]', '[{type: tmpfs, target: /x}]', '["./q:/z"]'],
  networks: [
    '[n]',
    '{n: {aliases: [q]}}',
    '{n: , m: {ipv4_address: 1.2.3.4}}',
    '{n: {ipv4_address: 4.3.2.1}}',
    '[default]',
  ],
  secrets: ['[s]', '[{source: s, mode: 0400}, t]', '[t, s]'],
  configs: ['[c]', '[{source: c, target: /a}]'],
  dns: ['1.1.1.1', '[8.8.8.8, 1.1.1.1]'],
  cap_add: ['[A]', '[B, A]'],
  init: ['true', 'false'],
  tty: ['true', 'false'],
  user: ['"1"', 'root', '""'],
  stop_grace_period: ['5s', '0s', '1m'],
  healthcheck: [
    '{test: a b}',
    '{test: [CMD, c], retries: 0}',
    '{disable: true}',
    '{interval: 0s, retries: 4}',
    '{start_period: 1m, timeout: 3s}',
  ],
  logging: ['{driver: a}', '{driver: a, options: {x: y}}', '{options: {z: 1, x: q}}', '{driver: b, options: {w: v}}'],
  ulimits: ['{nproc: 5}', '{nproc: {soft: 1, hard: 2}, nofile: 9}', '{nproc: 0}'],
  sysctls: ['{a: 1}', '[a=2, b]'],
  extra_hosts: ['["a:1.1.1.1"]', '{b: 2.2.2.2}'],
  tmpfs: ['/a', '[/b, /c]'],
  'x-z': ['{a: [1], b: {c: d}}', '{b: {c: e, f: 1}, a: [2]}', 'null'],
  build: ['.', '{context: a, args: {A: 1}}', '{dockerfile: q, args: [A=2, B]}'],
  deploy: [
    '{replicas: 3}',
    '{replicas: 0, labels: {a: b}}',
    '{mode: global}',
    '{update_config: {parallelism: 2, delay: 1s, max_failure_ratio: 0.25}}',
    '{update_config: {parallelism: 0, order: start-first}}',
    '{resources: {limits: {cpus: "1", memory: 1G}}}',
    '{resources: {limits: {memory: 2G}, reservations: {cpus: "0.1"}}}',
    '{placement: {constraints: [a==b], preferences: [{spread: x}]}}',
    '{placement: {constraints: [c==d], max_replicas_per_node: 2}}',
    '{restart_policy: {condition: any, max_attempts: 0, delay: 0s}}',
    '{restart_policy: {window: 1m, max_attempts: 3}}',
    '{endpoint_mode: dnsrr, labels: {a: ""}}',
    '{rollback_config: {}}',
    '{}',
  ],
  credential_spec: ['{file: a}', '{registry: b}'],
  env_file: ['x.env'],
  expose: ['[80]', '["90", 80]'],
};

const sections: Readonly<Record<string, readonly string[]>> = {
  networks: ['{n: {driver: overlay, labels: {a: b}}, m: }', '{n: {internal: true}}', '{n: {external: true}}'],
  volumes: ['{a: , b: {driver: x}}', '{a: {external: true}}', '{a: {driver_opts: {q: 1}}}'],
  secrets: ['{s: {file: ./s}, t: {external: true}}', '{s: {external: true, name: u}}'],
  configs: ['{c: {file: ../c, labels: [x=y]}}'],
};

/** Generates YAML lines for a random subset of the keys, each with one of its values. */
function lines(of: Readonly<Record<string, readonly string[]>>, indent: string): fc.Arbitrary<string> {
  const chosen = Object.entries(of).map(([key, values]) =>
    fc
      .option(fc.constantFrom(...values), { freq: 2 })
      .map((value) => (value === null ? '' : `${indent}${key}: ${value}\n`)),
  );
  return fc.tuple(...chosen).map((all) => all.join(''));
}

const service = lines(entries, '    ').map((text) => text || '    image: x\n');
const file = fc
  .tuple(
    fc.uniqueArray(fc.constantFrom('a', 'b', 'c'), { minLength: 1 }),
    fc.array(service, { minLength: 3, maxLength: 3 }),
    lines(sections, ''),
  )
  .map(
    ([names, services, rest]) =>
      `services:\n${names.map((name, index) => `  ${name}:\n${services[index]}`).join('')}${rest}`,
  );

const docker = (spawnSync('docker', ['--version'], { encoding: 'utf8' }).stdout ?? '').includes('28.2.2');

describe.skipIf(!docker)('docker stack config with several files (needs docker 28.2.2)', () => {
  // Set `SEED=2` or another number to try other random files.
  it('our stack config merges random stack files the same as the real docker CLI', async () => {
    const above = folderWith({});
    const cwd = path.join(above, 'folder');
    fs.mkdirSync(cwd);
    fs.writeFileSync(path.join(cwd, 'x.env'), envFile);
    const same = async (texts: readonly string[]) => {
      const files = texts.map((text, index) => ({ name: `${index}.yml`, text }));
      for (const { name, text } of files) fs.writeFileSync(path.join(cwd, name), text);
      const args = ['stack', 'config', ...files.flatMap(({ name }) => ['-c', name])];
      const theirs = await new Promise<{ out: string; err: string }>((resolve) => {
        const env = { ...environment, PATH: process.env.PATH };
        execFile('docker', args, { cwd, env }, (_, out, err) => resolve({ out, err: settled(err, cwd) }));
      });
      const envFiles = new Map([[path.join(cwd, 'x.env'), envFile]]);
      const { config, refusal, warnings } = loadStack({ files, folder: cwd, env: environment, envFiles });
      const said = [...warnings.map((warning) => `WARNING: ${warning}`), refusal ?? ''].join('\n');
      const ours = { out: refusal === undefined ? printConfig(config) : '', err: settled(said, cwd) };
      expect(withoutFolders(ours.out, cwd)).toBe(withoutFolders(theirs.out, cwd));
      expect(ours.err).toBe(theirs.err);
    };
    await fc.assert(fc.property(fc.array(file, { minLength: 2, maxLength: 3 }), same), {
      numRuns: 30,
      seed: Number(process.env.SEED ?? 1),
    });
  });
});
