// A converted Compose file serves a request on real engines, after the steps that `convert` has printed.
import assert from 'node:assert/strict';
import { until } from '../ui/until.mjs';
import { convertProject } from './lib/convert.mjs';

// Virtual IPs need a kernel with IPVS, so the servers use dnsrr.
const compose = `name: album
x-app: &app
  image: busybox
  restart: unless-stopped
  mem_limit: 64m
  deploy: {endpoint_mode: dnsrr}
services:
  setup:
    image: busybox
    command: /setup.sh
    env_file: setup.env
    environment: [TITLE]
    deploy: {endpoint_mode: dnsrr}
    volumes: [pages:/www, ./setup.sh:/setup.sh:ro]
  store:
    <<: *app
    container_name: album-store
    command: httpd -f -p 80 -h /www
    shm_size: 8mb
    ports: ["127.0.0.1:9000:80"]
    volumes: [pages:/www:ro]
    depends_on: {setup: {condition: service_completed_successfully}}
  web:
    <<: *app
    command: [sh, -c, "until wget -T 2 -O /index.html http://album-store; do sleep 1; done; httpd -f -p 80 -h /"]
    ports: [{published: "8080", target: 80, mode: host}]
volumes:
  pages:
`;

export default async function test(swarm, step) {
  await step('the printed steps deploy the converted file', async () => {
    swarm.write('compose.yaml', compose);
    swarm.write('.env', 'TITLE=Sun & sea\r\n');
    swarm.write('setup.env', 'OWNER="Ann Lee"\n');
    swarm.write('setup.sh', '#!/bin/sh\necho "$TITLE by $OWNER" > /www/index.html\n', 0o755);

    await (await convertProject(swarm)).followSteps();
  });

  await step('a request gets the page that the job has written, through the container’s name', async () => {
    const fetchFrom = (node) =>
      node.tryDocker('run', '--rm', '--network', 'host', 'busybox', 'wget', '-qO-', 'http://127.0.0.1:8080');

    await until(async () => {
      const answers = await Promise.all(swarm.nodes.map(fetchFrom));
      return answers.some(({ out }) => out === 'Sun & sea by Ann Lee\n');
    }, 'the page');
  });

  await step('the private port stays closed, and the limit holds', async () => {
    const [{ Endpoint, Spec }] = JSON.parse(await swarm.docker('service', 'inspect', 'album_store'));
    assert.equal(Endpoint.Ports, undefined);
    assert.equal(Spec.TaskTemplate.Resources.Limits.MemoryBytes, 64 * 2 ** 20);
  });
}
