// The programs of a typical site: `web`, `api`, `migrate` and `worker`. The variable FAULT gives a release its mistake.
import http from 'node:http';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const { FAULT, RELEASE, DATABASE_URL, COLUMN = 'note' } = process.env;
const role = process.argv[2];
process.on('SIGTERM', () => process.exit(0));

function packet(kind, text) {
  const head = Buffer.alloc(4);
  head.writeInt32BE(text.length + 4);
  return Buffer.concat([Buffer.from(kind), head, Buffer.from(text, 'latin1')]);
}

/** Runs one statement on a PostgreSQL that asks for no password. */
async function query(statement) {
  const host = FAULT === 'localhost' ? '127.0.0.1' : new URL(DATABASE_URL).hostname;
  const socket = net.connect(5432, host);
  socket.write(
    Buffer.concat([packet('', '\0\x03\0\0user\0postgres\0\0'), packet('Q', `${statement}\0`), packet('X', '')]),
  );

  const answer = Buffer.concat(await socket.toArray()).toString('latin1');
  const error = /SERROR\0.*?\0M([^\0]*)/s.exec(answer)?.[1];
  if (error) throw new Error(error);
}

function serve(port, answer) {
  const server = http.createServer(async ({ url }, response) => {
    try {
      response.end((await answer(url)) ?? `release ${RELEASE}\n`);
    } catch (error) {
      console.error(`Error: ${error.message}`);
      response.writeHead(500).end();
    }
  });
  server.listen(port, () => console.log(`listening on port ${port}`));
}

if (role === 'web') {
  if (FAULT === 'crash') throw new Error("Cannot find module './routes'");
  await sleep(3_000);
  if (FAULT === 'late-crash') setTimeout(() => JSON.parse('{'), 17_000);

  const cache = [];
  if (FAULT === 'memory') setInterval(() => cache.push(Buffer.alloc(6e6, 1)), 1_000);
  serve(FAULT === 'port' ? 8080 : 3000, (url) => {
    if (FAULT === 'page' && url === '/about')
      throw new TypeError("Cannot read properties of undefined (reading 'team')");
  });
}

if (role === 'api')
  serve(3000, (url) => {
    if (url === '/health' && FAULT === 'unhealthy') throw new Error('the cache is not ready');
    return url === '/health' ? 'ok' : query(`select ${COLUMN} from orders`);
  });

if (role === 'migrate') {
  if (FAULT) await query('alter table odrers add column price int');
  await query(`create table if not exists orders (); alter table orders add column if not exists ${COLUMN} text`);
}

if (role === 'worker') setInterval(() => {}, 1_000);
