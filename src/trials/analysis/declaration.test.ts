import { expect, it } from 'vitest';
import { inCommand, inFile, inLabel, inVariable } from '../../formats/place';
import { readStack } from '../../stack';
import type { Connection } from '../connections/connection';
import { declarationOf } from './declaration';

const files: Readonly<Record<string, string>> = {
  '/p/base.yml': `x-common: &common
  CACHE: redis://redis
services:
  web:
    image: acme/web
    environment:
      <<: *common
      DB: old:5432
    env_file: [web.env]
    command: >
      serve --first api:80
      --second api:81
    ports:
      - 8000-8002:80-82
      - {target: 81, published: 9000}
      - 443
    volumes: [./conf:/etc/app/, /srv/absent:/absent]
    secrets: [dsn]
    deploy:
      labels:
        traefik.http.routers.a.rule: Host(\`a\`)
secrets: {dsn: {file: dsn.txt}}
`,
  '/p/prod.yml': 'services:\r\n  web:\r\n    environment:\r\n      - DB=db:5432\r\n',
  '/p/web.env': '# QUEUE=mq\nQUEUE=amqp://mq\n',
  '/p/dsn.txt': 'db:5432',
  '/p/conf/in/routes.yml': '# api:80\nold: my-api:80\nurl: http://api:80\n  pass $target\n',
};

async function find(given: Partial<Connection>) {
  const read = async (path: string) => {
    if (!files[path]) throw new Error('missing');
    return new TextEncoder().encode(files[path]);
  };
  const loaded = await readStack(['/p/base.yml', '/p/prod.yml'], { folder: '/p', env: {}, read });
  const connection = { kind: 'reference', service: 's_web', declaredIn: inCommand, host: 'api', ...given } as const;
  const found = await declarationOf(connection, { stack: 's', loaded, read });
  if (!found) return undefined;

  const { file, line, start, end } = found;
  return `${file}:${line}:${start} ${files[file]?.split('\n')[line - 1]?.slice(start, end)}`;
}

it.each<[Partial<Connection>, string | undefined]>([
  [{ declaredIn: inVariable('CACHE'), host: 'redis', port: 6379 }, '/p/base.yml:2:17 redis'],
  [{ declaredIn: inVariable('DB'), host: 'db', port: 5432 }, '/p/prod.yml:4:11 db:5432'],
  [{ declaredIn: inVariable('QUEUE'), host: 'mq' }, '/p/web.env:2:13 mq'],
  [{ declaredIn: inCommand, port: 81 }, '/p/base.yml:12:15 api:81'],
  [{ kind: 'port', port: 8001, targetPort: 81 }, '/p/base.yml:14:8 8000-8002:80-82'],
  [{ kind: 'port', port: 9000, targetPort: 81 }, '/p/base.yml:15:8 {target: 81, published: 9000}'],
  [{ kind: 'port', port: 30_000, targetPort: 443 }, '/p/base.yml:16:8 443'],
  [
    { kind: 'route', declaredIn: inLabel('traefik.http.routers.a.rule') },
    '/p/base.yml:21:8 traefik.http.routers.a.rule',
  ],
  [{ kind: 'route', declaredIn: inLabel('traefik.http.routers.gone.rule') }, '/p/prod.yml:2:2 web'],
  [{ declaredIn: inFile('/run/secrets/dsn', 1), host: 'db', port: 5432 }, '/p/dsn.txt:1:0 db:5432'],
  [{ declaredIn: inFile('/etc/app/in/routes.yml'), port: 80 }, '/p/conf/in/routes.yml:3:12 api:80'],
  [{ declaredIn: inFile('/etc/app/in/routes.yml', 4) }, '/p/conf/in/routes.yml:4:2 pass $target'],
  [{ declaredIn: inFile('/absent/a.conf', 2) }, '/p/base.yml:17:32 /srv/absent:/absent'],
  [{ declaredIn: inLabel('QUEUE'), host: 'mq' }, '/p/prod.yml:2:2 web'],
  [{ declaredIn: inVariable('ADDED_LATER') }, '/p/prod.yml:2:2 web'],
  [{ service: 'other_web' }, undefined],
  [{ service: 'web' }, undefined],
])('%j is declared at %s', async (connection, expected) => {
  expect(await find(connection)).toBe(expected);
});
