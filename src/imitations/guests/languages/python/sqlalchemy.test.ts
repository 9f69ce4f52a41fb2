// Tests Python applications that store models with SQLAlchemy, and that export Prometheus metrics.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

const urls = { postgres: 'postgresql://postgres:pw@db/zoo', mysql: 'mysql+pymysql://root:pw@db:3306/zoo' };

/**
 * Runs a program in a container, and returns the output lines of a script. In the script, `ask` prints a page and its
 * status, or `unknown`.
 */
async function linesOf(program: string, script: string, server?: keyof typeof urls, command = 'python -u app.py') {
  const dockerfile = `FROM python\nRUN pip install sqlalchemy\nWORKDIR /app\nCOPY app.py .\nCMD ${JSON.stringify(command.split(' '))}`;
  fs.writeFileSync(path.join(cwd, 'app.py'), program);
  fs.writeFileSync(path.join(cwd, 'Dockerfile'), dockerfile);
  const settings = '-e MYSQL_ROOT_PASSWORD=pw -e MYSQL_DATABASE=zoo -e POSTGRES_PASSWORD=pw -e POSTGRES_DB=zoo';
  const { out } = await run(`{ docker build -t app .; docker network create net
    ${server ? `docker run -d --name db --network net ${settings} ${server}; sleep 40` : ''}
    docker run -d --name app --network net -p 80:80 -p 81:81 -e URL=${urls[server ?? 'postgres']} app; sleep 5; } > /dev/null
    ask() { page=$1; shift; curl -s -w ' %{http_code}' -H 'content-type: application/json' "$@" localhost$page | tr -d '\\n' |
      sed 's/.*the simulation.*/unknown/; s/^<!doctype.* //'; echo; }
    ${script}`);
  return out.split('\n').filter(Boolean);
}

it.each(['postgres', 'mysql'] as const)(
  'SQLAlchemy sessions keep their objects in sync with the rows in %s',
  async (server) => {
    const program = `import os
from typing import Optional
from sqlalchemy import Boolean, Column, DateTime, String, create_engine, func, select, text
from sqlalchemy.exc import IntegrityError
from sqlalchemy.orm import DeclarativeBase, Mapped, Session, mapped_column
class Base(DeclarativeBase):
    pass
class Pet(Base):
    __tablename__ = 'pets'
    id: Mapped[int] = mapped_column(primary_key=True)
    name: Mapped[str] = mapped_column(String(20), unique=True)
    age: Mapped[Optional[int]]
    is_fed = Column(Boolean, default=False)
    came = Column(DateTime, server_default=func.now())
engine = create_engine(os.environ['URL'])
Base.metadata.create_all(engine)
one, other = Session(engine), Session(engine)
pet = Pet(name='a\\\\"\\'', age=1)
one.add_all([pet, Pet(name='b'), Pet(name='c')])
print(one.query(Pet).count(), other.query(Pet).count())
one.commit()
pet.age += 1
one.delete(one.get(Pet, 3))
one.commit()
print(pet.id, pet.name, pet.is_fed, pet.came.year, other.get(Pet, 1).age, other.get(Pet, 3))
for name in ('b', None):
    try:
        one.add_all([Pet(name='lost'), Pet(name=name)])
        one.commit()
    except IntegrityError:
        one.rollback()
print(one.scalars(select(Pet.name).where(Pet.age == None).order_by(Pet.id.desc()).limit(5)).all())
with engine.begin() as connection:
    connection.execute(text('update pets set age = :age'), {'age': 7})
with engine.connect() as connection:
    print(connection.execute(text('select id, age from pets where id > :id'), {'id': 1}).mappings().all())`;
    expect(await linesOf(program, 'docker logs app 2>&1', server)).toEqual([
      '3 0',
      `1 a\\"' False 2026 2 None`,
      "['b']",
      "[{'id': 2, 'age': 7}]",
    ]);
  },
);

