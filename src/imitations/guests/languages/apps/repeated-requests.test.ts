// Tests that repeated requests are cheap to simulate, and still detect changes.
import { expect, it, vi } from 'vitest';
import { LabClient } from '../../../../client/lab-client';
import { scriptFolder } from '../../../../program/sh/testing/run';
import { Python } from '../python/micropython';

const { run } = scriptFolder();

it('a health check that only sends a request starts Python again only when the HTTP status changes', async () => {
  const start = vi.spyOn(Python.prototype, 'start');
  const health = `docker inspect -f '{{.State.Health.Status}}' web`;
  const { out } = await run(`check="import urllib.request as u; u.urlopen('http://127.0.0.1:8000/ok')"
    docker run -qd --name web --health-interval 5s --health-retries 1 --health-cmd "python -c \\"$check\\"" \\
      python:3.12-alpine sh -c 'touch ok; python -m http.server' > /dev/null
    sleep 100; ${health}; docker exec web rm ok; sleep 5; ${health}`);
  expect(out).toBe('healthy\nunhealthy\n');
  expect(start.mock.calls.length).toBeLessThan(4);
});

it('a cached health check still records a single failed response', async () => {
  const { out } =
    await run(`check="require('http').get('http://localhost', (r) => process.exit(r.statusCode == 200 ? 0 : 1))"
    docker run -qd --name web --health-interval 2s --health-cmd "node -e \\"$check\\"" node:20 \\
      node -e "n = 0; require('http').createServer((q, s) => s.writeHead(++n == 3 ? 500 : 200).end()).listen(80)" > /dev/null
    sleep 9; docker inspect -f '{{range .State.Health.Log}}{{.ExitCode}}{{end}}' web`);
  expect(out).toBe('0010\n');
});

it("ab doesn't list the swarm's machines again for each request", async () => {
  const nodes = vi.spyOn(LabClient.prototype, 'nodes');
  const { out } = await run(`docker service create -q -p 80:80 --name web nginx; ab -n 200 -c 10 http://localhost/
    docker service logs web 2>&1 | grep -c ApacheBench`);
  expect(out).toMatch(/\n200\n$/);
  expect(nodes.mock.calls.length).toBeLessThan(30);
});
