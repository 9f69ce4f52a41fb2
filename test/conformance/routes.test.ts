// Compares our route table with the official Engine API descriptions, and with Docker's Go client for newer API
// versions.
import fs from 'node:fs';
import path from 'node:path';
import zlib from 'node:zlib';
import { beforeAll, describe, expect, it } from 'vitest';
import { profileNames, profiles } from '../../src/api';
import { Router } from '../../src/simulation/engine/router/router';
import { allRoutes } from '../../src/simulation/engine/routes';

/** `scripts/test/api-descriptions.mjs` puts the API descriptions and the client's source into this cache. */
const cache = path.resolve('node_modules/.cache/docker-doc/usr/share');
const folder = path.join(cache, 'doc/docker-doc/api');
const client = path.join(cache, 'gocode/src/github.com/moby/moby/client');

/** Engine routes that are missing from every API description. */
const hidden = [
  'POST /build/cancel',
  'POST /grpc',
  // Only experimental engines have the checkpoint routes.
  'GET /containers/{}/checkpoints',
  'POST /containers/{}/checkpoints',
  'DELETE /containers/{}/checkpoints/{}',
  // Alternative spellings of documented routes.
  'GET /networks/',
  'DELETE /containers/{}/{}',
];

/** Replaces each path parameter with `{}`, because parameter names differ between API versions. */
const plain = (route: string) => route.replace(/\{[^}]*\}|\([^)]*\)/g, '{}');
const minorOf = (version: string) => Number(version.split('.')[1]);

/**
 * Yields the operations of one API description. Version 1.24 lists them as headings in a text. Later versions are
 * schemas, read line by line because they aren't always valid YAML.
 */
function* operationsOf(file: string): Generator<string> {
  const text = zlib.gunzipSync(fs.readFileSync(path.join(folder, file))).toString();
  if (file.startsWith('v1.24.')) {
    for (const [, method, route] of text.matchAll(/^`([A-Z]+) (\/(?!v1)(?:\([^)]*\)|[^`?\s])*)/gm))
      yield `${method} ${plain(route!)}`;
    return;
  }
  let route = '';
  for (const line of text.slice(text.indexOf('\npaths:')).split('\n')) {
    route = /^ {2}"?(\/[^":]*)"?:/.exec(line)?.[1] ?? route;
    const method = /^ {4}(get|head|post|put|delete):/.exec(line)?.[1];
    if (method) yield `${method.toUpperCase()} ${plain(route)}`;
  }
}

/**
 * Yields the operations that Docker's Go client calls, each with the minimum API version that its function checks
 * first, if any.
 */
function* operationsOfClient(): Generator<[string, number | undefined]> {
  for (const file of fs.readdirSync(client).filter((name) => /(?<!_test)\.go$/.test(name))) {
    for (const body of fs.readFileSync(path.join(client, file), 'utf8').split(/^func /m)) {
      const asked = /^\tif err := cli\.requiresVersion\(ctx, "([\d.]+)"/m.exec(body)?.[1];
      const calls = body.matchAll(/cli\.(get|head|post|put|delete)(?:Raw|Hijacked)?\(ctx, "(\/[^,]+),/g);
      for (const [, method, route] of calls)
        yield [
          `${method!.toUpperCase()} ${route!.replace(/"\+[^"]+("|$)/g, '{}').replace('"', '')}`,
          asked ? minorOf(asked) : undefined,
        ];
    }
  }
}

/** Returns every documented operation, with the first and last API version that has it. */
function describedRoutes() {
  const files = fs.readdirSync(folder).filter((file) => /^v1\./.test(file));
  const minors = new Map(files.map((file) => [Number(/^v1\.(\d+)/.exec(file)![1]), file]));
  const newest = Math.max(...minors.keys());
  expect([...minors.keys()].sort()).toEqual(Array.from({ length: newest - 23 }, (_, index) => index + 24));
  const versions = new Map<string, number[]>();
  for (const [minor, file] of [...minors].sort(([one], [other]) => one - other))
    for (const operation of operationsOf(file)) versions.set(operation, [...(versions.get(operation) ?? []), minor]);
  const later = [...operationsOfClient()].filter(
    ([operation]) => !versions.has(operation) && !hidden.includes(operation),
  );
  for (const [operation, since = 24] of later) versions.set(operation, [since, newest]);
  return [...versions].map(([operation, has]) => {
    const [method = '', route = ''] = operation.split(' ');
    return { method, route, first: has[0]!, last: has.at(-1) === newest ? Number.POSITIVE_INFINITY : has.at(-1)! };
  });
}

const isThere = fs.existsSync(folder) && fs.existsSync(client);
if (!isThere) console.log('the descriptions of the Engine API are missing: routes are not compared');

describe.skipIf(!isThere)('API-2: routes by API version (needs the API descriptions from Debian)', () => {
  let described: ReturnType<typeof describedRoutes>;
  beforeAll(() => {
    described = describedRoutes();
  });
  const routes = allRoutes();
  const router = new Router(routes);
  const routeFor = (method: string, route: string) => router.match(method, route.replaceAll('{}', 'x'))?.route;

  for (const name of profileNames) {
    it(`the simulated Docker ${name} has every route of its newest API version, and no later route`, () => {
      const newest = minorOf(profiles[name].apiVersion);
      const wrong = described.filter(({ method, route, first, last }) => {
        const ours = routeFor(method, route);
        const isThere = ours !== undefined && (ours.since ?? 0) <= newest;
        return last >= newest || first > newest ? isThere !== first <= newest : false;
      });
      expect(wrong).toEqual([]);
    });
  }

  it("each route's minimum API version matches the official API descriptions", () => {
    const told = routes.filter(({ since }) => since !== undefined);
    const firsts = told.map(
      ({ method, path: own }) => described.find((one) => one.method === method && one.route === plain(own))?.first,
    );
    expect(told.map(({ since }) => since)).toEqual(firsts);
  });

  it("all our Engine API routes are in the official descriptions, except Docker's undocumented ones", () => {
    const known = new Set(described.map(({ method, route }) => `${method} ${route}`));
    const others = routes
      .map(({ method, path: own }) => `${method} ${plain(own)}`)
      .filter((one) => !known.has(one) && !one.includes(' /lab'));
    expect(others).toEqual(hidden);
  });
});
