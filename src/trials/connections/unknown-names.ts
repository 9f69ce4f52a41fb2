// Explains a name that no service on the client's networks has, as far as the other services in view can.
import type { Service } from '../../api';
import { say } from '../../formats/message';
import { placeName } from '../../formats/place';
import { stackOf } from '../../observation/observation';
import { shortList } from '../../observation/swarm-problem';
import { unknownName } from '../../rules/names/unknown-name';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { isWantedServer } from '../../stack/checks/discovery/wanted-server';
import { shortName } from '../../stack/convert/namespace';
import type { Declared } from './collect';
import { connectionsOf } from './collect';
import type { Outcome } from './connection';
import type { CopyView } from './copy-view';
import { decidedBy, notChecked } from './outcomes';

export const mayBeOutside = (host: string): Outcome =>
  notChecked(
    say(
      'No service has the name {0}. It may be the name of a standalone container, or of a host outside the swarm.',
      host,
    ),
    unknownName.code,
    'add-stack',
  );

/** Says which services have a name on other networks. The result stays open, because something unseen may have it too. */
export function findNameElsewhere(copy: CopyView, client: Service, host: string): Outcome | undefined {
  const owners = copy.names.ownersOf(host).filter((owner) => owner !== client && !copy.sharesNetwork(client, owner));
  const networks = new Set(owners.flatMap((owner) => copy.networksOf(owner).map(({ Spec }) => Spec.Name)));
  if (networks.size === 0) return undefined;

  const { Name } = client.Spec;
  const cause = say(
    'No service on the networks of {0} has the name {1}. It belongs to {2}, on {3}.',
    Name,
    host,
    shortList(owners.map(({ Spec }) => Spec.Name).sort()),
    shortList([...networks].sort()),
  );
  return decidedBy(
    say('If {0} means that service, put both on the same network.', Name),
    notChecked(cause, unknownName.code),
  );
}

/** Names the service that a client probably means: the only server of its protocol nearby, if that has no client. */
export function offerUnusedServer(copy: CopyView, connection: Declared, outcome: Outcome): Outcome {
  const { service, host, port, declaredIn, detail } = connection;
  if (outcome.code !== unknownName.code || outcome.result !== 'not checked' || host.includes('.')) return outcome;

  const client = copy.service(service);
  const address = { port, scheme: detail?.protocol, variable: placeName(declaredIn) };
  const [server, rival] = copy.names.services.filter((other) => {
    const [task] = copy.tasksOf(other.Spec.Name);
    const facts = imageFacts(task?.container.definition ?? other.Spec.TaskTemplate.ContainerSpec?.Image);
    return other !== client && copy.sharesNetwork(client, other) && isWantedServer(address, facts);
  });
  if (!server || rival || hasClient(copy, server)) return outcome;

  const stack = stackOf(server);
  const { Name } = server.Spec;
  const cause = say(
    'No service on the networks of {0} has the name {1}. The only such server there is {2}, which has no client.',
    service,
    host,
    Name,
  );
  const meant = stack !== undefined && stack === stackOf(client) ? shortName(stack, Name) : Name;
  return decidedBy(say('Use the name {0}.', meant), notChecked(cause, unknownName.code));
}

function hasClient(copy: CopyView, server: Service): boolean {
  const callsServer = (client: Service) =>
    connectionsOf(copy, client).some(({ host }) => copy.names.near(client, host).includes(server));
  return copy.names.services.some((client) => client !== server && callsServer(client));
}
