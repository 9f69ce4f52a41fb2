// Breaks and repairs an example's connection. The state is read from the swarm, so the way back survives a reload.
import { followVersions } from '../../deploy/writes/follow-versions';
import { sendSteps } from '../../views/connections/send-steps';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { Example } from './catalogue';

/**
 * The simulated milliseconds that pass at once after each change. If the server came back before its old task is gone,
 * the nodes would keep its old virtual IP (DISC-53). Its new task may also have to pull the image.
 */
const settlingTime = 30_000;

export interface BreakableLink {
  readonly isBroken: boolean;
  /** The label of the button that calls `toggle`. */
  readonly label: string;
  readonly toggle: () => Promise<void>;
}

/** Returns the link of a running example, if it has one. */
export function breakableLinkOf(
  { client, model }: Pick<App, 'client' | 'model'>,
  { id, link }: Example,
): BreakableLink | undefined {
  if (!link || !model.simulated) return undefined;

  const server = model.objects.services.values().find(({ Spec }) => Spec.Name === `${id}_${link.server}`);
  const network = model.objects.networks.values().find(({ Name }) => Name === `${id}_${link.network}`);
  if (!server || !network) return undefined;

  const isBroken = !server.Spec.TaskTemplate.Networks?.some(({ Target }) => Target === network.Id);
  const writer = followVersions(client);
  const disconnect = async () => {
    const { Spec, Version } = await writer.services.inspect(server.ID);
    const Networks = (Spec.TaskTemplate.Networks ?? []).filter(({ Target }) => Target !== network.Id);
    await writer.services.update(server.ID, Version.Index, {
      ...Spec,
      TaskTemplate: { ...Spec.TaskTemplate, Networks },
    });
  };
  const toggle = async () => {
    if (isBroken) await sendSteps(writer, [{ kind: 'network', service: server.Spec.Name, network: network.Name }]);
    else await disconnect();

    await client.lab.step({ milliseconds: settlingTime });
    model.setClock(await client.lab.setClock({ paused: false }));
  };

  return {
    isBroken,
    label: isBroken ? t('Reconnect {0}', link.server) : t('Break a connection'),
    toggle,
  };
}
