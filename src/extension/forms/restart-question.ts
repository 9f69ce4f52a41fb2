import type { ServiceSpec } from '../../api';
import { withForceUpdate } from '../../api/spec-edits';
import { t } from '../../views/model/l10n';
import type { WizardQuestion } from '../wizard/wizard';

/** Returns the question for `--force`. Its last answer counts, since each starts from the running spec. */
export function restartQuestion(running: ServiceSpec): WizardQuestion<ServiceSpec> {
  return {
    kind: 'pick',
    title: t('Restart all tasks'),
    prompt: t('Replace all tasks, even if their settings stay the same'),
    items: () => [
      { label: t('yes'), value: 'yes' },
      { label: t('no'), value: 'no' },
    ],
    value: () => ['yes'],
    write([answer], spec) {
      const { ForceUpdate } = (answer === 'yes' ? withForceUpdate(running) : running).TaskTemplate;
      return { ...spec, TaskTemplate: { ...spec.TaskTemplate, ForceUpdate } };
    },
  };
}
