import * as vscode from 'vscode';
import type { App } from '../app';
import { offerOnMap } from '../topology/map-offer';
import { showError } from '../ui/errors';
import { breakableLinkOf } from './breakable-link';
import { examples } from './catalogue';

/** Shows a button on the map that repairs an example's connection, for as long as that connection is broken. */
export function registerWayBack(app: App): vscode.Disposable {
  const brokenLink = () => {
    if (app.readOnly || app.model.clock?.present) return undefined;
    return examples.map((example) => breakableLinkOf(app, example)).find((link) => link?.isBroken);
  };
  const repair = async () => brokenLink()?.toggle();
  const run = () => repair().catch((error: unknown) => showError(app.log, error));

  let shown: string | undefined;
  const update = () => {
    const link = brokenLink();
    if (link?.note !== shown) offerOnMap(app, link && { note: link.note, title: link.label, run });
    shown = link?.note;
  };
  return new vscode.Disposable(app.model.onDidChange(update));
}
