import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { run } = scriptFolder();

/**
 * Writes a program, runs a script and returns its output lines. In the script, `start` builds and runs the program with
 * the given packages, and `ask` prints a page.
 */
async function linesOf(program: string, script: string): Promise<readonly string[]> {
  const { out } = await run(`cat > app.py <<'END'\n${program}\nEND
    start() {
      printf 'FROM python:3.12\\nRUN pip install %s\\nCOPY . /app\\nWORKDIR /app\\n' "$1" | docker build -qt app -f - . > /dev/null
      docker rm -f app &> /dev/null; docker run -d --name app -e KEY=k -e 'HOSTS=["a"]' -p 80:80 app python app.py > /dev/null; sleep 3
    }
    ask() { page=$1; shift; curl -sw ' %{http_code}' "$@" "localhost$page" | tr -d '\\n' | sed 's/<!doctype.*>//'; echo; }
    ${script}`);
  return out.trimEnd().split('\n');
}

it("FastAPI runs a router's events and dependencies, checks API keys, and serves static files", async () => {
  const program = `import uvicorn
from typing import Annotated, NamedTuple
from fastapi import APIRouter, Depends, FastAPI, HTTPException, Query, Request
from fastapi.security import APIKeyHeader, HTTPBearer, OAuth2PasswordRequestForm
from fastapi.staticfiles import StaticFiles
from fastapi.templating import Jinja2Templates
from pydantic import Field
from pydantic_settings import BaseSettings
from starlette import status
class Settings(BaseSettings):
    secret: str = Field(alias='KEY')
    hosts: list[str] = []
class Point(NamedTuple):
    x: int
    y: int = 2
def guard(key: str = Depends(APIKeyHeader(name='X-Key'))):
    if key != Settings().secret: raise HTTPException(status_code=status.HTTP_403_FORBIDDEN, detail='wrong')
app, router, seen = FastAPI(), APIRouter(dependencies=[Depends(guard)]), []
router.on_event('startup')(lambda: seen.append('started'))
@router.get('/seen/{rest:path}')
def shown(rest: str, size: Annotated[int, Query(ge=1)] = 1):
    x, y = Point(size)
    return [seen, rest, x, y, repr(Point(0)._replace(y=5)), Settings().hosts]
app.include_router(router, prefix='/in')
Token = Annotated[object, Depends(HTTPBearer())]
@app.get('/me')
def me(token: Token): return token.credentials
@app.post('/login')
def login(form: OAuth2PasswordRequestForm = Depends()): return form.username
@app.get('/')
def page(request: Request): return Jinja2Templates(directory='web').TemplateResponse(request, 'a.txt', {'name': 'ann'})
app.mount('/static', StaticFiles(directory='web'))
uvicorn.run(app, host='0.0.0.0', port=80)`;
  const script = `mkdir web; echo 'hi {{ name }}' > web/a.txt; start 'fastapi uvicorn'
    ask /in/seen/a; ask /in/seen/a -H X-Key:x; ask /in/seen/a/b -H X-Key:k; ask '/in/seen/a?size=0' -H X-Key:k -o /dev/null
    ask /me -H 'Authorization: Bearer t'; ask /login -d 'username=u&password=p'; ask /; ask /static/a.txt
    ask /static/../app.py --path-as-is; start 'fastapi==0.104.1 uvicorn'; ask /me`;
  expect(await linesOf(program, script)).toEqual([
    '{"detail":"Not authenticated"} 401',
    '{"detail":"wrong"} 403',
    '[["started"],"a/b",1,2,"Point(x=0, y=5)",["a"]] 200',
    ' 422',
    '"t" 200',
    '"u" 200',
    'hi ann 200',
    'hi {{ name }} 200',
    '{"detail":"Not Found"} 404',
    '{"detail":"Not authenticated"} 403',
  ]);
});

it('flask run finds an application under any variable name, or from a factory function', async () => {
  const made = "site = Flask(__name__); site.route('/')(lambda: 'found')";
  for (const program of [made, `def create_app(): ${made}; return site`]) {
    const script = `printf 'FROM python:3.12\\nRUN pip install flask\\nCOPY app.py .\\n' | docker build -qt app -f - . > /dev/null
      docker run -d -p 80:5000 app flask run -h 0.0.0.0 > /dev/null; sleep 3; ask /`;
    expect(await linesOf(`from flask import Flask\n${program}`, script)).toEqual(['found 200']);
  }
});

it('Flask serves flask_restful resources under SocketIO, and behaves like its pinned release', async () => {
  const program = `import psutil, time
from flask import Flask, request
from flask_cors import CORS
from flask_restful import Api, Resource, abort
from flask_socketio import SocketIO, emit
from werkzeug.security import check_password_hash, generate_password_hash
app = Flask(__name__); api = Api(app); sockets = SocketIO(app)
CORS(app, resources={'/item/*': {'origins': ['http://a']}})
app.config.from_pyfile('settings.cfg')
app.before_first_request(lambda: app.config['SEEN'].append(1))
class Item(Resource):
    def get(self, number):
        time.sleep(0.1); sockets.emit('asked')
        return {'seen': app.config['SEEN']} if number else abort(404, message='none')
    def post(self, number): return request.get_json(), 201
api.add_resource(Item, '/item/<int:number>')
app.get('/login')(lambda: str(check_password_hash(generate_password_hash('a'), 'a')))
app.get('/load')(lambda: [psutil.cpu_percent(), psutil.virtual_memory().percent, psutil.disk_usage('/').percent < 50])
sockets.on('ping')(lambda: emit('pong'))
sockets.run(app, host='0.0.0.0', port=80)`;
  const script = `echo 'SEEN = []' > settings.cfg; start 'flask eventlet'; ask /item/0; ask /item/1; ask /item/1 -X PUT
    ask /item/1 -d a -o /dev/null; ask /login; ask /load
    for site in a b; do curl -si -H Origin:http://$site localhost/item/1 | grep -ci allow-origin; done; start Flask==1.1.2; ask /item/1 -d a`;
  expect(await linesOf(program, script)).toEqual([
    '{"message": "none"} 404',
    '{"seen": [1]} 200',
    '{"message": "The method is not allowed for the requested URL."} 405',
    ' 415',
    'True 200',
    '[0.0,12.5,true] 200',
    '1',
    '0',
    'null 201',
  ]);
});

it.each(['for message in consumer: pass', 'while True: consumer.poll()'])(
  'a Python thread answers health checks while the main loop uses unsimulated packages: %s',
  async (loop) => {
    const program = `import threading, kafka
from flask import Flask
from sklearn.datasets import load_iris
app = Flask(__name__)
app.get('/health')(lambda: 'up')
rows, kinds = load_iris(return_X_y=True)
scaled, consumer = 2 * rows / 3, kafka.KafkaConsumer()
print(f'{scaled:.2f}', round(scaled, 2))
threading.Thread(target=lambda: app.run('0.0.0.0', 80), daemon=True).start()
${loop}`;
    expect(await linesOf(program, `start 'flask kafka-python scikit-learn'; ask /health`)).toEqual(['up 200']);
  },
);
