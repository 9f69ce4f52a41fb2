import { expect, it } from 'vitest';
import { run, testNode } from '../../../../simulation/daemon/testing/node';
import { second } from '../../../../simulation/runtime';
import { httpRequest } from '../../../../simulation/unix';

/** Runs a program in a container, and returns the container and a function that sends requests to it. */
function start(program: string, command = ['python', 'app.py'], files: Readonly<Record<string, string>> = {}) {
  const { daemon, sim } = testNode({ preload: ['python:3', 'node:22', 'mongo', 'postgres', 'redis'] });
  const usual = { subnets: [], internal: false, attachable: false, ipv6: false, options: {}, labels: {} };
  daemon.networks.create({ ...usual, name: 'net', driver: 'bridge' });
  const [image, main] = /^(?:node|npm)$/.test(command[0]!) ? ['node:22', 'app.js'] : ['python:3', 'app.py'];
  for (const [name, text] of Object.entries({ [main]: program, ...files })) daemon.disk.give(`/src/${name}`, text);
  const network = { NetworkMode: 'net' };
  const store = run(daemon, 'redis', [], {}, network, 'store');
  run(daemon, 'mongo', [], {}, network, 'mongo');
  run(daemon, 'postgres', [], { Env: ['POSTGRES_PASSWORD=pw'] }, network, 'db');
  sim.runFor(9 * second);
  const config = { WorkingDir: '/app', Hostname: 'here', ExposedPorts: { '80/tcp': {} } };
  const app = run(daemon, image, command, config, { ...network, Binds: ['/src:/app'] });
  sim.runFor(2 * second);
  const ask = (path: string, port = 80, more = {}) => {
    const outcome = daemon.containers.http(
      store,
      app.sandbox!.endpoints[0]!.address.split('/')[0]!,
      port,
      httpRequest(path, more),
    );
    return outcome.kind === 'answer' ? `${outcome.status} ${outcome.body}` : outcome.kind;
  };
  return { app, ask, pass: () => sim.runFor(second) };
}

