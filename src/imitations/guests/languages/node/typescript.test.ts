// Tests servers written in TypeScript.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

const files = {
  'package.json': '{ "scripts": { "build": "tsc -p tsconfig.build.json" }, "dependencies": { "express": "4" } }',
  'tsconfig.json':
    '{ // "outDir": "no"\n "compilerOptions": { /* a */ "outDir": "./dist", }, "include": ["src/**/*"] }',
  'tsconfig.build.json': '{ "extends": "./tsconfig", "exclude": ["**/*.spec.ts"] }',
  'src/app.spec.ts': 'this is wrong',
  'src/word.json': '{ "word": "ok" }',
  'src/parts/index.ts': 'export enum Kind { A, B }\nexport class Box<T> { constructor(readonly value: T) {} }',
  'src/app.ts': `import express, { Request, Response } from 'express';
import { Box, Kind } from './parts';
import words from './word.json';
express().get('/', (_: Request, res: Response) => res.send(words.word + new Box<Kind>(Kind.B).value)).listen(80);`,
  'old.ts': `import * as express from 'express';\nexpress().get('/', (_: unknown, res: any) => res.send('old')).listen(80);`,
  'decorated.ts': '@Controller()\nexport class A {}',
  'inline.ts': 'class A { constructor(@Inject() b: string) {} }',
  Dockerfile: `FROM node:22 AS build
WORKDIR /app
COPY . .
RUN npm install && npm run build && npx tsc inline.ts --outDir dist && npx tsc decorated.ts --outDir dist
FROM node:22
WORKDIR /app
COPY . .
RUN npm install
COPY --from=build /app/dist dist`,
};

it('a TypeScript server runs after tsc, ts-node or tsx, but serves a placeholder page if it has decorators', async () => {
  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
    fs.writeFileSync(path.join(cwd, name), text);
  }
  const { out } = await run(`docker build -qt app . > /dev/null
    ask() {
      docker run -d --name app -p 80:80 --expose 80 app "$@" > /dev/null; sleep 5
      echo $(curl -s localhost | grep -o 'ok1\\|^old\\|simulation' | head -1); docker rm -f app > /dev/null
    }
    ask node dist/app.js
    ask npx ts-node -P tsconfig.json old.ts
    ask npx tsx watch src/app.ts
    ask npx ts-node-dev --respawn --transpile-only src/app
    ask node -r ts-node/register src/app.ts
    ask node dist/decorated.js; ask node dist/inline.js; ask npx tsx decorated.ts`);
  expect(out).toBe(`ok1\nold\nok1\nok1\nok1\n${'simulation\n'.repeat(3)}`);
});
