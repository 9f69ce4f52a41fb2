// Outlines a large swarm's map from its specs, so that the user sees it while its first trial runs.

import { say } from '../../formats/message';
import { attachmentsOf } from '../../observation/observation';
import type { Declared } from '../../trials/connections/collect';
import type { TriedConnection } from '../../trials/connections/connection';
import type { SwarmNames } from '../../trials/connections/names';
import { notChecked } from '../../trials/connections/outcomes';
import { mayBeTraefik } from '../../trials/connections/roles';
import { withOutcome } from '../../trials/connections/try-all';
import { untriedCode } from '../topology/protocol';

/** Fewer connections get their results so soon that an outline would only flicker. */
export const minOutlined = 100;

/** Returns the connections as "not checked", each with the servers or the proxy that its spec suggests. */
export function outlineOf(declared: readonly Declared[], names: SwarmNames): TriedConnection[] {
  const untried = notChecked(say('Swarmscope is still testing this connection.'), untriedCode);
  const services = new Map(names.services.map((service) => [service.Spec.Name, service]));
  const proxies = names.services.filter(mayBeTraefik);
  const proxyOn = new Map(proxies.flatMap((proxy) => attachmentsOf(proxy).map(({ Target }) => [Target, proxy])));

  return declared.map((connection) => {
    const own = services.get(connection.service);
    if (!own || connection.kind === 'port') return withOutcome(connection, untried);

    if (connection.kind === 'route') {
      const [proxy] = attachmentsOf(own).flatMap(({ Target }) => proxyOn.get(Target) ?? []);
      return withOutcome(connection, { ...untried, proxy: proxy?.Spec.Name });
    }

    const leadsTo = names.meant(own, connection.host).map(({ Spec }) => Spec.Name);
    return withOutcome(connection, { ...untried, leadsTo });
  });
}
