// Finds a name that a client's own stack has, but for which a service of another stack answers.
import type { Service } from '../../api';
import { say } from '../../formats/message';
import { stackOf } from '../../observation/observation';
import { replicasOf } from '../../observation/slots';
import { wrongService } from '../../rules/routes/wrong-service';
import type { TriedConnection } from '../connections/connection';
import { SwarmNames } from '../connections/names';
import { fails } from '../connections/outcomes';

/** The resolver answers from the first of a client's networks that has the name, so the own service gets no request. */
export function withTakenNames(tried: readonly TriedConnection[], services: readonly Service[]): TriedConnection[] {
  const byName = new Map(services.map((service) => [service.Spec.Name, service]));
  let names: SwarmNames | undefined;

  return tried.map((connection) => {
    const { kind, service, host, result, leadsTo = [] } = connection;
    const client = byName.get(service);
    const stack = client && stackOf(client);
    const isForeign = (name: string) => byName.has(name) && stackOf(byName.get(name)!) !== stack;
    const isByName = kind === 'reference' || kind === 'upstream';
    if (!client || !stack || !isByName || result !== 'works' || leadsTo.length === 0 || !leadsTo.every(isForeign))
      return connection;

    names ??= new SwarmNames(services);
    const own = names
      .near(client, host)
      .find((other) => other !== client && stackOf(other) === stack && replicasOf(other) > 0);
    if (!own) return connection;

    const cause = say(
      'The name {0} leads to {1} of another stack instead of {2}, because both have that name on the networks of {3}.',
      host,
      leadsTo.join(', '),
      own.Spec.Name,
      service,
    );
    const fix = say('Use the full name {0}, or rename {1}.', own.Spec.Name, leadsTo.join(', '));
    return { ...connection, ...fails(wrongService.code, cause, fix), isPartial: undefined, nextStep: undefined };
  });
}