const unknown = expect.stringMatching(/^200 .*doesn't know the pages/);
const flask = 'from flask import Flask, jsonify, render_template, request\napp = Flask(__name__)\n';

it('a Flask application counts visits in Redis and logs its requests', () => {
  const { app, ask } = start(`${flask}
import socket, redis
store = redis.Redis(host='store')
@app.route('/')
def hello():
    return f'{socket.gethostname()} {store.incr("hits")}'
@app.route('/lost')
def lost():
    return str(redis.Redis(host='nowhere').incr('hits'))
app.run(host='0.0.0.0', port=80)
`);
  expect([ask('/'), ask('/'), ask('/', 5_000)]).toEqual(['200 here 1', '200 here 2', 'refused']);
  expect(ask('/lost')).toMatch(/^500 .*Internal Server Error/s);
  const lines = app.logs.read({ stdout: true, stderr: true }).map(({ text }) => text);
  expect(lines.at(-1)).toMatch(/^172\.\S+ - - \[01\/Jan\/2026 [\d:]+\] "GET \/lost HTTP\/1.1" 500 -$/);
});

it('an application started by flask run renders templates, and reads forms and path parameters', () => {
  const page =
    '{% for one in items %}{% if one != "a" %}<b>{{ one }}</b>{% else %}A{% endif %}{% endfor %}{{ "<i>"|safe }}\n';
  const { ask } = start(
    `${flask}
@app.route('/page/<int:count>', methods=['GET', 'POST'])
def page(count):
    return render_template('page.html', items=[request.form.get('a', '<')] * count)
@app.route('/json')
def data():
    return jsonify(b=1, a=request.args), 201
`,
    ['python', '-m', 'flask', '--app', 'app', 'run', '--port=80', '--host=0.0.0.0'],
    { 'templates/page.html': page },
  );
  expect(ask('/page/2')).toBe('200 <b>&lt;</b><b>&lt;</b><i>');
  const form = { method: 'POST', body: 'a=x%20y', headers: { 'content-type': 'application/x-www-form-urlencoded' } };
  expect(ask('/page/1', 80, form)).toBe('200 <b>x y</b><i>');
  expect(ask('/page/1', 80, { ...form, body: 'a=a' })).toBe('200 A<i>');
  expect(ask('/json?q=1')).toBe('201 {"a":{"q":"1"},"b":1}\n');
  expect(ask('/page/x')).toMatch(/^404 /);
});

it.each([
  ['{{ task.node }} {{ task["ports"][1] }} [{{ task.error }}{{ absent }}]', 'a&#39;1 443 []'],
  ['{% for port in task.ports %}{{ loop.index }}:{{ port }}{{ "," if not loop.last }}{% endfor %}', '1:80,2:443'],
  ['{% for one in absent %}x{% else %}none{% endfor %} {%- for at in range(2) %}{{ at }}{% endfor %}', 'none01'],
  ['{{ absent|default("up")|upper }} {{ task.ports|length > 1 }} {{ task.ports|join("+") }}', 'UP True 80+443'],
  ['{% if task.error is defined %}a{% elif 80 in task.ports %}{{ "n" ~ 1 }}{% endif %}', 'n1'],
  ['{% extends "base.html" %}{% set slot = 2 %}lost{% block main %}web{% endblock %}', '<h1>Top</h1>web.2'],
  ['{{ task|tojson }}', undefined],
  ['{{ config.DEBUG }}', undefined],
  ['{{ request.blueprint_of_tomorrow }}', undefined],
])(
  "Flask renders the template %s as Jinja does, or serves a placeholder page if it isn't simulated",
  (template, page) => {
    const program = `${flask}from flask import render_template_string
@app.route('/')
def page():
    return render_template_string('${template}', task={'node': "a'1", 'ports': [80, 443]})
app.run('0.0.0.0', 80)`;
    const { ask } = start(program, undefined, {
      'templates/base.html':
        '<h1>{% block top %}Top{% endblock %}</h1>{% block main %}{% endblock %}{% include "end.html" %}',
      'templates/end.html': '.{{ slot }}\n',
    });
    expect(ask('/')).toEqual(page === undefined ? unknown : `200 ${page}`);
  },
);

it('Flask serves a placeholder page for an unknown template variable if the app sets Jinja globals', () => {
  const program = `${flask}app.jinja_env.globals['version'] = 2
@app.route('/')
def page():
    return render_template('page.html')
app.run('0.0.0.0', 80)`;
  expect(start(program, undefined, { 'templates/page.html': '{{ version }}' }).ask('/')).toEqual(unknown);
});

it('Flask serves a placeholder page if a request needs an unsimulated package or takes too long', () => {
  expect(
    start('import numpy, flask_admin\nfrom flask import Flask\nFlask(__name__).run("0.0.0.0", 80)').ask('/'),
  ).toEqual(unknown);
  const { ask } = start(`${flask}
import time
@app.route('/sleep')
def sleep():
  while True: time.sleep(1)
@app.route('/turn')
def turn():
  while request.path:
    pass
@app.route('/')
def usual():
  return 'there'
app.run('0.0.0.0', 80)
`);
  expect([ask('/sleep'), ask('/turn'), ask('/')]).toEqual([unknown, unknown, '200 there']);
});

it('an Express server awaits Redis and timers, and survives an endless loop in a route', () => {
  const { app, ask } = start(
    `const express = require('express');
const { createClient } = require('redis');
const app = express();
const store = createClient({ url: 'redis://store:6379' });
const older = createClient('6379', 'store').on('connect', () => console.log('connected'));
app.use(express.json());
app.get('/older', (_, response) => older.get('hits', (_, hits) => response.send(hits)));
app.get('/', async (_, response) => response.send(\`\${require('os').hostname()} \${await store.incr('hits')}\`));
app.post('/users/:id', (request, response) => setTimeout(() => response.status(201).json({ ...request.params, ...request.body }), 9));
app.get('/loop', () => { for (;;); });
setInterval(() => console.log('still here'), 60000);
app.listen(process.env.PORT || 80, () => console.log('ready on %d', 80));`,
    ['npm', 'start'],
    { 'package.json': '{"scripts":{"start":"node ."},"main":"app.js"}' },
  );
  expect([ask('/'), ask('/'), ask('/older')]).toEqual(['200 here 1', '200 here 2', '200 2']);
  const form = { method: 'POST', body: '{"a":1}', headers: { 'content-type': 'application/json' } };
  expect(ask('/users/7?x', 80, form)).toBe('201 {"id":"7","a":1}');
  expect(ask('/none')).toContain('<pre>Cannot GET /none</pre>');
  expect([ask('/loop'), ask('/')]).toEqual([unknown, '200 here 3']);
  expect(app.logs.read({ stdout: true, stderr: true }).map(({ text }) => text)).toEqual([
    '',
    '> start',
    '> node .',
    '',
    'ready on 80',
    'connected',
  ]);
});

it('a Node server can use debug, http-errors, node-fetch and request', () => {
  const { ask } = start(
    `const express = require('express'), fail = require('http-errors'), fetch = require('node-fetch'), request = require('request');
require('debug')('app:start')('on');
const app = express();
app.get('/plain', (_, to) => to.json({ n: 1 }));
app.get('/', async (_, to) => {
  const { n } = await (await fetch('http://localhost/plain')).json();
  request('http://localhost/plain', { json: true }, (_, answer, body) =>
    request.post('http://localhost/plain', (_, other) => to.json([n, answer.statusCode, body.n, other.statusCode])));
});
app.use((_, __, next) => next(fail(404)));
app.use((error, _, to, next) => to.status(error.status).send(error.message));
app.listen(80);`,
    ['node', 'app.js'],
  );
  expect([ask('/'), ask('/none')]).toEqual(['200 [1,200,1,404]', '404 Not Found']);
});

it('a Node server can use ES modules, morgan, EJS views and Mongoose models', () => {
  const { app, ask } = start(
    `import express from 'express';
import morgan from 'morgan';
import * as os from 'node:os';
import { User } from './user.js';
const name = await Promise.resolve(os.hostname);
const app = express();
app.use(morgan('common'));
app.set('view engine', 'ejs');
app.use(express.json());
app.get('/', (request, response) => response.render('index', { name: \`<\${name}>\` }));
app.post('/users', async (request, response) => {
  const made = await User.create(request.body).catch((error) => ({ message: error.message }));
  response.json(made);
});
app.get('/users', async (request, response) => response.json(await User.find({ age: { $gt: 1 } }).select('name -_id')));
app.listen(80);`,
    ['node', 'app.js'],
    {
      'user.js': `import mongoose from 'mongoose';
mongoose.connect('mongodb://mongo/test').then(() => console.log('connected'));
export const User = mongoose.model('User', mongoose.Schema({ name: { type: String, required: true }, age: Number }));`,
      'views/index.ejs': '<p><%= name %></p>',
    },
  );
  const form = { method: 'POST', headers: { 'content-type': 'application/json' } };
  expect(ask('/')).toBe('200 <p>&lt;here&gt;</p>');
  expect(ask('/users', 80, { ...form, body: '{"name":"a","age":"2"}' })).toMatch(
    /{"name":"a","age":2,"_id":"\w{24}","__v":0}/,
  );
  expect(ask('/users', 80, { ...form, body: '{}' })).toContain('name: Path `name` is required.');
  expect(ask('/users')).toBe('200 [{"name":"a"}]');
  const lines = app.logs.read({ stdout: true, stderr: true }).map(({ text }) => text);
  expect(lines[0]).toBe('connected');
  expect(lines[1]).toMatch(/^::ffff:172\S+ - - \[01\/Jan\/2026:\S+ \+0000\] "GET \/ HTTP\/1\.1" 200 19$/);
});

it('a Node program runs its timers, and exits when none are left', () => {
  const { app, pass } = start("let n = 0; setInterval(() => console.log('turn', ++n), 1000)", ['node', 'app.js']);
  const lines = () => app.logs.read({ stdout: true, stderr: true }).map(({ text }) => text);
  const before = lines().length;
  pass();
  expect(lines().slice(before)).toEqual([`turn ${before + 1}`]);
  const done = start("setTimeout(() => console.log('done'), 500)", ['node', 'app.js']).app;
  expect([done.status, done.exitCode, done.logs.read({ stdout: true, stderr: true })[0]?.text]).toEqual([
    'exited',
    0,
    'done',
  ]);
});

it('Python and Node clients query PostgreSQL, and report a missing password', () => {
  const inPython = start(`${flask}
import psycopg2
@app.route('/')
def names():
    with psycopg2.connect(host='db', password='pw') as connection, connection.cursor() as cursor:
        cursor.execute('create table if not exists people (id int, name text)')
        cursor.execute('insert into people values (%s, %s)', (7, "O'Hara"))
        cursor.execute('select id, name from people where id = %s', (7,))
        return str(cursor.fetchall())
app.run('0.0.0.0', 80)
`);
  expect(inPython.ask('/')).toBe(`200 [(7, "O'Hara")]`);
  const third = start(`${flask}
import psycopg
from psycopg.rows import dict_row
@app.route('/')
def one():
    with psycopg.connect('host=db password=pw', row_factory=dict_row) as connection:
        return str(connection.execute('select %s as id', (7,)).fetchone())
app.run('0.0.0.0', 80)
`);
  expect(third.ask('/')).toBe("200 {'id': 7}");
  const inNode = start(
    `const { Pool } = require('pg');
const pool = new Pool({ host: 'db', port: process.env.DB_PORT, password: process.env.PASSWORD });
require('http').createServer(async (request, response) => {
  const { rows } = await pool.query('select $1 as id', [5]).catch((error) => ({ rows: error.message }));
  response.end(JSON.stringify(rows));
}).listen(80);`,
    ['node', 'app.js'],
  );
  expect(inNode.ask('/')).toContain('fe_sendauth: no password supplied');
});

it('FastAPI validates parameters by their types, and keeps the key order of JSON responses', () => {
  const { app, ask } = start(
    `
from typing import Optional
from fastapi import Depends, FastAPI, HTTPException
from pydantic import BaseModel
class Item(BaseModel):
    name: str
    price: float
    tax: Optional[float] = None
def page(size: int = 5):
    return size
app = FastAPI()
@app.get('/items/{item_id}')
async def read(item_id: int, q: str | None = None, size: int = Depends(page)):
    if item_id == 0:
        raise HTTPException(status_code=404, detail='Item not found')
    return {'item_id': item_id, 'q': q, 'size': size}
@app.post('/items', status_code=201)
def write(item: Item):
    return item
`,
    ['python', '-m', 'uvicorn', 'app:app', '--host', '0.0.0.0', '--port', '80'],
  );
  expect(ask('/items/7?q=a&size=2')).toBe('200 {"item_id":7,"q":"a","size":2}');
  expect(ask('/items/0')).toBe('404 {"detail":"Item not found"}');
  expect(ask('/items/x')).toContain('"type":"int_parsing","loc":["path","item_id"]');
  const form = { method: 'POST', headers: { 'content-type': 'application/json' } };
  expect(ask('/items', 80, { ...form, body: '{"name":"b","price":2}' })).toBe(
    '201 {"name":"b","price":2.0,"tax":null}',
  );
  expect(ask('/items', 80, { ...form, body: '{"name":"b"}' })).toContain('{"type":"missing","loc":["body","price"]');
  const lines = app.logs.read({ stdout: true, stderr: true }).map(({ text }) => text);
  expect(lines.slice(3, 5).join('\n')).toMatch(
    /^INFO: {5}Uvicorn running on http:\/\/0\.0\.0\.0:80 .*\nINFO: {5}172\S+ - "GET \/items\/7\?q=a&size=2 HTTP\/1\.1" 200 OK$/,
  );
});

it('Python and Node programs can import the common simulated modules', () => {
  const inPython = start(`
import mysql.connector, pymongo, pymysql, random, requests, typing, uuid
from fastapi import FastAPI
import uvicorn
app = FastAPI()
@app.get('/')
async def hello():
    return {'sizes': [len(str(uuid.uuid4())), len(random.sample(range(9), 3)), requests.get('http://localhost/plain').json()]}
@app.get('/plain')
def plain():
    return 1
uvicorn.run('app:app' if __name__ == 'never' else app, host='0.0.0.0', port=80)
`);
  expect(inPython.ask('/plain')).toBe('200 1');
  expect(inPython.ask('/none')).toBe('404 {"detail":"Not Found"}');
  const names = 'buffer crypto events express fs http ioredis mysql mysql2 mysql2/promise os path pg redis util';
  const program = `const all = '${names}'.split(' ').map((name) => typeof require(name));
require('http').createServer((_, to) => to.end(all.length + all.filter((one) => one !== 'undefined').join().slice(0, 6))).listen(80);`;
  expect(start(program, ['node', 'app.js']).ask('/')).toBe('200 15object');
});

it('process.exit ends a container, unless the program exits because of an unsimulated package', () => {
  const server = "require('http').createServer(() => process.exit(3)).listen(80);";
  const { app, ask, pass } = start(server, ['node', 'app.js']);
  expect(ask('/')).toBe('502 ');
  pass();
  expect([app.status, app.exitCode]).toEqual(['exited', 3]);
  const lacking = start(`try { require('sharp') } catch { process.exit(1) }\n${server}`, ['node', 'app.js']);
  lacking.pass();
  expect(lacking.app.status).toBe('running');
});

it('a Python server keeps serving even if a bare except surrounds serve_forever', () => {
  const server = `from http.server import BaseHTTPRequestHandler, HTTPServer
class Hello(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'hello')
server = HTTPServer(('', 80), Hello)
try:
    server.serve_forever()
except:
    server.socket.close()
`;
  expect(start(server).ask('/')).toBe('200 hello');
});

it('a server that listens on 127.0.0.1 refuses other containers', () => {
  expect(start(`${flask}app.run(port=80)`).ask('/')).toBe('refused');
  const { ask } = start("require('http').createServer((_, to) => to.end('x')).listen(80, '127.0.0.1')", [
    'node',
    'app',
  ]);
  expect(ask('/')).toBe('refused');
});

it("a Python program can't reach the host's JavaScript objects or files", () => {
  const { ask } = start(`${flask}
import js, _host
ways = {
    'global': lambda: js.process,
    'function': lambda: _host.ask.constructor,
    'class': lambda: _host.constructor,
    'item': lambda: _host['constructor'],
    'new': lambda: _host.ask.new('x'),
    'file': lambda: open('/etc/hostname').read(),
}
@app.route('/<way>')
def look(way):
    try:
        return str(ways[way]())
    except Exception as error:
        return type(error).__name__
app.run('0.0.0.0', 80)
`);
  for (const way of ['global', 'function', 'class']) expect(ask(`/${way}`)).toBe('200 AttributeError');
  for (const way of ['item', 'new']) expect(ask(`/${way}`)).toEqual(unknown);
  expect(ask('/file')).toBe('200 here\n');
});

const manage = `import os, sys
def main():
    os.environ.setdefault('DJANGO_SETTINGS_MODULE', 'site1.settings')
    try:
        from django.core.management import execute_from_command_line
    except ImportError as exc:
        raise ImportError('no Django') from exc
    execute_from_command_line(sys.argv)
if __name__ == '__main__':
    main()
`;

it('a Django project serves its URLs, views and templates', () => {
  const files = {
    'manage.py': manage,
    'site1/settings.py': `from pathlib import Path
BASE_DIR = Path(__file__).resolve().parent.parent
DEBUG = True
ALLOWED_HOSTS = ['*']
INSTALLED_APPS = ['django.contrib.admin', 'web']
ROOT_URLCONF = 'site1.urls'
TEMPLATES = [{'DIRS': [BASE_DIR / 'pages'], 'APP_DIRS': True}]
`,
    'site1/urls.py': `from django.contrib import admin
from django.urls import include, path
urlpatterns = [path('admin/', admin.site.urls), path('', include('web.urls'))]
`,
    'web/urls.py': `from django.urls import path
from . import views
urlpatterns = [path('', views.index), path('p/<int:n>/', views.page), path('all', views.all)]
`,
    'web/models.py':
      'from django.db import models\nclass Item(models.Model):\n    name = models.CharField(max_length=9)\n',
    'web/views.py': `from django.http import JsonResponse
from django.shortcuts import render
from .models import Item
def index(request):
    return JsonResponse({'path': request.path, 'a': request.GET.get('a')})
def page(request, n):
    return render(request, 'p.html', {'n': n})
def all(request):
    return JsonResponse(list(Item.objects.all()))
`,
    'web/templates/p.html': '{% load static %}<b>{{ n }}</b>\n',
  };
  const { app, ask } = start('', ['python', 'manage.py', 'runserver', '0:80'], files);
  expect([ask('/?a=1'), ask('/p/3/'), ask('/p/3'), ask('/nix').slice(0, 3)]).toEqual([
    '200 {"path": "/", "a": "1"}',
    '200 <b>3</b>\n',
    '301 ',
    '404',
  ]);
  // Django's models aren't simulated.
  expect(ask('/all')).toEqual(unknown);
  const lines = app.logs.read({ stdout: true, stderr: true }).map(({ text }) => text);
  expect(lines).toContainEqual(expect.stringMatching(/^\[01\/Jan\/2026 [\d:]+\] "GET \/p\/3\/ HTTP\/1.1" 200 9$/));
  expect(lines.join('\n')).not.toContain(' - - [');
});

it("Flask starts with stand-ins for unsimulated packages, and serves the pages that don't need them", () => {
  const { ask } = start(
    `import hashlib, os, threading, pika, psycopg2, requests, structlog
from dotenv import load_dotenv
from flask import Blueprint, Flask
from flask_login import login_required
from flask_sqlalchemy import SQLAlchemy
from psycopg2.extras import RealDictCursor
from waitress import serve
load_dotenv()
app = Flask(__name__)
app.config['SQLALCHEMY_DATABASE_URI'] = 'sqlite:///app.db'
db = SQLAlchemy(app)
class User(db.Model):
    id = db.Column(db.Integer)
with app.app_context():
    db.create_all()
def consume():
    while True:
        pika.BlockingConnection().channel().start_consuming()
threading.Thread(target=consume).start()
api = Blueprint('api', __name__, url_prefix='/api')
@api.get('/health')
def health():
    rows = psycopg2.connect(os.environ['URL']).cursor(cursor_factory=RealDictCursor)
    rows.execute('SELECT 1 AS one')
    return {'sum': hashlib.md5(b'a').hexdigest()[:4], **rows.fetchone(), 'z': 2}
@api.route('/users')
def users():
    return [one.id for one in User.query.all()]
@api.route('/ready')
def ready():
    db.session.execute('SELECT 1')
    return 'up'
@api.route('/live')
def live():
    structlog.get_logger().info('asked')
    db.session.close()
    return 'up'
@api.route('/own')
@login_required
def own():
    return 'secret'
app.register_blueprint(api)
serve(app, port=80)
`,
    undefined,
    { '.env': 'URL="postgresql://postgres:pw@db/postgres"\n' },
  );
  expect(ask('/api/health')).toBe('200 {"one":1,"sum":"0cc1","z":2}\n');
  expect([ask('/api/ready'), ask('/api/live')]).toEqual([unknown, '200 up']);
  expect(['/api/users', '/api/own', '/metrics'].map((path) => ask(path))).toEqual([unknown, unknown, unknown]);
});

it('FastAPI runs its lifespan, dependencies and settings when it is started by uv run', () => {
  const { ask } = start(
    `from contextlib import asynccontextmanager
from fastapi import Depends, FastAPI, status
from fastapi.middleware.cors import CORSMiddleware
from pydantic_settings import BaseSettings
class Settings(BaseSettings):
    hostname: str = str(
        'none'  # unless a variable says it
    )
@asynccontextmanager
async def lifespan(app):
    app.state.name = Settings().hostname
    yield
app = FastAPI(lifespan=lifespan)
app.add_middleware(CORSMiddleware)
def number():
    yield 7
@app.get('/', status_code=status.HTTP_201_CREATED)
def root(one=Depends(number)):
    return [app.state.name, one]
`,
    ['sh', '-c', 'pip install uv; exec uv run --no-sync uvicorn app:app --host 0.0.0.0 --port 80'],
  );
  expect(ask('/')).toBe('201 ["here",7]');
});

it("Express starts with stand-ins for unsimulated packages, and serves the pages that don't need them", () => {
  const { ask } = start(
    `const app = require('express')();
const logger = require('winston').createLogger();
const cache = new (require('lru-cache'))();
app.use(require('express-rate-limit')({ max: 9 }));
app.get('/health', (_, to) => { logger.info('asked'); to.json({ status: 'ok' }); });
app.get('/cached', (_, to) => to.send(cache.has('a') ? 'yes' : 'no'));
app.get('/own', require('passport').authenticate('jwt'), (_, to) => to.send('secret'));
require('amqplib').connect('amqp://queue').then(() => app.listen(80));`,
    ['npm', 'start'],
    { 'package.json': '{"scripts": {"start": "prisma db push && NODE_ENV=production node app.js"}}' },
  );
  expect(ask('/health')).toBe('200 {"status":"ok"}');
  expect(['/cached', '/own', '/docs'].map((path) => ask(path))).toEqual([unknown, unknown, unknown]);
});

it('a Flask app with an unsimulated import survives SystemExit, but exits if its database is unreachable', () => {
  const program = `${flask}import flask_login, redis\n`;
  expect(start(`${program}raise SystemExit(1)`).app.status).toBe('running');
  expect(start(`${program}redis.Redis(host='nowhere').ping()`).app.status).toBe('exited');
});

it('the log omits what a program prints after it uses a value from an unsimulated package', () => {
  const { app } = start(`${flask}import duckdb
print('before')
if duckdb.connect('a').execute('SELECT 1').fetchone(): print('after')
app.run('0.0.0.0', 80)`);
  const lines = app.logs.read({ stdout: true, stderr: false }).map(({ text }) => text);
  expect(lines.slice(0, 2)).toEqual(['before', " * Serving Flask app 'app'"]);
});
