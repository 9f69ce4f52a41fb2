import type { ServiceSpec } from '../../api';
import { emptyService, replaceNetworks, withMode } from '../../views/model/forms/spec';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { converge, showConvergence } from '../ui/convergence';
import { quickInput } from '../wizard/quick-input';
import { runWizard } from '../wizard/wizard';
import type { CommandInput } from './command';
import { formTitle } from './command';
import type { ServiceResponse } from './send-service';
import { sendService } from './send-service';
import { createQuestions, withFields } from './service-questions';

/**
 * Runs `docker service create`. Shows a wizard, or takes a spec, `{ spec }`, or the command line's fields (`name,
 * image, mode, replicas, networks, endpointMode, publish, env, args, constraints, updateDelay ...`). With `wait: true`
 * it resolves when the service has converged.
 */
export async function createService(app: App, input: CommandInput): Promise<ServiceResponse | undefined> {
  const client = app.session.clientForCommand();
  if (input.form) {
    const created = await sendService(app, client, await specOf(app, input.form), input.sender);
    if (created && input.flag('wait')) await converge(app, [created.ID]);
    return created;
  }
  const { resolvesImage, newNetworks, ...form } = createQuestions(app);
  return runWizard<ServiceSpec, ServiceResponse | undefined>(quickInput, {
    title: formTitle(app, t('Create Service')),
    ...form,
    finish: (spec) =>
      sendService(app, client, spec, {
        ...input.sender,
        resolvesImage: resolvesImage(),
        networks: newNetworks(spec),
        after: ({ ID }) => showConvergence(app, ID, t('Creating {0}', spec.Name || t('the service'))),
      }),
  });
}

async function specOf(app: App, form: Readonly<Record<string, unknown>>): Promise<ServiceSpec> {
  if (typeof form.spec === 'object') return form.spec as ServiceSpec;
  if (typeof form.TaskTemplate === 'object') return form as unknown as ServiceSpec;
  const empty = emptyService(typeof form.name === 'string' ? form.name : '');
  const mode = withMode(empty, form.mode === 'global' ? 'global' : 'replicated');
  const spec = await withFields(app, mode, form);
  const networks = Array.isArray(form.networks) ? form.networks.map(String) : [];
  return networks.length > 0 ? replaceNetworks(spec, networks) : spec;
}
