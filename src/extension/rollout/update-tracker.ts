import type { Service } from '../../api';
import { isUpdating } from '../../observation/observation';
import { t } from '../../views/model/l10n';
import { nodeName } from '../../views/model/rows/task-rows';
import type { App } from '../app';
import { setStatusPart } from '../status-bar';
import type { UpdateHistory } from './model/rollout-chart';
import { UpdateRecorder } from './model/update-recorder';

/** The number of services whose last update stays recorded. */
const maxRecorded = 50;

/** A change that has started no update after this many wall milliseconds replaces no task. */
const startTimeout = 5_000;
const startInterval = 100;

/** Records updates as they happen, for later viewing, and shows running ones in the status bar. */
export class UpdateTracker {
  readonly #app: App;
  readonly #recorders = new Map<string, UpdateRecorder>();
  #course = '';

  constructor(app: App) {
    this.#app = app;
    const stop = app.model.onDidChange((change) => {
      this.#forgetOtherCourse();
      for (const id of change.services) {
        const service = app.model.objects.services.get(id);
        if (service?.UpdateStatus && (isUpdating(service) || this.#recorders.has(id))) this.#record(service);
      }
      this.#show();
    });
    app.context.subscriptions.push({ dispose: stop });
  }

  /** Returns the history of a service's running or last update, if it had one. */
  history(service: Service): UpdateHistory | undefined {
    return this.#record(service)?.history(this.#app.model.now());
  }

  /** Returns true as soon as the model has an update that didn't start at `previous`, or false if none follows. */
  async waitForUpdate(id: string, previous: string | undefined): Promise<boolean> {
    for (let waited = 0; waited < startTimeout; waited += startInterval) {
      const started = this.#app.model.objects.services.get(id)?.UpdateStatus?.StartedAt;
      if (started !== undefined && started !== previous) return true;

      await new Promise((done) => setTimeout(done, startInterval));
    }
    return false;
  }

  /** Drops the recordings after an Undo or a jump in time, since they may hold what hasn't happened there. */
  #forgetOtherCourse(): void {
    const { objects, clock } = this.#app.model;
    const course = `${objects.generation} ${clock?.present ? clock.now : 'now'}`;
    if (course !== this.#course) this.#recorders.clear();
    this.#course = course;
  }

  #record(service: Service): UpdateRecorder | undefined {
    this.#forgetOtherCourse();
    const started = service.UpdateStatus?.StartedAt;
    if (!started) return undefined;
    const { model } = this.#app;
    let recorder = this.#recorders.get(service.ID);
    if (recorder?.started !== started) {
      recorder = new UpdateRecorder(started);
      this.#recorders.delete(service.ID);
      this.#recorders.set(service.ID, recorder);
      const [oldest] = this.#recorders.keys();
      if (this.#recorders.size > maxRecorded) this.#recorders.delete(oldest!);
    }
    recorder.record(service, model.objects.tasksOfService(service.ID), (id) => nodeName(model, id));
    return recorder;
  }

  #show(): void {
    const moving = [...this.#recorders.keys()].flatMap((id) => {
      const service = this.#app.model.objects.services.get(id);
      return service && isUpdating(service) ? [service] : [];
    });
    const [first] = moving;
    setStatusPart(
      'updates',
      first && {
        icon: 'sync',
        text: moving.length === 1 ? first.Spec.Name : t('{0} updates', moving.length),
        command: {
          command: 'swarmscope.showRollout',
          title: t('Watch the update of {0}', first.Spec.Name),
          arguments: [{ service: first.ID, view: 'past' }],
        },
      },
    );
  }
}
