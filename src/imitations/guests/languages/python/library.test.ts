import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { run } = scriptFolder();

/**
 * Runs a program in a container, and returns the output lines of a script. In the script, `ask` prints a page and its
 * status.
 */
async function linesOf(program: string, script: string, before = ''): Promise<readonly string[]> {
  const { out } = await run(`cat > app.py <<'END'\n${program}\nEND
    docker network create own > /dev/null; d() { docker run -dq --network own --name "$@" > /dev/null; }; ${before}
    d app -v $PWD:/app -w /app -p 80:80 python:3.12 python app.py; sleep 3
    ask() { page=$1; shift; curl -sw ' %{http_code}' "$@" "localhost$page" | tr -d '\\n' | sed 's/<!doctype.*>//'; echo; }
    ${script}`);
  return out.trimEnd().split('\n');
}

it('Python programs can use the common functions of the standard library', async () => {
  const program = `import atexit, base64, contextlib, hmac, json, logging, os, queue, random, sys, threading, time
from collections import defaultdict, deque
from datetime import datetime
from pathlib import Path
atexit.register(print, 'end')
last: deque[int] = deque([1, 2, 3], maxlen=2)
lists = defaultdict(list); lists['a'].append(1)
print(last, json.dumps(lists), dict(lists), 'PATH' in dict(os.environ), os.getenv('NONE', default=1))
print(sorted(['b1', 'a', 'b2', 'b3', 'b4'], key=len), b'a\\xff'.decode(errors='ignore'), 'a b c'.split(maxsplit=1))
file = Path('/data/a/b.txt'); file.parent.mkdir(parents=True); file.write_text('x'); os.rename(file, file.with_suffix('.old'))
print(file.parents[1], list(Path('/data').glob('*/*')), [datetime(2024, 1, 2)])
print(random.gauss(5, 0), random.choices('ab', weights=[0, 1]), base64.urlsafe_b64decode('-_8='), hmac.compare_digest('a', 'a'))
with contextlib.suppress(TypeError): print(json.dumps({1}))
jobs = queue.Queue(); taker = threading.Thread(target=jobs.get); taker.start(); time.sleep(1); jobs.put(1); taker.join()
class Own(logging.Formatter):
    def format(self, record): return record.name + ' ' + record.getMessage() + record.user
handler = logging.StreamHandler(sys.stdout); handler.setFormatter(Own()); logging.getLogger('a').addHandler(handler)
logging.getLogger('a.b').error('%d ', 1, extra={'user': 'ann'})`;
  expect(await linesOf(program, 'docker logs app 2>&1')).toEqual([
    `deque([2, 3], maxlen=2) {"a": [1]} {'a': [1]} True 1`,
    "['a', 'b1', 'b2', 'b3', 'b4'] a ['a', 'b c']",
    "/data [PosixPath('/data/a/b.old')] [datetime.datetime(2024, 1, 2, 0, 0)]",
    "5.0 ['b'] b'\\xfb\\xff' True",
    'a.b 1 ann',
    'end',
  ]);
});

it('Flask sets request.endpoint, rejects bad input, and works with MongoDB and Redis', async () => {
  const program = `import redis
from flask import Flask, current_app, g, request
from pymongo import MongoClient
from pymongo.errors import DuplicateKeyError
from redis.exceptions import ConnectionError
app = Flask(__name__)
items = MongoClient('mongodb://mongo/shop').get_default_database().items
items.create_index('name', unique=True)
cache = redis.Redis(connection_pool=redis.ConnectionPool(host='redis', decode_responses=True))
app.teardown_appcontext(lambda error: cache.sadd('seen', request.endpoint))
app.errorhandler(DuplicateKeyError)(lambda error: ('twice', 409))
app.get('/<name>')(lambda name: name)
@app.route('/items', methods=['GET', 'POST'])
def listed():
    current_app.logger.warning('has %s', 'x' in g); g.x = 1
    if request.method == 'POST': items.insert_one(request.get_json())
    return list(items.find({}, {'_id': 0}).sort('name', -1))
app.post('/form')(lambda: request.form['x'])
app.get('/cache')(lambda: [cache.info()['role'], 'listed' in cache.smembers('seen')])
app.run('0.0.0.0', 80)`;
  const script = `for name in '"a"' '"b"' '"a"' a; do ask /items -H Content-Type:application/json -d "{\\"name\\":$name}"; done
    ask /items -d a; ask /form -d a; ask /cache; docker logs app 2>&1 | grep -o 'WARNING in.*' | uniq`;
  expect(await linesOf(program, script, 'd mongo mongo:7; d redis redis:7; sleep 20')).toEqual([
    '[{"name":"a"}] 200',
    '[{"name":"b"},{"name":"a"}] 200',
    ...['twice 409', ' 400', ' 415', ' 400', '["master",true] 200', 'WARNING in app: has False'],
  ]);
});

it("FastAPI runs middleware and exception handlers, checks query limits, and logs an error's line", async () => {
  const program = `import asyncio, uvicorn
from fastapi import FastAPI, Query, Request, Response
from fastapi.responses import JSONResponse
app = FastAPI()
class Gone(Exception): pass
@app.middleware('http')
async def note(request: Request, call_next):
    request.state.path = request.url.path
    return await call_next(request)
@app.exception_handler(Gone)
def gone(request, error): return JSONResponse('gone', 410)
@app.get('/')
async def page(request: Request, response: Response, n: int = Query(1, le=3)):
    if n == 2: raise Gone()
    if n == 3: raise ValueError('three')
    response.status_code = 503
    return await asyncio.gather(asyncio.sleep(1, request.state.path))
uvicorn.run(app, host='0.0.0.0', port=80)`;
  const script = `for n in 1 2 3 4; do ask /?n=$n | sed 's/.*"msg"//'; done; docker logs app 2>&1 | grep -o 'line.*in page'`;
  expect(await linesOf(program, script)).toEqual([
    ...['["/"] 503', '"gone" 410', 'Internal Server Error 500'],
    ':"Input should be less than or equal to 3","input":"4","ctx":{"le":3}}]} 422',
    'line 15, in page',
  ]);
});

it("a Django view can read the request's headers", async () => {
  const program = `import os
from django.core.management import execute_from_command_line
os.environ['DJANGO_SETTINGS_MODULE'] = 'own'
execute_from_command_line(['app.py', 'runserver', '0.0.0.0:80'])`;
  const files = `printf '%s\\n' "ALLOWED_HOSTS, ROOT_URLCONF = ['*'], 'urls'" > own.py
    printf '%s\\n' 'from django.http import HttpResponse' 'from django.urls import path' \\
      "urlpatterns = [path('', lambda request: HttpResponse(request.META['HTTP_ACCEPT']))]" > urls.py`;
  expect(await linesOf(program, 'ask /', files)).toEqual(['*/* 200']);
});
