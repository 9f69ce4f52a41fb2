import fs from 'node:fs';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { sh } from '.';

it("the error for an engine that doesn't answer shows the address given with --host", async () => {
  const host = `unix://${path.join(os.tmpdir(), 'nobody-listens-here.sock')}`;
  let said = '';
  const stderr = (bytes: Uint8Array) => {
    said += Buffer.from(bytes).toString();
  };
  const place = { cwd: os.tmpdir(), stdout: () => {}, stderr };
  expect(await sh(['--host', host, '-c', 'docker ps'], place)).toBe(1);
  expect(said).toBe(`Cannot connect to the Docker daemon at ${host}. Is the docker daemon running?\n`);
});

it('service create in a script stops waiting for a task that can never run, and prints the cause', async () => {
  let said = '';
  const write = (bytes: Uint8Array) => {
    said += Buffer.from(bytes).toString();
  };
  const place = { cwd: os.tmpdir(), stdout: write, stderr: write };
  const never = 'docker service create -q --constraint node.labels.x==y nginx';
  const once = 'docker service create -q --restart-condition none alpine false';
  expect(await sh(['-c', `${never}; echo "status $?"; ${once}; docker service create -q alpine false`], place)).toBe(1);
  expect(said).toContain("a task didn't start within 2m0s of the swarm's time: no suitable node");
  expect(said).toContain('status 1');
  expect(said).toContain('a task ended, and no other one takes its place: task: non-zero exit (1)');
  expect(said).toContain('a task ended 12 times: task: non-zero exit (1)');
});

it('with a real engine, curl makes real requests, and dig, mc and docker-machine explain their refusal', async () => {
  // This server imitates a real engine without `/lab` routes, and also serves one web page.
  const server = http.createServer(({ url }, response) => {
    const isPage = url === '/hello';
    response.writeHead(isPage ? 200 : 404, { 'Content-Type': isPage ? 'text/plain' : 'application/json' });
    response.end(isPage ? 'hello, world!\n' : '{"message":"page not found"}\n');
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  let said = '';
  const write = (bytes: Uint8Array) => {
    said += Buffer.from(bytes).toString();
  };
  const place = { cwd: os.tmpdir(), stdout: write, stderr: write };
  try {
    const script = `curl -s http://${address}/hello
      curl -so /dev/null localhost:${address.split(':')[1]}; dig go-demo; mc ls local; docker-machine ls`;
    expect(await sh(['--host', `tcp://${address}`, '-c', script], place)).toBe(1);
  } finally {
    server.closeAllConnections();
    server.close();
  }
  expect(said).toBe(
    'hello, world!\n' +
      'dig: asks the resolvers of simulated swarms; this engine is a real one: use docker exec\n' +
      'mc: works on simulated machines only; this engine is a real one: use a terminal of your own\n' +
      'this engine is a real one: docker-machine knows the machines of a simulated swarm alone\n',
  );
});

it('the shell sees files that containers write to mounts and volumes, but the real folder is unchanged', async () => {
  const folder = folderWith({});
  let said = '';
  const write = (bytes: Uint8Array) => {
    said += Buffer.from(bytes).toString();
  };
  const script = `
    docker run --rm -v page:/usr/share/nginx/html nginx true 2>/dev/null
    docker run --rm -v page:/from -v $PWD:/to alpine tar czf /to/page.tgz -C /from . 2>/dev/null
    tar tzf page.tgz
    docker run --rm -v $PWD:/to alpine rm /to/page.tgz
    ls
    ls /var/lib/docker/volumes/page/_data`;
  expect(await sh(['-c', script], { cwd: folder, stdout: write, stderr: write })).toBe(0);
  expect(said).toBe('./\n./50x.html\n./index.html\n50x.html\nindex.html\n');
  expect(fs.readdirSync(folder)).toEqual([]);
});
