import { expect, it } from 'vitest';
import type { ContainerSpec, ServiceSpec } from '../../api';
import { knownImageNames } from '../../simulation/daemon/images/facts';
import { listRequirements } from '../../views/model/required-variables';
import type { InputRequest, WizardUi } from '../wizard/wizard';
import { runWizard } from '../wizard/wizard';
import { mostRequiredVariables, variableQuestions } from './variable-questions';

/** Answers the questions in turn, and returns them with the container's variables. */
async function fill(container: ContainerSpec, ...answers: string[]) {
  const asked: InputRequest[] = [];
  const ui = {
    input: async (request) => ({ go: 'on', value: answers[asked.push(request) - 1] ?? '' }),
    busy: (_, work) => work(),
  } as WizardUi;

  const state: ServiceSpec = { Name: 'db', TaskTemplate: { ContainerSpec: container } };
  const spec = await runWizard(ui, { title: '', state, questions: variableQuestions(), finish: async (made) => made });
  return { asked, env: spec?.TaskTemplate.ContainerSpec?.Env };
}

it('PostgreSQL gets its password from a masked question, which refuses an empty answer', async () => {
  const { asked, env } = await fill({ Image: 'postgres:17', Env: ['A=1', 'POSTGRES_PASSWORD='] }, 'secret');

  expect(env).toEqual(['A=1', 'POSTGRES_PASSWORD=secret']);
  expect(asked).toMatchObject([{ password: true, prompt: expect.stringContaining('POSTGRES_PASSWORD') }]);
  expect([asked[0]?.check(''), asked[0]?.check('secret')]).toEqual([expect.any(String), undefined]);
});

it('an image with two required variables gets two questions, and only the password is masked', async () => {
  const { asked, env } = await fill({ Image: 'dpage/pgadmin4' }, 'me@example.com', 'secret');

  expect(env).toEqual(['PGADMIN_DEFAULT_EMAIL=me@example.com', 'PGADMIN_DEFAULT_PASSWORD=secret']);
  expect(asked.map(({ password }) => password)).toEqual([undefined, true]);
});

it('the user has to type the value that accepts a licence', async () => {
  const [question] = (await fill({ Image: 'mcr.microsoft.com/mssql/server' }, 'Y')).asked;

  expect(question?.value).toBe('');
  expect([question?.check('no'), question?.check('Y')]).toEqual([expect.any(String), undefined]);
});

it('a database with a volume may go without a password, as it may have data', async () => {
  const Mounts = [{ Type: 'volume', Source: 'data', Target: '/var/lib/postgresql/data' } as const];

  expect((await fill({ Image: 'postgres', Mounts })).asked[0]?.check('')).toBeUndefined();
});

it.each<ContainerSpec>([
  { Image: 'nginx' },
  { Image: 'acme/own' },
  { Image: 'postgres', Env: ['POSTGRES_PASSWORD_FILE=/run/secrets/db'] },
  { Image: 'postgres', Env: ['POSTGRES_HOST_AUTH_METHOD=trust'] },
  { Image: 'postgres', Args: ['sleep', 'infinity'] },
])('%j gets no question', async (container) => {
  expect((await fill(container)).asked).toEqual([]);
});

it('the form has a question for each variable of every known image', () => {
  const counts = knownImageNames.map((Image) => listRequirements({ Image }).length);

  expect(Math.max(...counts)).toBeLessThanOrEqual(mostRequiredVariables);
});
