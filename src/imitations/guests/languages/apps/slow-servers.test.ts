import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { run } = scriptFolder();

it('curl, wget and ab wait for a slow application behind a proxy, and honour their timeouts', async () => {
  const { out, err } = await run(`mkdir app
    echo "require('http').createServer((_, answer) => setTimeout(() => answer.end('late '), 2000)).listen(80)" > app/a.js
    echo 'server { location / { proxy_pass http://app; } }' > proxy.conf
    { docker network create net
      docker run -d --name app --net net -v $PWD/app:/app --health-cmd 'curl localhost' --health-timeout 1s --health-interval 1s node:22 node /app/a.js
      docker run -d --net net -p 80:80 -v $PWD/proxy.conf:/etc/nginx/conf.d/default.conf nginx; } > /dev/null
    sleep 9; curl -s -w '%{time_total}' localhost | cut -c1-8
    curl -sS -m 1 localhost; echo $?; wget -qO- -T 1 -t 2 localhost; echo $?
    docker run -q --net net alpine wget -qO- -T 1 app; ab -n 4 -c 2 http://localhost/ | grep -o 'tests: *4\\.0'
    docker inspect app -f '{{.State.Health.Status}}'; curl -F a=@absent localhost; echo $?`);
  expect(out).toBe('late 2.0\n28\n4\ntests:   4.0\nunhealthy\n26\n');
  expect(err).toContain(
    'curl: (28) Operation timed out after 1000 milliseconds with 0 bytes received\nwget: download timed out',
  );
});
