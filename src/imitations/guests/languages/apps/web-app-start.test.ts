import { expect, it } from 'vitest';
import { run, testNode } from '../../../../simulation/daemon/testing/node';
import { second } from '../../../../simulation/runtime';
import { httpRequest } from '../../../../simulation/unix';

const wait = `import os, time
def wait():
    for _ in range(5):
        if os.path.exists('/ready'):
            return
        time.sleep(2)
    raise RuntimeError('too late')
`;
const standIn = expect.stringContaining("doesn't know the pages");
const flask = `from flask import Flask\napp = Flask(__name__)\napp.get('/')(lambda: 'up')\n`;
const fastapi = (more: string) =>
  `import contextlib, uvicorn\nfrom fastapi import FastAPI\n${more}\napp.get('/')(lambda: 'up')\n`;

/**
 * Starts a server whose `/ready` file appears after 5 seconds. Returns its responses before and after that, and its
 * log. With `isProbe`, the first request is a health check.
 */
function started(command: string, files: Readonly<Record<string, string>>, isProbe = true) {
  const { daemon, sim } = testNode({ preload: ['python:3'] });
  for (const [name, text] of Object.entries(files)) daemon.disk.give(`/src/${name}`, text);
  const app = run(
    daemon,
    'python:3',
    command.split(' '),
    { WorkingDir: '/app', ExposedPorts: { '8000/tcp': {} } },
    { Binds: ['/src:/app'] },
  );
  const ask = (isProbe = false) => {
    const outcome = daemon.containers.http(app, '127.0.0.1', 8_000, httpRequest('/', { isProbe }));
    return outcome.kind === 'answer' ? outcome.body : outcome.kind;
  };
  sim.runFor(5 * second);
  const before = ask(isProbe);
  app.serverProcess()!.fs.write('/ready', '');
  sim.runFor(2 * second);
  const log = app.logs.read({ stdout: true, stderr: true }).map(({ text }) => text);
  return { answers: [before, app.status === 'running' && ask()], log };
}

it.each([
  [
    'a module of a package',
    'gunicorn web.app:app',
    { 'web/__init__.py': '', 'web/db.py': `${wait}wait()`, 'web/app.py': `from . import db\n${flask}` },
  ],
  ['a factory', 'gunicorn app:create()', { 'app.py': `${wait}${flask}def create():\n    wait()\n    return app` }],
  [
    'a startup handler',
    'uvicorn app:app',
    { 'app.py': wait + fastapi(`app = FastAPI()\n@app.on_event('startup')\ndef begin():\n    wait()`) },
  ],
  [
    'a lifespan',
    'python app.py',
    {
      'app.py': `${wait}${fastapi('@contextlib.asynccontextmanager\nasync def life(app):\n    wait()\n    yield\napp = FastAPI(lifespan=life)')}if __name__ == '__main__':\n    uvicorn.run('app:app')`,
    },
  ],
])('a Python server can wait in %s before it starts serving', (_, command, files) => {
  const { answers } = started(command.replace(/^(?=\w+corn)/, 'python -m '), files);
  expect(answers).toEqual([command.startsWith('gunicorn') ? standIn : 'refused', expect.stringMatching(/^"?up"?$/)]);
});

it('a Python module that fails after waiting logs a traceback; an unsimulated call gets a placeholder page', () => {
  const failed = started('python -m gunicorn app:app', { 'app.py': `${wait}wait()\nraise RuntimeError('no')` });
  expect(failed.log.slice(-3)).toEqual([
    '  File "/app/app.py", line 9, in <module>',
    "    raise RuntimeError('no')",
    'RuntimeError: no',
  ]);
  const lost = started('python -m gunicorn app:app', { 'app.py': `${wait}wait()\nos.of_tomorrow()` });
  expect(lost.answers).toEqual([standIn, standIn]);
});

it('an early request makes Gunicorn finish loading at once, unless the app is waiting for its database', () => {
  const early = (start: string) =>
    started('python -m gunicorn app:app', { 'app.py': `import os, redis, time\n${start}\n${flask}` }, false).answers;
  expect(early('time.sleep(20)')).toEqual(['up', 'up']);
  expect(early('time.sleep(20)\nraise RuntimeError()')).toEqual(['', false]);
  expect(early('time.sleep(20)\nos.of_tomorrow()')).toEqual([standIn, standIn]);
  const retry = `while not os.path.exists("/ready"):\n  try: redis.Redis().ping()\n  except Exception: time.sleep(2)`;
  expect(early(retry)).toEqual(['', 'up']);
});

it('a Python module that sleeps at its top level still works with exec, locals() and a coroutine named run', () => {
  const program = `import asyncio, time
from fastapi import FastAPI
from os.path import *
text = \x27\x27\x27
from x import *\x27\x27\x27
exec("more = basename(\x27a/b\x27)")
text = "{text} {more}".format(**locals())
time.sleep(1)
class Job:
    async def run(self, turns):
        for _ in range(turns):
            await asyncio.sleep(5)
        return text
app = FastAPI()
@app.on_event("startup")
async def begin():
    asyncio.create_task(Job().run(99))
    work = Job().run(99)
    asyncio.create_task(work)
@app.get("/")
async def page():
    return await Job().run(0)
`;
  expect(started('python -m uvicorn app:app', { 'app.py': program }).answers[1]).toBe(
    JSON.stringify('\nfrom x import * b'),
  );
});
