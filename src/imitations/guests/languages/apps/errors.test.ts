import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { run } = scriptFolder();
const start = `d() { docker run -dq -v $PWD:/app -w /app --name "$@" > /dev/null; }
  status() { for page; do curl -so /dev/null -w '%{http_code} ' localhost/$page; done; }`;

it('Flask answers 500 and logs the error when a view fails, and reloads changed code', async () => {
  const { out } = await run(`${start}; cat > app.py <<'END'
from flask import Flask
app = Flask(__name__)
app.route('/')(lambda: 'v1 ')
app.route('/secret')(lambda: open('/run/secrets/x').read())
app.route('/write')(lambda: open('/x', 'w'))
app.route('/gap')(lambda: ''.lacking())
@app.route('/read')
def read():
    try: open('/opt/key')
    except PermissionError as error: return str(error.errno)
END
    d web -u 1000 -p 80:5000 python:3.12-slim python -m flask run -h 0.0.0.0 --reload; sleep 2
    docker exec -u 0 web sh -c 'touch /opt/key; chmod 600 /opt/key'
    status secret write gap; sed -i s/v1/v2/ app.py; curl -s localhost localhost/read; echo
    docker logs web 2>&1 | grep -o 'Exception on.*'`);
  expect(out).toBe('500 500 200 v2 13\nException on /secret [GET]\nException on /write [GET]\n');
});

it('a health check script turns a container unhealthy when its Express page starts to throw', async () => {
  const { out } = await run(`${start}
    echo "require('express')().get('/', (_, answer) => answer.end()).listen(80)" > s.js
    echo "require('http').get('http://localhost', (answer) => { process.exitCode = +(answer.statusCode > 200) })" > h.js
    echo "require('amqplib'); process.exit(1)" > gap.js
    d web -p 80:80 --health-cmd 'node gap.js && node h.js' --health-interval 2s --health-retries 1 node:22 node --watch s.js
    health() { sleep 3; docker inspect -f '{{.State.Health.Status}}' web; }
    health; sed -i 's/answer.end()/{ throw new Error("boom") }/' s.js; status ''; health; docker exec web node h.js; echo $?`);
  expect(out).toBe('healthy\n500 unhealthy\n1\n');
});

it('sudo and wait-for-it run their commands, while a duplicate UID and a missing npm script fail', async () => {
  const { out } = await run(`echo '{"scripts": {}}' > package.json
    printf 'FROM node:22\\nWORKDIR /app\\nCOPY package.json .\\nRUN apt-get update && apt-get install -y sudo wait-for-it' > Dockerfile
    docker build -qt own . > /dev/null; r() { docker run --rm "$@" 2> /dev/null; echo $?; }
    r -u node own sudo whoami; r own wait-for-it db:1 -t 1 -- echo late; r own wait-for-it db:1 -s -t 1 -- echo late
    r own useradd -u 1000 app; r own npm run x`);
  expect(out).toBe('root\n0\nlate\n0\n124\n4\n1\n');
});
