// A rollback of `swarmscope deploy` is as gentle as Docker's own, and stops a failed job, on real engines. They also compare a secret.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

const onManager = { endpoint_mode: 'dnsrr', placement: { constraints: ['node.role==manager'] } };

/** The releases talk through a volume, so no plan can foresee a failure. */
const onData = (tag, script, deploy) => ({
  image: `acme/web:${tag}`,
  command: ['sh', '-c', `trap exit TERM; ${script}`],
  volumes: ['data:/data'],
  deploy: { ...onManager, ...deploy },
});
const serve = 'sleep 9999 & wait';

/** The engine's own rollback serves if the previous spec is the target. A second release in between rules that out. */
const ways = { engine: [{}], paced: [{}, { again: 'yes' }] };

export default async function test(swarm, step) {
  const deploy = (stack, ...args) =>
    swarm.swarmscope('deploy', '--yes', '--min-uptime', '3s', '--stack', stack, ...args);
  const write = (stack, services) => swarm.write(`${stack}.yml`, JSON.stringify({ services, volumes: { data: {} } }));
  const inspect = async (name) => JSON.parse(await swarm.docker('service', 'inspect', name))[0];

  async function listTasks(name) {
    const lines = await swarm.docker('service', 'ps', '--no-trunc', '--format', '{{.Image}} {{.CurrentState}}', name);
    return lines.trim().split('\n');
  }

  async function release(stack, services) {
    const { status, out, err } = await deploy(stack, write(stack, services));
    assert.equal(status, 0, out + err);
  }

  async function releaseBoth(stack, scripts, settings, laterLabels) {
    await release(stack, { web: onData(1, `${scripts[0]}; ${serve}`, settings) });
    for (const labels of laterLabels)
      await release(stack, { web: onData(2, `${scripts[1]}; ${serve}`, { ...settings, labels }) });
  }

  for (const [way, laterLabels] of Object.entries(ways)) {
    await step(`a rollback that pauses leaves the other tasks serving (${way})`, async () => {
      const stack = `paused-${way}`;
      const rollback_config = { parallelism: 1, delay: '5s', monitor: '5s', failure_action: 'pause' };
      const settings = { replicas: 4, update_config: { parallelism: 0 }, rollback_config };
      await releaseBoth(stack, ['test -e /data/converted && exit 1', 'touch /data/converted'], settings, laterLabels);

      for (const attempt of ['first', 'second']) {
        const { status, out, err } = await deploy(stack, '--rollback', '--to', '1');
        assert.equal(status, 1, `${attempt}: ${out}${err}`);
        assert.doesNotMatch(err, /is back/);
      }

      await sleep(12_000);
      const serving = (await listTasks(`${stack}_web`)).filter((line) => line.startsWith('acme/web:2 Running'));
      assert.equal(serving.length, 3);
      await swarm.docker('stack', 'rm', stack);
    });

    await step(`the engine doesn't reverse a rollback whose task fails once (${way})`, async () => {
      const stack = `reversed-${way}`;
      const settings = { replicas: 2, update_config: { failure_action: 'rollback', monitor: '6s' } };
      const scripts = ['if test -e /data/pid; then rm /data/pid; exit 1; fi', 'touch /data/pid'];
      await releaseBoth(stack, scripts, settings, laterLabels);

      const { out, err } = await deploy(stack, '--rollback', '--to', '1');
      await sleep(12_000);
      assert.equal((await inspect(`${stack}_web`)).Spec.TaskTemplate.ContainerSpec.Image, 'acme/web:1', out + err);
      await swarm.docker('stack', 'rm', stack);
    });

    await step(`a rollback that works ends with its release's own spec (${way})`, async () => {
      const stack = `back-${way}`;
      const settings = { replicas: 2, update_config: { parallelism: 0, delay: '1s' } };
      await releaseBoth(stack, ['true', 'true'], settings, laterLabels);

      const { status, out, err } = await deploy(stack, '--rollback', '--to', '1');
      assert.equal(status, 0, out + err);
      const { Spec, UpdateStatus } = await inspect(`${stack}_web`);
      assert.deepEqual([Spec.TaskTemplate.ContainerSpec.Image, Spec.UpdateConfig.Delay], ['acme/web:1', 1e9]);
      assert.equal(UpdateStatus?.State === 'rollback_completed', way === 'engine');
      await swarm.docker('stack', 'rm', stack);
    });
  }

  await step('the engine tells whether a secret has changed, and the question changes nothing', async () => {
    const file = { services: { web: { ...onData(1, serve), secrets: ['key'] } }, secrets: { key: { file: 'key' } } };
    const path = swarm.write('keyed.yml', JSON.stringify({ ...file, volumes: { data: {} } }));
    async function deployWith(contents) {
      swarm.write('key', contents);
      const { status, out, err } = await deploy('keyed', path);
      assert.equal(status, 0, out + err);

      const ids = (await swarm.docker('secret', 'ls', '--quiet')).trim().split('\n');
      const secrets = JSON.parse(await swarm.docker('secret', 'inspect', ...ids));
      return secrets.map(({ Spec, Version }) => `${Spec.Name} ${Version.Index}`).sort();
    }

    const first = await deployWith('one\n');
    assert.deepEqual(await deployWith('one\n'), first);
    assert.deepEqual(await deployWith('one\r\n'), first);
    assert.match((await deployWith('two\n')).join(), /^keyed_key \d+,keyed_key_v2 \d+$/);
    await swarm.docker('stack', 'rm', 'keyed');
  });

  await step('a failed migration stops trying after the rollback', async () => {
    const files = (tag) => ({
      web: { ...onData(tag, serve), depends_on: ['migrate'] },
      migrate: onData(tag, 'test -e /data/lock && exit 1; touch /data/lock', { mode: 'replicated-job' }),
    });
    await release('job', files(1));
    const guarded = ['--failure-action', 'rollback', '--grace-period', '10s', write('job', files(2))];
    const { status, out, err } = await deploy('job', ...guarded);
    assert.equal(status, 1, out + err);
    assert.match(err, /job is back at release 1/, out + err);

    await swarm.docker('run', '--rm', '--network', 'none', '--volume', 'job_data:/data', 'alpine', 'rm', '/data/lock');
    await sleep(15_000);
    const completed = (await listTasks('job_migrate')).filter((line) => line.includes('Complete'));
    assert.deepEqual(
      completed.map((line) => line.split(' ')[0]),
      ['acme/web:1'],
    );

    await release('job', files(2));
    assert.ok((await listTasks('job_migrate')).some((line) => line.startsWith('acme/web:2 Complete')));
  });
}