const flask = `import os
from flask import Flask, request
from flask_sqlalchemy import SQLAlchemy
from sqlalchemy.dialects.postgresql import JSONB
app = Flask(__name__)
app.config['SQLALCHEMY_DATABASE_URI'] = os.environ['URL']
db = SQLAlchemy(app)
class PetOwner(db.Model):
    id = db.Column(db.Integer, primary_key=True)
    name = db.Column(db.String(9), nullable=False)
    pets = db.relationship('Pet', backref='owner')
class Pet(db.Model):
    id = db.Column(db.Integer, primary_key=True)
    owner_id = db.Column(db.Integer, db.ForeignKey('pet_owner.id'))
class Note(db.Model):
    id = db.Column(db.Integer, primary_key=True)
    more = db.Column(JSONB)
with app.app_context():
    db.create_all()
@app.post('/owners')
def add():
    db.session.add(PetOwner(**request.json))
    db.session.commit()
    return 'made', 201
@app.post('/pets')
def adopt():
    db.session.add(Pet(owner=PetOwner.query.first()))
    db.session.commit()
    return 'made'
app.get('/owners/<int:id>')(lambda id: PetOwner.query.get_or_404(id).name)
app.get('/pets')(lambda: [pet.id for pet in Pet.query.all()])
app.get('/first')(lambda: [pet.id for pet in PetOwner.query.first().pets])
app.get('/joined')(lambda: str(Pet.query.join(PetOwner).count()))
app.get('/notes')(lambda: str(len(Note.query.all())))
app.get('/ready')(lambda: str(db.session.execute(db.text('SELECT 1')).scalar()))
app.get('/live')(lambda: 'up')
app.run('0.0.0.0', 80)`;

it('Flask serves data from SQLAlchemy models, and a placeholder page for relationships and joins', async () => {
  const script = `ask /owners -d '{"name":"a"}'; for page in owners/1 first joined notes pets; do ask /$page; done
    ask /pets -X POST; ask /pets; ask /ready`;
  expect(await linesOf(flask, script, 'postgres')).toEqual([
    ...['made 201', 'a 200', 'unknown', 'unknown', 'unknown', '[] 200'],
    // The row for the new pet was never written to its table, so the results of later reads are unknown.
    ...['unknown', 'unknown', '1 200'],
  ]);
});

it("Flask fails while its database is down, but starts with a database type that isn't simulated", async () => {
  const plain = flask.replace(/.*JSONB.*\n/g, '');
  const script = `ask /owners/1; ask /owners -d '{}'; docker stop db > /dev/null; ask /ready; ask /live
    docker restart app > /dev/null; sleep 5; docker inspect -f '{{.State.ExitCode}}' app; docker logs app 2>&1 | grep ^Operational | tail -1`;
  expect(await linesOf(plain, script, 'postgres')).toEqual([
    ...['404', '500', '500', 'up 200', '1'],
    expect.stringContaining('(psycopg2.OperationalError) could not translate host name "db"'),
  ]);
  const oracle = plain.replace("os.environ['URL']", "'oracle://a:b@db/zoo'");
  expect(await linesOf(oracle, 'ask /live; ask /pets; ask /ready')).toEqual(['up 200', 'unknown', 'unknown']);
});

it('a Flask application that sleeps until its database is up still creates its tables', async () => {
  const program = flask.replace('with app', 'import time\ntime.sleep(10)\nwith app').replace(/app\.run.*/, '');
  const script = `docker run -d --name db --network net -e POSTGRES_PASSWORD=pw -e POSTGRES_DB=zoo postgres > /dev/null
    sleep 40; ask /owners -d '{"name":"a"}'; ask /owners/1`;
  expect(await linesOf(program, script, undefined, 'gunicorn -b 0.0.0.0:80 app:app')).toEqual(['made 201', 'a 200']);
});

