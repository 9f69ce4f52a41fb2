import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { commandTarget, registerAll } from '../commands/command';
import { oneTab } from '../ui/one-tab';
import { followOutage } from '../ui/outage';
import { RolloutPanel } from './panel';
import { readSavedState } from './protocol';
import { UpdateTracker } from './update-tracker';

/** With `{ after }`, the start time of the previous update, the command shows the next one without taking the focus. */
export function registerRollout(app: App): void {
  const updates = new UpdateTracker(app);
  const tab = oneTab(app, RolloutPanel.viewType, t('Rollout'), (panel, kept) => {
    const banner = followOutage(app, panel.webview);
    panel.onDidDispose(() => banner.dispose());
    return new RolloutPanel(app, updates, panel, readSavedState(kept));
  });
  registerAll(app, [
    {
      id: 'showRollout',
      async run(_app, input) {
        const service = await commandTarget(app, 'service', input);
        if (!service) return undefined;

        const after = input.text('after');
        if (after !== undefined) {
          if (await updates.waitForUpdate(service.id, after)) tab.showAside().show(service.id, 'past');
          return { service: service.id };
        }

        const known = app.model.objects.services.get(service.id);
        if (known?.Spec.Mode?.ReplicatedJob || known?.Spec.Mode?.GlobalJob) {
          throw new Error(
            t('{0} is a job. An update runs the job again, so there is no rolling update to show.', service.name),
          );
        }
        const state = known?.UpdateStatus?.State;
        const moves = state === 'updating' || state === 'rollback_started';
        tab.show().show(service.id, input.text('view') === 'past' || moves ? 'past' : 'plan');
        return { service: service.id };
      },
    },
  ]);
}
