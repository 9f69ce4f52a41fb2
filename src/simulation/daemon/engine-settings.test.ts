import { expect, it } from 'vitest';
import { FileSystem } from '../unix/files/file-system';
import { engineSettings, serviceFiles, serviceText } from './engine-settings';

it('engine settings combine daemon.json with the dockerd flags in the systemd unit', () => {
  const files = new FileSystem();
  expect(engineSettings(files)).toEqual({ insecureRegistries: [], mirrors: [], labels: [] });
  files.write(
    serviceFiles[0]!,
    serviceText.replace(/(ExecStart=.*)/, '$1 --insecure-registry=a:5000 \\\n --label x=1'),
  );
  files.write(
    '/etc/systemd/system/docker.service.d/mirror.conf',
    '# --label no=1\nExecStart=dockerd --registry-mirror "http://m"',
  );
  files.write('/etc/docker/daemon.json', '{"insecure-registries": ["10.0.0.0/8"], "labels": ["y=2"]}');
  expect(engineSettings(files)).toEqual({
    insecureRegistries: ['10.0.0.0/8', 'a:5000'],
    mirrors: ['http://m/'],
    labels: ['y=2', 'x=1'],
  });
  files.write('/etc/docker/daemon.json', 'no JSON');
  expect(engineSettings(files).labels).toEqual(['x=1']);
});

it("the engine's metrics port comes from daemon.json or from DOCKER_OPTS", () => {
  const files = new FileSystem();
  files.write('/etc/docker/daemon.json', '{"metrics-addr": "0.0.0.0:9323"}');
  expect(engineSettings(files).metricsPort).toBe(9323);
  files.write('/etc/docker/daemon.json', '{}');
  expect(engineSettings(files).metricsPort).toBeUndefined();
  files.write('/etc/default/docker', 'DOCKER_OPTS="--metrics-addr=127.0.0.1:9324"');
  expect(engineSettings(files).metricsPort).toBe(9324);
});