it('FastAPI filters SQLAlchemy rows through its response models, and lets a dependency commit', async () => {
  const program = `import os
from fastapi import Depends, FastAPI
from pydantic import BaseModel
from sqlalchemy import Column, Integer, String, create_engine
from sqlalchemy.ext.asyncio import AsyncSession
from sqlalchemy.ext.declarative import declarative_base
from sqlalchemy.orm import sessionmaker
engine = create_engine(os.environ['URL'])
Base = declarative_base()
class Row(Base):
    __tablename__ = 'pets'
    id = Column(Integer, primary_key=True)
    name = Column(String, default='none')
    secret = Column(String)
class Pet(BaseModel):
    name: str = ''
class NewPet(Pet):
    pass
Base.metadata.create_all(bind=engine)
def session():
    with sessionmaker(bind=engine).begin() as db:
        yield db
app = FastAPI()
@app.post('/pets')
def add(pet: NewPet, db=Depends(session)):
    db.add(Row(secret='x', **pet.model_dump(exclude_unset=True)))
@app.get('/pets', response_model=list[Pet])
def pets(db=Depends(session)):
    return db.query(Row).all()
@app.get('/pets/{id}')
def pet(id: int, db=Depends(session)) -> Pet:
    return db.get(Row, id)`;
  const script = `ask /pets -d '{"name":"a"}'; ask /pets -d '{}'; ask /pets; ask /pets/1`;
  expect(await linesOf(program, script, 'postgres', 'uvicorn app:app --host 0.0.0.0 --port 80')).toEqual([
    ...['null 200', 'null 200'],
    ...['[{"name":"a"},{"name":"none"}] 200', '{"name":"a"} 200'],
  ]);
});

it('a script that needs an unsimulated part of SQLAlchemy counts as successful', async () => {
  const script = `docker run --rm app sh -c 'python -c "import app" && echo went on' 2>&1 | tail -1`;
  expect(await linesOf('from sqlalchemy import inspect\ninspect(1)', script)).toEqual(['went on']);
});

it("Flask exports request metrics, and serves a placeholder page once a metric's value is unknown", async () => {
  const program = `import psutil, time
from flask import Flask
from prometheus_client import Gauge, Summary
from prometheus_flask_exporter import PrometheusMetrics
app = Flask(__name__)
PrometheusMetrics(app)
took, load = Summary('took', 'Time'), Gauge('load', 'Load')
@app.route('/')
@took.time()
def slow():
    time.sleep(2)
    return 'done'
app.get('/load')(lambda: str(load.set(psutil.Process().num_threads())))
app.get('/bad')(lambda: 1 / 0)
app.run('0.0.0.0', 80)`;
  const script = `{ ask /; ask /; ask /bad; ask /metrics; } > /dev/null
    curl -s localhost/metrics | grep -E '^flask.*_total|^took_(count|sum)|le="(1.0|2.5)".*"/"'; ask /load; ask /metrics`;
  expect(await linesOf(program, script)).toEqual([
    'flask_http_request_duration_seconds_bucket{le="1.0",method="GET",path="/",status="200"} 0.0',
    'flask_http_request_duration_seconds_bucket{le="2.5",method="GET",path="/",status="200"} 2.0',
    'flask_http_request_total{method="GET",status="200"} 2.0',
    'flask_http_request_total{method="GET",status="500"} 1.0',
    'flask_http_request_exceptions_total{method="GET",status="500"} 1.0',
    'took_count 2.0',
    expect.stringMatching(/^took_sum (?:4\.0|3\.99)/),
    ...['unknown', 'unknown'],
  ]);
});

it('a Python worker serves its metrics while it works, and exits when it is done', async () => {
  const program = `import time
from prometheus_client import Counter, start_http_server
jobs = Counter('jobs_total', 'Jobs', ['kind'])
start_http_server(81)
for _ in range(3):
    jobs.labels(kind='a"b').inc()
    time.sleep(20)`;
  const script = `for turn in 1 2; do curl -s localhost:81/metrics | grep ^jobs_total; sleep 20; done
    sleep 30; docker inspect -f '{{.State.Status}}' app; docker logs app 2>&1`;
  expect(await linesOf(program, script)).toEqual([
    'jobs_total{kind="a\\"b"} 1.0',
    'jobs_total{kind="a\\"b"} 2.0',
    'exited',
  ]);
});

