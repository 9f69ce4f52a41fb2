import { expect, it } from 'vitest';
import { problemsOf } from '../check/testing/problems';

const findWith = (service: object, environment: object = { LEVEL: 'debug' }) =>
  problemsOf('container-variable', { services: { app: { image: 'acme/app:1', environment, ...service } } });

it.each([
  { command: 'sh -c "run $LEVEL"' },
  { entrypoint: ['tini', '--', '/bin/bash', '-ec'], command: ['run $LEVEL'] },
  { healthcheck: { test: 'probe $LEVEL' } },
  { healthcheck: { test: ['CMD', 'sh', '-c', 'probe $LEVEL'] } },
])('doubles the dollar sign for the shell in %j', (service) => {
  expect(findWith(service)).toMatchObject([{ fixed: expect.stringContaining('$$LEVEL') }]);
});

it.each([
  { command: 'run $LEVEL' },
  { command: './start.sh -c $LEVEL' },
  { command: 'sh start $LEVEL' },
  { command: 'sh -c run', healthcheck: { test: ['CMD', 'probe', '$LEVEL'] } },
])('asks for the value itself in %j, which no shell expands', (service) => {
  expect(findWith(service)).toMatchObject([{ message: expect.stringContaining('value itself'), fixed: undefined }]);
});

it.each(['LEVEL', 'LEVEL=$LEVEL', 'OTHER=1'])('leaves the variable to the deployer if the service has %s', (pair) => {
  expect(findWith({ command: ['--level=$LEVEL'] }, [pair])).toEqual([]);
});
