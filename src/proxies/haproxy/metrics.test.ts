import { expect, it } from 'vitest';
import { scriptFolder } from '../../program/sh/testing/run';

const { run } = scriptFolder();

it('HAProxy exports the states of its frontends, backends and servers as Prometheus metrics', async () => {
  const { out } =
    await run(`printf '%s\\n' defaults 'mode http' 'listen web' 'bind *:80' 'server one 127.0.0.1:81 check' \\
      'http-request use-service prometheus-exporter if { path /metrics }' > h.cfg
    docker run -dq -p 80:80 -v $PWD/h.cfg:/usr/local/etc/haproxy/haproxy.cfg haproxy > /dev/null; sleep 5
    curl -s localhost/metrics | grep 'status.* 1$'`);
  expect(out.split('\n')).toEqual([
    'haproxy_frontend_status{proxy="web",state="UP"} 1',
    'haproxy_backend_status{proxy="web",state="DOWN"} 1',
    'haproxy_server_status{proxy="web",server="one",state="DOWN"} 1',
    '',
  ]);
});