it('each container has its own SQLite file, which all of its programs share', async () => {
  const program = `import sqlite3, bcrypt
from flask import Flask, jsonify
from flask_bcrypt import check_password_hash
from flask_sqlalchemy import SQLAlchemy
app = Flask(__name__)
app.config['SQLALCHEMY_DATABASE_URI'] = 'sqlite:///a.db'
db = SQLAlchemy(app)
class Visit(db.Model):
    id = db.Column(db.Integer, primary_key=True)
db.create_all()
own = sqlite3.connect('instance/a.db', check_same_thread=False)
own.row_factory = sqlite3.Row
own.execute('CREATE TABLE IF NOT EXISTS users (id INTEGER PRIMARY KEY AUTOINCREMENT, Name VARCHAR(1) UNIQUE, hash, paid REAL DEFAULT 2)')
@app.route('/visit')
def visit():
    db.session.add(Visit())
    db.session.commit()
    return str(Visit.query.count())
@app.route('/add/<name>')
def add(name):
    try:
        with own:
            return str(own.execute('INSERT INTO users (name, hash) VALUES (?, ?)', (name, bcrypt.hashpw(b'pw', bcrypt.gensalt(4)))).lastrowid)
    except sqlite3.IntegrityError as error:
        return str(error), 409
@app.route('/login/<word>')
def login(word):
    rows = own.execute("SELECT name, paid, hash FROM users WHERE name LIKE 'a%' ORDER BY name").fetchall()
    return jsonify([row[:2] for row in rows]) if check_password_hash(dict(rows[0])['hash'], word) else ('no', 401)
@app.route('/trigger')
def trigger():
    own.execute('CREATE TRIGGER t AFTER INSERT ON users BEGIN DELETE FROM visit; END')
    return 'made'
app.run('0.0.0.0', 80)`;
  const script = `ask /visit; ask /visit; for name in al Ann al; do ask /add/$name; done; ask /login/pw; ask /login/other
    docker exec app python -c 'import sqlite3; print(sqlite3.connect("instance/a.db").execute("select count(*) from visit").fetchall())'
    docker run -d --name two -p 82:80 --health-cmd 'python -c "import urllib.request as r; r.urlopen(\\"http://127.0.0.1/visit\\")"' --health-interval 10s app > /dev/null
    sleep 35; docker logs two 2>&1 | grep -c '^127.0.0.1 .* "GET /visit HTTP/1.1" 200'
    docker restart app > /dev/null; sleep 5; ask /visit; ask /trigger; ask /visit`;
  expect(await linesOf(program, script)).toEqual([
    ...['1 200', '2 200', '1 200', '2 200', 'UNIQUE constraint failed: users.Name 409'],
    ...['[["Ann",2.0],["al",2.0]] 200', 'no 401', '[(2,)]', '3', '3 200', 'unknown', 'unknown'],
  ]);
});

it('pydantic validators convert and reject values, and decimals stay exact', async () => {
  const program = `from decimal import Decimal
from fastapi import FastAPI
from pydantic import BaseModel, conint, field_validator, model_validator
app = FastAPI()
class Item(BaseModel):
    price: Decimal
    count: conint(ge=1) = 3
    @field_validator('price')
    @classmethod
    def in_cents(cls, value):
        if not 0 < value:
            raise ValueError('free')
        return value.quantize(Decimal('0.01'))
    @model_validator(mode='after')
    def few(self):
        assert self.count < 9, 'many'
        return self
@app.post('/', status_code=202)
def add(item: Item):
    return [item, item.price * item.count]`;
  const script = `ask / -d '{"price":0.105}'
    for body in '"price":0' '"price":1,"count":0' '"price":1,"count":9'; do ask / -d "{$body}" | grep -o 'msg":"[^"]*'; done
    docker logs app 2>&1 | grep -o '202 .*'`;
  expect(await linesOf(program, script, undefined, 'uvicorn app:app --host 0.0.0.0 --port 80')).toEqual([
    '[{"price":"0.10","count":3},0.3] 202',
    'msg":"Value error, free',
    'msg":"Input should be greater than or equal to 1',
    'msg":"Assertion failed, many',
    '202 Accepted',
  ]);
});
