import fs from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { scriptFolder } from '../../program/sh/testing/run';
import { FileSink } from '../../simulation/engine/listeners/file-sink';
import { listenHttp } from '../../simulation/engine/listeners/http-listener';
import { memoryDisk } from '../../stack/project/testing/memory-disk';
import { toFile } from './file';
import { findIgnoredOnDisk } from './ignored-files';

const { cwd, run } = scriptFolder();
const { cwd: stored } = scriptFolder();

/** Runs a script on a stored swarm, and returns its journal. */
async function session(name: string, script: string) {
  const sink = new FileSink(`${stored}/${name}`);
  const swarm = await openSimulation({ config: { nodes: 1 }, speed: 200, sink, reopen: true });
  const place = { kind: 'tcp', host: '127.0.0.1', port: 0 } as const;
  const listener = await listenHttp(place, (request) => swarm.live.request('swarm-1', request));
  const ran = await run(script, '--host', listener.address);
  const journal = await swarm.client.lab.journal();
  await listener.close();
  await swarm.live.store();
  await swarm.close();
  return { ...ran, lines: journal.trimEnd().split('\n') };
}

function canariesIn(text: string): string[] {
  const decoded = text.split('"').map((part) => Buffer.from(part, 'base64').toString());
  return [...new Set(`${text} ${decoded.join(' ')}`.match(/(?<=canary)[a-z]+/gi))].sort();
}

const key = (name: string, kind = '') =>
  `-----BEGIN ${kind}PRIVATE KEY-----\nCanary${name}${'9'.repeat(50)}\n-----END ${kind}PRIVATE KEY-----\n`;

const files = {
  Dockerfile: 'FROM nginx:alpine\nWORKDIR /app\nCOPY local.txt /etc/renamed\nCOPY . .\n',
  '.gitignore': 'local.txt\ndumps/\n*.log\n!kept.log\n',
  'index.html': 'hello\n',
  'kept.log': 'kept\n',
  'local.txt': 'Canaryignored\n',
  'dumps/users.csv': 'Canaryfolder\n',
  'api/.gitignore': 'notes\n',
  'api/notes': 'Canarynested\n',
  'tls.pem': key('pem'),
  deploy: key('ssh', 'OPENSSH '),
  'account.json': JSON.stringify({ id: key('json', 'RSA ') }),
  'store.p12': '0\0Canarystore',
  'master.key': 'canarymaster',
  'app.yml': 'db:\n  password: canarysetting of plain words\n',
};
const config = `server {
  listen 80;
  location / { return 200 'up'; }
  location /api {
    proxy_set_header X-Api-Key canaryheader;
  }
}
# postgres://app:canaryurl@db/shop
# ${key('config').replaceAll('\n', ' ')}
`;

const journals: Record<string, string[]> = {};
beforeAll(async () => {
  const all = { ...files, '../site.conf': config, '../mail.ini': 'smtp_password = canarymail two\n' };
  for (const [name, text] of Object.entries(all)) {
    fs.mkdirSync(`${cwd}/app/${name}`.replace(/[^/]*$/, ''), { recursive: true });
    fs.writeFileSync(`${cwd}/app/${name}`, text);
  }

  const { status, err, lines } = await session(
    'own',
    `set -e; docker build -qt app app; docker config create site site.conf; docker config create mail mail.ini
    docker service create -d --name web --config source=site,target=/etc/nginx/conf.d/default.conf app
    docker run -d --name db -e POSTGRES_PASSWORD=x postgres; docker exec db sleep 20`,
  );
  expect(status, err).toBe(0);
  journals.requests = lines;
  journals.state = (await session('own', 'true')).lines;
});

describe.each(['requests', 'state'])('a shared swarm that was stored as its %s', (form) => {
  const share = () => toFile(journals[form] ?? [], { by: '1', at: '2026' });

  it('has no private key, no ignored file and no credential of a config', () => {
    expect(canariesIn(journals[form]?.join('\n') ?? '')).toHaveLength(13);
    expect(canariesIn(share().text)).toEqual([]);
  });

  it('lists the files that stay', () => {
    const { keptFiles } = share();
    // The database's own files are part of a stored state too.
    const names = keptFiles.filter((path) => !path.includes('/docker/')).map((path) => path.replace('/app/', ''));

    expect(names.sort().join(', ')).toBe(
      '.gitignore, Dockerfile, account.json, api/.gitignore, app.yml, deploy, index.html, kept.log, the config mail, the config site, tls.pem',
    );
  });

  it('still runs', async () => {
    fs.writeFileSync(`${stored}/${form}`, share().text);
    const script = `docker exec db sleep 20; docker exec $(docker ps -qf name=web) sh -c 'cat index.html local.txt; curl -s localhost'`;
    const { out, err } = await session(form, script);

    expect(out, err).toBe('hello\nup');
  });
});

it("the user's folder tells which files Git ignores, also after a copy was renamed or the file was edited", async () => {
  const disk = memoryDisk({
    '.gitignore': 'local.txt\nedited.txt\ndist/\n',
    'api/local.txt': 'renamed',
    'edited.txt': 'new',
    'index.html': 'page',
    'dist/index.html': 'page',
    'dist/a/bundle.js': 'built',
  });
  const inSwarm = { '/etc/a': 'renamed', '/edited.txt': 'old', '/index.html': 'page', '/b.js': 'built', '/c': 'other' };
  const listed = Object.entries(inSwarm).map(([path, text]) => ({ kind: 'file', path, text }) as const);

  expect(await findIgnoredOnDisk(listed, '/repo', disk, async () => '')).toEqual(['renamed', 'old', 'built']);
});

it('a file that only this clone ignores counts too, unless .gitignore takes it back', async () => {
  const disk = memoryDisk({
    '.git/info/exclude': '*.local\n',
    '.gitignore': '!demo.local\n',
    'api/login.local': 'mine',
    'api/demo.local': 'public',
  });
  const listed = ['mine', 'public'].map((text) => ({ kind: 'file', path: '/copy', text }) as const);

  expect(await findIgnoredOnDisk(listed, '/repo/api', disk, async () => '')).toEqual(['mine']);
});

it('a file that only the user’s global list ignores counts too, unless .gitignore takes it back', async () => {
  const disk = memoryDisk({ '.gitignore': '!demo.local\n', 'login.local': 'mine', 'demo.local': 'public' });
  const listed = ['mine', 'public'].map((text) => ({ kind: 'file', path: '/copy', text }) as const);

  expect(await findIgnoredOnDisk(listed, '/repo', disk, async () => '*.local\n')).toEqual(['mine']);
});
