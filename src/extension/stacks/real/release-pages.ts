// The tabs that list a stack's releases on a real swarm.
import * as vscode from 'vscode';
import { messageOf } from '../../../api/errors';
import type { EngineClient } from '../../../client/engine-client';
import type { ListedRelease } from '../../../deploy/list-releases';
import { readHistories } from '../../../deploy/session';
import { shownText } from '../../../formats/credentials';
import { stackOf } from '../../../observation/observation';
import { isRecordName } from '../../../stack/releases/labels';
import { t } from '../../../views/model/l10n';
import type { App } from '../../app';
import type { Offer } from '../../commands/change-page';
import { offerChange, openPlanPanel } from '../../commands/change-page';
import { trials } from '../../thread/trials';
import { eachSecond } from '../../ui/each-second';
import { notifyProgress } from '../../ui/notify';
import type { StackCall } from '../call';
import { pickRunningStack } from '../pick-running-stack';
import { releasesPage } from './model/releases-page';
import { rollBack } from './roll-back';
import { readSettingsByName } from './settings';
import { onDidRecord, unpack } from './surface';

export class ReleasePages implements vscode.Disposable {
  readonly #pages = new Map<string, ReleasePage>();

  constructor(private readonly app: App) {}

  async show(call: StackCall): Promise<void> {
    const { app } = this;
    if (app.real === undefined) throw new Error(t('Connect to a real swarm first.'));
    if (call.isProgram && call.stack === undefined) throw new Error('"stack" is missing: the name of a stack');

    const stack = call.stack ?? (await pickRunningStack(app));
    if (stack === undefined) return;

    const page = this.#pages.get(stack) ?? new ReleasePage(app, app.real, stack, () => this.#pages.delete(stack));
    this.#pages.set(stack, page);
    page.panel.reveal();
    await page.refresh();
  }

  dispose(): void {
    for (const { panel } of this.#pages.values()) panel.dispose();
  }
}

class ReleasePage {
  readonly panel: vscode.WebviewPanel;
  readonly #client: EngineClient;
  readonly #refreshOffer = offerChange(() => this.refresh());
  /** The button of each release that the page has shown, by the release's number and time. */
  readonly #offers = new Map<string, Offer>();
  #releases: readonly ListedRelease[] = [];
  #failure: string | undefined;
  #drawn: string | undefined;
  /** The versions of the stack's services at the last reading. */
  #versions: string | undefined;
  #reading: Promise<void> | undefined;
  readonly #followSoon = eachSecond(() => this.#follow());
  #isClosed = false;

  constructor(
    private readonly app: App,
    private readonly swarm: string,
    private readonly stack: string,
    onClose: () => void,
  ) {
    this.#client = app.session.clientForCommand();
    this.panel = openPlanPanel(t('Releases of {0}', stack), { viewColumn: vscode.ViewColumn.Active });
    this.panel.iconPath = new vscode.ThemeIcon('history');

    const subscriptions = [
      this.#refreshOffer,
      // The releases belong to this connection, so their page goes with it.
      app.onWillSwitch(() => this.panel.dispose()),
      { dispose: app.model.onDidChange(this.#followSoon) },
      this.panel.onDidChangeViewState(this.#followSoon),
      // Another client's result changes only the record.
      { dispose: app.model.data.onConfigEvent((name) => isRecordName(stack, name) && this.#readAgainSoon()) },
      onDidRecord((recorded) => recorded === stack && this.#readAgainSoon()),
    ];
    this.panel.onDidDispose(() => {
      this.#isClosed = true;
      for (const subscription of [...subscriptions, ...this.#offers.values()]) subscription.dispose();
      onClose();
    });
  }

  refresh(): Promise<void> {
    return notifyProgress({ title: t('Reading the releases of {0}', this.stack), delay: 500 }, () => this.#read());
  }

  #readAgainSoon(): void {
    this.#versions = undefined;
    this.#followSoon();
  }

  /** Reads the swarm again only if the page is in view, and the stack has changed. */
  #follow(): void {
    if (this.#isClosed || this.#reading || !this.panel.visible) return;

    if (this.#versions !== this.#listVersions()) void this.#read();
    else if (this.#drawn !== undefined) this.#draw();
  }

  #listVersions(): string {
    const own = this.app.model.objects.services.values().filter((service) => stackOf(service) === this.stack);
    return own.map(({ Version }) => Version.Index).join();
  }

  /** A large swarm takes long to read, so only one reading runs at a time. */
  #read(): Promise<void> {
    this.#reading ??= this.#readAndDraw().finally(() => {
      this.#reading = undefined;
      this.#followSoon();
    });
    return this.#reading;
  }

  async #readAndDraw(): Promise<void> {
    this.#versions = this.#listVersions();
    const result = await readHistories({ client: this.#client, unpack }, [this.stack])
      .then(([history]) => (history ? trials.run('listReleases', history) : []))
      .catch(messageOf);
    if (this.#isClosed) return;

    this.#failure = typeof result === 'string' ? shownText(result) : undefined;
    if (typeof result !== 'string') this.#releases = result;
    this.#draw();
  }

  #draw(): void {
    const state = { releases: this.#releases, failure: this.#failure, isReadOnly: this.app.readOnly };
    // Replacing the HTML loses the scroll position.
    if (this.#drawn === JSON.stringify(state)) return;

    this.#drawn = JSON.stringify(state);
    this.panel.webview.html = releasesPage({
      ...state,
      stack: this.stack,
      swarm: this.swarm,
      nonce: crypto.randomUUID(),
      refreshLink: this.#refreshOffer.link,
      rollBackLink: (release) => this.#offerRollback(release).link,
    });
  }

  #offerRollback({ number, time }: ListedRelease): Offer {
    const { app, stack } = this;
    const apply = async () => {
      const settings = await readSettingsByName(app, stack);
      await rollBack(app, { client: this.#client, stack, settings, to: { number, time } });
    };

    const key = `${number} ${time}`;
    const offer = this.#offers.get(key) ?? offerChange(apply);
    this.#offers.set(key, offer);
    return offer;
  }
}
