// Tests that servers write to the same streams (stdout or stderr) as the real ones, and respond as the catalogue
// describes.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();

it.each([
  ['', 'out: Configuration complete\nerr: start worker processes\nerr: SIGQUIT\n'],
  ['-t', 'out: Configuration complete\nout: start worker processes\nout: SIGQUIT\n'],
])("nginx's notices go to stderr, or to stdout with a terminal: run -d %s", async (flag, lines) => {
  const { out } = await run(`docker run -d ${flag} --name web nginx > /dev/null; sleep 3; docker stop web > /dev/null
    docker logs web > out 2> err; grep -oE 'Configuration complete|start worker processes|SIGQUIT' out err | sed 's/:/: /'`);
  expect(out).toBe(lines);
});

it('a redirect defined in the image catalogue is served with its status and body', async () => {
  const { out } = await run(`docker run -d -p 8080:8080 gcr.io/cadvisor/cadvisor > /dev/null; sleep 10
    curl -s -w '%{http_code} %{redirect_url}' localhost:8080/`);
  expect(out).toBe('<a href="/containers/">Temporary Redirect</a>.\n\n307 http://localhost:8080/containers/');
});

it('a server logs when it is ready, and docker logs prints a note if the simulation has no log for it', async () => {
  const { out, err } = await run(`
    docker run -dq --name sql -e ACCEPT_EULA=Y mcr.microsoft.com/mssql/server > /dev/null; docker run -dq --name keeper zookeeper > /dev/null
    docker logs sql | grep -c 'ready for client'; sleep 10; docker logs sql | grep -c 'ready for client'; docker logs keeper`);
  expect(out).toBe('0\n1\n');
  expect(err).toContain('# The simulation has no log of zookeeper');
});

it('a registry with a certificate logs its TLS port, and refuses plain HTTP', async () => {
  const { out } = await run(`
    mkdir tls; openssl req -newkey rsa:2048 -nodes -keyout tls/key -x509 -out tls/crt -subj /CN=own 2> /dev/null
    docker run -dq --name safe -p 443:443 -v $PWD/tls:/tls -e REGISTRY_HTTP_ADDR=:443 -e REGISTRY_HTTP_TLS_CERTIFICATE=/tls/crt -e REGISTRY_HTTP_TLS_KEY=/tls/key registry:2 > /dev/null
    sleep 1; curl -s http://localhost:443/v2/; docker logs safe 2>&1 | grep -o ':443, tls'`);
  expect(out).toBe('Client sent an HTTP request to an HTTPS server.\n:443, tls\n');
});
