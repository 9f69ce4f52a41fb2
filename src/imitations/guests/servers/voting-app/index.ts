// Imitates Docker's example voting app. Its page pushes votes to Redis, and its worker moves them to PostgreSQL.

import type { Guest, HttpReply, Server } from '../../../../simulation/daemon/guest';
import { parsePath, unknownReply } from '../../../../simulation/daemon/guests/http';
import { millisecond, second } from '../../../../simulation/runtime';
import { hashText } from '../../../../simulation/runtime/hash';
import type { HttpRequest, Process, Wait } from '../../../../simulation/unix';
import { hostAddresses, sleep } from '../../../../simulation/unix';
import { databaseQuery } from '../../../../simulation/unix/programs/http/http';
import { formattedTime } from '../../../../simulation/unix/programs/system/date';
import { nextPush } from '../../common/pushes';
import { askRedis } from '../redis/reply';

function redis(process: Process, ...words: string[]) {
  const [address] = hostAddresses(process, 'redis');
  return address === undefined ? undefined : askRedis(process, address, 6_379, words);
}

const headers = { server: 'gunicorn', 'content-type': 'text/html; charset=utf-8' };
const failure = (status: number, title: string): HttpReply => ({
  status,
  headers,
  body: `<!doctype html>\n<html lang=en>\n<title>${status} ${title}</title>\n<h1>${title}</h1>\n`,
});
const escaped = (text: string): string => text.replace(/[<>&"']/g, (sign) => `&#${sign.charCodeAt(0)};`);

class VotePage implements Server {
  #voters = 0;

  constructor(private readonly process: Process) {}

  answer(_port: number, request: HttpRequest): HttpReply {
    const { env, fs, hostname, sim } = this.process;
    const { path } = parsePath(request.path);
    if (path.startsWith('/static/')) return unknownReply;
    if (path !== '/') return failure(404, 'Not Found');
    const half = () =>
      hashText(`${this.#voters++} ${hostname} ${sim.now}`)
        .toString(16)
        .padStart(8, '0');
    const voter = /\bvoter_id=([^;]+)/.exec(request.headers.cookie ?? '')?.[1] ?? (half() + half()).slice(1);
    if (request.method === 'POST') {
      const vote = parsePath(`?${request.body}`).query.get('vote') ?? /name="vote"\r\n\r\n(.*)/.exec(request.body)?.[1];
      if (vote === undefined) return failure(400, 'Bad Request');
      this.process.stderr(`[${formattedTime(sim.now, '%F %T +0000')}] [7] [INFO] Received vote for ${vote}\n`);
      const entry = `{"voter_id": ${JSON.stringify(voter)}, "vote": ${JSON.stringify(vote)}}`;
      if (typeof redis(this.process, 'rpush', 'votes', entry) !== 'number')
        return failure(500, 'Internal Server Error');
    }
    const [first = 'Cats', other = 'Dogs'] = [
      ...(fs.read('/app/app.py') ?? '').matchAll(/^option_[ab] = [^"\n]*"(.*)"/gm),
    ].map(([, name]) => name);
    const [a, b] = [env.get('OPTION_A') ?? first, env.get('OPTION_B') ?? other].map(escaped);
    const body = `<!DOCTYPE html>
<html>
  <head>
    <meta charset="utf-8">
    <title>${a} vs ${b}!</title>
  </head>
  <body>
    <h3>${a} vs ${b}!</h3>
    <form method="POST" action="/">
      <button name="vote" value="a">${a}</button>
      <button name="vote" value="b">${b}</button>
    </form>
    Answered by ${escaped(hostname)}
  </body>
</html>
`;
    return { status: 200, headers: { ...headers, 'set-cookie': `voter_id=${voter}; Path=/` }, body };
  }
}

const makeTable = 'CREATE TABLE IF NOT EXISTS votes (id VARCHAR(255) NOT NULL UNIQUE, vote VARCHAR(255) NOT NULL)';
const quoted = (text: string): string => `'${text.replaceAll("'", "''")}'`;

/** Parses an entry of the Redis list into voter and vote. Returns undefined if it is invalid. */
function voteIn(entry: string): readonly [voter: string, vote: string] | undefined {
  try {
    const { voter_id: voter, vote } = JSON.parse(entry);
    return typeof voter === 'string' && typeof vote === 'string' ? [voter, vote] : undefined;
  } catch {
    return undefined;
  }
}

class VoteWorker implements Server {
  constructor(private readonly process: Process) {}

  answer(): HttpReply {
    return unknownReply;
  }

  *work(): Generator<Wait, undefined, void> {
    const { sim, stdout } = this.process;
    for (;;) {
      yield sleep(sim, 100 * millisecond);
      // Create the table on every turn, as the database may have been replaced.
      while (!this.#run(makeTable)) {
        stdout('Waiting for db\n');
        yield sleep(sim, second);
      }
      const entry = redis(this.process, 'lpop', 'votes');
      if (typeof entry !== 'string') yield entry === undefined ? sleep(sim, 5 * second) : nextPush(sim);
      const found = typeof entry === 'string' && voteIn(entry);
      if (!found) continue;
      stdout(`Processing vote for '${found[1]}' by '${found[0]}'\n`);
      this.#run(
        `INSERT INTO votes VALUES (${found.map(quoted).join()}) ON CONFLICT (id) DO UPDATE SET vote = EXCLUDED.vote`,
      );
    }
  }

  /** Runs a statement. Returns false if the database is unreachable or rejects the worker's login. */
  #run(body: string): boolean {
    const [address] = hostAddresses(this.process, 'db');
    if (address === undefined) return false;
    const login = { user: 'postgres', authorization: 'postgres', database: 'postgres' };
    const outcome = this.process.http(address, 5_432, databaseQuery('sql', { headers: login, body }));
    return outcome.kind === 'answer' && outcome.status !== 403;
  }
}

export const votingApp: Guest = {
  servers: {
    vote: { open: ({ process }) => new VotePage(process) },
    'vote-worker': { open: ({ process }) => new VoteWorker(process), works: () => true },
  },
};
