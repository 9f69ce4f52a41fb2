import { expect, it } from 'vitest';
import { complaintIn, listenerIn, reportsSuccess } from './signs';

it.each([
  ['GET /orders 500 getaddrinfo EAI_AGAIN store-db', 'unresolved', 'store-db'],
  ['dial tcp: lookup db on 127.0.0.11:53: no such host', 'unresolved', 'db'],
  ['could not translate host name "db" to address: Name or service not known', 'unresolved', 'db'],
  ['java.net.UnknownHostException: db', 'unresolved', 'db'],
  ["wget: bad address 'db'", 'unresolved', 'db'],
  ["wget: bad address 'db:5432'", 'unresolved', 'db'],
  ['Error -2 connecting to db:6379. Name or service not known.', 'unresolved', 'db'],
  ['php_network_getaddresses: getaddrinfo for db failed: Try again', 'unresolved', 'db'],
  ['curl: (6) Could not resolve host: db', 'unresolved', 'db'],
  ['db could not be resolved (3: Host not found)', 'unresolved', 'db'],
  ['Error: connect ECONNREFUSED 10.0.1.5:5432', 'refused', '10.0.1.5'],
  ['connection to server at "db" (10.0.1.5), port 5432 failed: Connection refused', 'refused', 'db'],
  ["wget: can't connect to remote host (10.0.1.5): Connection refused", 'refused', '10.0.1.5'],
  ['connect() failed (111: Connection refused), upstream: "http://10.0.1.5:80/"', 'refused', '10.0.1.5'],
])('reads the complaint %s', (line, kind, host) => {
  expect(complaintIn(line)).toMatchObject({
    kind,
    addresses: expect.arrayContaining([expect.objectContaining({ host })]),
  });
});

it("doesn't take a logger's name for a host", () => {
  const hosts = complaintIn('db: error: getaddrinfo ENOTFOUND stats.example.com')?.addresses.map(({ host }) => host);
  expect(hosts).toEqual(['stats.example.com']);
  expect(complaintIn('ERROR db: duplicate key value violates unique constraint')?.addresses).toEqual([]);
});

it.each([
  ['listening on port 3000', 3000],
  ['[INFO] Listening at: http://0.0.0.0:8000 (1)', 8000],
  ['Uvicorn running on http://0.0.0.0:8000 (Press CTRL+C to quit)', 8000],
  ['Now listening on: http://[::]:8080', 8080],
  ['Tomcat started on port(s): 8080 (http)', 8080],
  ['listening on :9000', 9000],
  ['Server listening on 4000', 4000],
  ['listening on IPv4 address "0.0.0.0", port 5432', 5432],
  ['Serving HTTP on 0.0.0.0 port 8000', 8000],
  ['Listening on http://127.0.0.1:8000', 8000],
  ['Job started at 12:30', undefined],
  ['Server started at 2027-01-01T12:30:00', undefined],
  ['running on 16 cores', undefined],
])('reads the port in %s', (line, port) => {
  expect(listenerIn(line)?.port).toBe(port);
});

it('takes only a plain success for the end of a complaint', () => {
  expect(reportsSuccess('Connected to redis', ['redis'])).toBe(true);
  expect(reportsSuccess('not connected to redis', ['redis'])).toBe(false);
  expect(reportsSuccess('Connected to postgres', ['redis'])).toBe(false);
});

it.each([
  ['connect ECONNREFUSED DB:5432', 5432],
  ['connection to server at "db", port 5433 failed: Connection refused', 5433],
  ['getaddrinfo ENOTFOUND db', undefined],
])('reads the port that %s complains about', (line, port) => {
  expect(complaintIn(line)?.addresses).toContainEqual({ host: 'db', port });
});

it("takes a client's question about its server for no listener", () => {
  expect(listenerIn('Connection refused. Is it running on port 5432')).toBeUndefined();
});
