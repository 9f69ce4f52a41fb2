// The table of routes beside the official descriptions of the Engine API, and for versions newer than these beside Docker's own client.
import fs from 'node:fs';
import path from 'node:path';
import zlib from 'node:zlib';
import { beforeAll, describe, expect, it } from 'vitest';
import { profileNames, profiles } from '../../src/api';
import { Router } from '../../src/simulation/engine/router/router';
import { allRoutes } from '../../src/simulation/engine/routes';

/** `scripts/test/api-descriptions.mjs` puts them there. */
const cache = path.resolve('node_modules/.cache/docker-doc/usr/share');
const folder = path.join(cache, 'doc/docker-doc/api');
const client = path.join(cache, 'gocode/src/github.com/moby/moby/client');

/** Routes of the engine that no description has. */
const hidden = [
  'POST /build/cancel',
  'POST /grpc',
  // Experimental engines alone have these.
  'GET /containers/{}/checkpoints',
  'POST /containers/{}/checkpoints',
  'DELETE /containers/{}/checkpoints/{}',
  // Other spellings.
  'GET /networks/',
  'DELETE /containers/{}/{}',
];

/** Parameters have other names in every version: `{}` stands for each. */
const plain = (route: string) => route.replace(/\{[^}]*\}|\([^)]*\)/g, '{}');
const minorOf = (version: string) => Number(version.split('.')[1]);

/** The operations of a version: those of 1.24 are headings of a text, later ones lines of a schema that isn't always valid YAML. */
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

/** The operations that Docker's client calls, each with the version that its function asks for before anything else. */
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

/** Every operation with the first and the last version that has it. */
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

describe.skipIf(!isThere)('API-2: routes by version of the API (needs the API descriptions from Debian)', () => {
  let described: ReturnType<typeof describedRoutes>;
  beforeAll(() => {
    described = describedRoutes();
  });
  const routes = allRoutes();
  const router = new Router(routes);
  const routeFor = (method: string, route: string) => router.match(method, route.replaceAll('{}', 'x'))?.route;

  for (const name of profileNames) {
    it(`Docker ${name} has every route of its newest version, and none from later`, () => {
      const newest = minorOf(profiles[name].apiVersion);
      const wrong = described.filter(({ method, route, first, last }) => {
        const ours = routeFor(method, route);
        const isThere = ours !== undefined && (ours.since ?? 0) <= newest;
        return last >= newest || first > newest ? isThere !== first <= newest : false;
      });
      expect(wrong).toEqual([]);
    });
  }

  it('a route that says since when it is there says what the description says', () => {
    const told = routes.filter(({ since }) => since !== undefined);
    const firsts = told.map(
      ({ method, path: own }) => described.find((one) => one.method === method && one.route === plain(own))?.first,
    );
    expect(told.map(({ since }) => since)).toEqual(firsts);
  });

  it('only the engine’s hidden routes are in no description', () => {
    const known = new Set(described.map(({ method, route }) => `${method} ${route}`));
    const others = routes
      .map(({ method, path: own }) => `${method} ${plain(own)}`)
      .filter((one) => !known.has(one) && !one.includes(' /lab'));
    expect(others).toEqual(hidden);
  });
});
