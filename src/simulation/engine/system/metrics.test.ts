import { expect, it } from 'vitest';
import { Lab } from '../testing/lab';

it('an engine serves metrics at the metrics-addr of daemon.json, also on its bridge address', async () => {
  const lab = await Lab.create({ nodes: 2 });
  const page = (path: string, host = 'localhost') =>
    lab.must('POST', '/lab/http', { url: `http://${host}:9323${path}`, from: 'swarm-1' });
  expect(await page('/metrics')).toMatchObject({ outcome: 'refused' });
  lab.live.cluster
    .machine('swarm-1')
    .daemon.disk.files.write('/etc/docker/daemon.json', '{"metrics-addr": "0.0.0.0:9323"}');
  await lab.run(5);
  expect(await page('/')).toMatchObject({ status: 404 });
  const { body } = await page('/metrics', '172.17.0.1');
  expect(body).toContain('\nswarm_manager_nodes{state="ready"} 2\n');
  expect(body).toContain('\nswarm_manager_leader 1\n');
  expect(body).toContain('\nengine_daemon_engine_cpus_cpus 2\n');
});
