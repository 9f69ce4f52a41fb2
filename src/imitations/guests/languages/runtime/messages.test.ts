// Tests that Python and Node programs produce the same headers and messages as the real ones.
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();
const start = `d() { docker run -dq -v $PWD:/a --name "$@" > /dev/null; sleep 3; }`;

it("Node sends its own headers after the program's, and nginx doesn't forward Keep-Alive", async () => {
  fs.writeFileSync(
    `${cwd}/s.js`,
    `require('http').createServer((q, r) => (q.url === '/' ? r : r.writeHead(200, { 'Content-Type': 'a/b' })).end('hi')).listen(80)`,
  );
  fs.writeFileSync(`${cwd}/default.conf`, 'server { listen 81; location / { proxy_pass http://127.0.0.1; } }');
  const { out } = await run(`${start}; names() { curl -si "$@" | grep : | cut -d : -f 1 | xargs; }
    d js -p 80:80 -p 81:81 node:22 node /a/s.js; d proxy --network container:js -v $PWD:/etc/nginx/conf.d nginx
    names localhost; names localhost/head; names -H 'Connection: close' localhost; names localhost:81/head`);
  expect(out).toBe(`Date Connection Keep-Alive Content-Length
Content-Type Date Connection Keep-Alive Transfer-Encoding
Date Connection Content-Length
Server Date Content-Type Transfer-Encoding Connection\n`);
});

it('Uvicorn logs the status that the client got, which is 404 unless an unsimulated package may add routes', async () => {
  for (const name of ['mlflow', 'other'])
    fs.writeFileSync(
      `${cwd}/app_${name}.py`,
      `import uvicorn, ${name}\nfrom fastapi import FastAPI\nuvicorn.run(FastAPI(), host="0.0.0.0")\n`,
    );
  const { out } =
    await run(`${start}; for name in mlflow other; do d $name -p 8000:8000 python:3.12 python /a/app_$name.py
    curl -so /dev/null -w '%{http_code} ' localhost:8000; docker logs $name | cut -d '"' -f 3; docker rm -f $name > /dev/null; done`);
  expect(out).toBe('404  404 Not Found\n200  200 OK\n');
});

it('a Python traceback shows no source line for stdin, and for -c only from Python 3.13 on', async () => {
  const { out } = await run(
    `{ python3 -c 1/0; echo 1/0 | python3; docker run -q python:3.13 python -c 2/0; } 2>&1 | grep '^ '`,
  );
  const place = (name: string) => `  File "<${name}>", line 1, in <module>\n`;
  expect(out).toBe(`${place('string')}${place('stdin')}${place('string')}    2/0\n`);
});

it('Fernet generates keys, and only the matching key decrypts a token', async () => {
  const { out, err } = await run(`python3 -c 'from cryptography.fernet import Fernet
key = Fernet.generate_key()
token = Fernet(key.decode()).encrypt(b"secret")
print(len(key), len(token), token[:6], Fernet(key).decrypt(token.decode()))
Fernet(Fernet.generate_key()).decrypt(token)'`);
  expect(out).toBe("44 100 b'gAAAAA' b'secret'\n");
  expect(err).toMatch(/InvalidToken\n$/);
});

it("Flask and FastAPI read a request's cookies", async () => {
  const { out } = await run(`mkdir cookies; cd cookies
    printf 'from fastapi import FastAPI, Request\\napp = FastAPI()\\n@app.get("/")\\ndef a(request: Request):\\n    return request.cookies\\n' > a.py
    printf 'from flask import Flask, request\\napp = Flask("b")\\napp.get("/")(lambda: request.cookies["y"])\\napp.run("0.0.0.0")\\n' > b.py
    printf 'FROM python:3.12\\nRUN pip install fastapi uvicorn flask\\nCOPY *.py ./\\n' > Dockerfile; docker build -qt a . > /dev/null
    docker run -dq -p 80:80 a uvicorn a:app --host 0.0.0.0 --port 80 > /dev/null; docker run -dq -p 81:5000 a python b.py > /dev/null
    sleep 5; curl -s -b 'x=1; y=a=b' localhost localhost:81`);
  expect(out).toBe('{"x":"1","y":"a=b"}a=b');
});
