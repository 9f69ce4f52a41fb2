// *Roll Back Service*. Docker's rollback swaps two specs, so this command decides on its target before it sends one.
import * as vscode from 'vscode';
import type { Service } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { isRolledBack } from '../../observation/observation';
import { isSameValue, repeatEdit } from '../../trials/run/prepared/edits';
import { readObject } from '../../trials/run/prepared/objects';
import type { Write } from '../../trials/run/prepared/prepare';
import { t } from '../../views/model/l10n';
import {
  canRollBack,
  fingerprintOf,
  listNeededByRollback,
  rollbackLabel,
  rollbackTarget,
} from '../../views/model/rollback';
import { networkName } from '../../views/model/rows/service-rows';
import type { App } from '../app';
import { updateCommand } from '../forms/service-command';
import { notify } from '../ui/notify';
import { trackChange, watchRollout } from './change-service';
import type { CommandInput } from './command';
import { commandTarget } from './command';
import { sendWrite } from './confirm-write';
import { serviceChoices } from './what-fits';

/** Runs `docker service rollback`, which restores the spec from before the last update. */
export async function rollbackService(app: App, input: CommandInput): Promise<{ service: string } | undefined> {
  const client = app.session.clientForCommand();
  const choices = {
    ...serviceChoices(app, canRollBack, t('No service has an earlier version to roll back to.')),
    describe: (id: string) => describeRollback(app, app.model.objects.services.get(id)),
  };
  const object = await commandTarget(app, 'service', input, choices);
  if (!object) return undefined;

  const service = await client.services.inspect(object.id);
  const refusal = input.form ? undefined : findRefusal(service, input.target);
  if (refusal) return void notify('information', refusal);

  const risk = input.form ? undefined : await findRisk(client, service);
  // A button, the picker and a dialog name the target, but a row's menu can't.
  const isUnnamed = input.row && input.target === undefined && app.real === undefined && !risk;
  if (isUnnamed && !(await offerTarget(app, service))) return undefined;

  const confirmation = { ...input.asking(t('Roll back the service {0}?', object.name), t('Roll Back')), risk };
  return sendWrite(app, client, confirmation, rollbackOf(service), () => {
    app.model.touch(object.id);
    watchRollout(app, input, service);

    const title = t('Rolling back {0} to {1}', object.name, rollbackTarget(service));
    return trackChange(app, input, [object.id], title, { isRollback: true });
  });
}

/** Returns the write that leads to the earlier spec of `seen`, whatever has happened since. */
const rollbackOf =
  (seen: Service): Write<{ service: string }> =>
  async ({ services }) => {
    const now = await services.inspect(seen.ID);
    // After somebody else's change, the engine's rollback would lead to the very spec that the user wants to leave.
    const wanted = seen.PreviousSpec && repeatEdit(seen.Spec, seen.PreviousSpec, now.Spec);
    if (!wanted || isSameValue(wanted, now.PreviousSpec))
      await services.update(now.ID, now.Version.Index, now.Spec, { rollback: 'previous' });
    else if (!isSameValue(wanted, now.Spec)) await services.update(now.ID, now.Version.Index, wanted);
    return { service: seen.ID };
  };

/** Says why nothing is sent. `target` is the fingerprint of the spec that a button has promised. */
function findRefusal(service: Service, target: string | undefined): string | undefined {
  const { Name } = service.Spec;
  if (target === fingerprintOf(service.Spec)) return t('{0} already has that version, so nothing was sent.', Name);
  if (target !== undefined && target !== fingerprintOf(service.PreviousSpec))
    return t('{0} has changed since that button was offered, so nothing was sent.', Name);

  if (!service.PreviousSpec) return t('This service has no earlier version to roll back to.');
  if (canRollBack(service)) return undefined;
  return t(
    'The last update of {0} changed no setting, and Docker keeps no version before that. Use Update Image or Update Service.',
    Name,
  );
}

async function findRisk(client: EngineClient, service: Service): Promise<string | undefined> {
  const { Name } = service.Spec;
  const target = rollbackTarget(service);

  const gone: string[] = [];
  for (const kind of ['secret', 'config'] as const)
    for (const { id, name } of listNeededByRollback(service, kind))
      if (!(await readObject(client, `${kind}s`, id))) gone.push(name);

  if (gone.length > 0)
    return t(
      '{0} can’t start after a rollback to {1}, because it needs the removed {2}.',
      Name,
      target,
      gone.join(', '),
    );
  return isRolledBack(service)
    ? t('{0} is rolled back already. Another rollback returns it to {1}, which it has just left.', Name, target)
    : undefined;
}

function describeRollback({ model }: App, service: Service | undefined): Omit<vscode.QuickPickItem, 'label'> {
  if (!service?.PreviousSpec) return {};

  const { shown } = updateCommand(service.Spec, service.PreviousSpec, (id) => networkName(model, id));
  return { description: rollbackLabel(service), ...(shown.includes(' --') && { detail: shown }) };
}

async function offerTarget(app: App, service: Service): Promise<boolean> {
  const item = { label: rollbackLabel(service), detail: describeRollback(app, service).detail };
  const placeHolder = t('Roll back the service {0}?', service.Spec.Name);
  return (await vscode.window.showQuickPick([item], { placeHolder })) !== undefined;
}
