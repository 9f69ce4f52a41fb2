import fs from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, it, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { plan } from './plan';
import { sh } from './sh';
import { catchOutput } from './testing/testbed';

const stack = `
services:
  web:
    image: acme/web
    networks: [edge, wires]
    secrets: [key]
    configs: [settings]
    volumes: ["data:/data"]
    logging: {driver: loki}
    deploy: {placement: {constraints: [node.hostname == db-1, engine.labels.disk == ssd, "node.labels.zone == a b"]}}
  train:
    image: acme/train
    deploy: {replicas: 4, placement: {max_replicas_per_node: 1}, resources: {reservations: {memory: 1G}}}
networks: {edge: {external: true}, wires: {driver: weave}}
secrets: {key: {external: true}}
configs: {settings: {external: true}}
volumes: {data: {external: true}}
`;
let folder: string;

beforeAll(() => {
  folder = folderWith({});
  fs.writeFileSync(path.join(folder, 'shop.yml'), stack);
});

it('running the commands that a plan lists as assumptions makes the stack run in the shell', async () => {
  let report = '';
  catchOutput(
    (text) => {
      report += text;
    },
    () => {},
  );
  expect(await plan([path.join(folder, 'shop.yml'), '--format', 'json'])).toBe(0);
  vi.restoreAllMocks();
  const { assumed } = JSON.parse(report) as { readonly assumed: readonly string[] };
  let said = '';
  const write = (bytes: Uint8Array) => {
    said += Buffer.from(bytes).toString();
  };
  const install = ['loki', 'weave']
    .map((name) => `ssh db-1 docker plugin install --grant-all-permissions ${name}`)
    .join('\n');
  const script = `set -e; echo x > FILE\n${assumed.join('\n')}\n${install}; ssh db-1 docker volume create data
docker stack deploy --detach=true -c shop.yml shop; sleep 60; docker service ls --format '{{.Name}} {{.Replicas}}'`;
  const status = await sh(['-c', script], { cwd: folder, stdout: write, stderr: write });
  expect([status, said]).toEqual([0, expect.stringMatching(/shop_train 4\/4.*\nshop_web 1\/1\n$/)]);
});
