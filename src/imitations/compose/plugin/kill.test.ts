import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();

it.each([
  ['--remove-orphans', ''],
  ['', 'app-b-1\n'],
])('compose kill %s leaves %j running', async (option, left) => {
  const { out } = await run(`echo 'services: {a: {image: nginx}, b: {image: nginx}}' > compose.yaml
    docker compose -p app up -d
    echo 'services: {a: {image: nginx}}' > compose.yaml
    docker compose -p app -f compose.yaml kill ${option}; docker ps --format '{{.Names}}'`);
  expect(out).toBe(left);
});
