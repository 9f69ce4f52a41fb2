import type * as vscode from 'vscode';
import type { Service } from '../../api';
import { t } from '../../views/model/l10n';
import { nodeName } from '../../views/model/task-rows';
import type { App } from '../app';
import { setStatusPart } from '../status-bar';
import type { Story } from './model/film';
import { Follower } from './model/follower';

/** The number of services whose last update stays recorded. */
const mostRemembered = 50;

const goesOn = ({ UpdateStatus }: Service): boolean => /^(updating|rollback_started)$/.test(UpdateStatus?.State ?? '');

/** Records updates as they happen, for later viewing, and shows running ones in the status bar. */
export class Updates implements vscode.Disposable {
  readonly #app: App;
  readonly #followers = new Map<string, Follower>();
  readonly #disposables: vscode.Disposable[];

  constructor(app: App) {
    this.#app = app;
    this.#disposables = [
      {
        dispose: app.model.onDidChange((change) => {
          if (app.model.state !== 'running') this.#followers.clear();
          for (const id of change.services) {
            const service = app.model.objects.services.get(id);
            if (service?.UpdateStatus && (goesOn(service) || this.#followers.has(id))) this.#look(service);
          }
          this.#show();
        }),
      },
    ];
  }

  /** Returns the history of a service's running or last update, if it had one. */
  story(service: Service): Story | undefined {
    return this.#look(service)?.story(this.#app.model.now());
  }

  #look(service: Service): Follower | undefined {
    const started = service.UpdateStatus?.StartedAt;
    if (!started) return undefined;
    const { model } = this.#app;
    let follower = this.#followers.get(service.ID);
    if (follower?.started !== started) {
      follower = new Follower(started);
      this.#followers.delete(service.ID);
      this.#followers.set(service.ID, follower);
      const [oldest] = this.#followers.keys();
      if (this.#followers.size > mostRemembered) this.#followers.delete(oldest!);
    }
    follower.look(service, model.objects.tasksOfService(service.ID), (id) => nodeName(model, id));
    return follower;
  }

  #show(): void {
    const moving = [...this.#followers.keys()].flatMap((id) => {
      const service = this.#app.model.objects.services.get(id);
      return service && goesOn(service) ? [service] : [];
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

  dispose(): void {
    for (const disposable of this.#disposables) disposable.dispose();
  }
}
