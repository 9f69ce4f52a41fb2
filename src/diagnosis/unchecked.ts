import type { Service } from '../api';
import type { Message } from '../formats/message';
import { english, say } from '../formats/message';
import { oneShotLabel } from '../observation/ends';
import { restartedNodes } from '../observation/nodes';
import type { Observation } from '../observation/observation';
import { attachmentsOf, isDown, isJob, tasksByService } from '../observation/observation';
import { networksWithRecords } from '../observation/records';
import { hostnameOf, shortList, standingLimit } from '../observation/swarm-problem';
import { expiryOf } from '../simulation/swarm/ca/authority';
import { stateOf } from './state';

/** Lists the checks of the services and their swarm that couldn't be made with the available data. */
export function uncheckedMessages(swarm: Observation, services: readonly Service[]): Message[] {
  const open = [...Map.groupBy(swarm.unread ?? [], ({ why }) => english(why)).values()].map((group) =>
    say(
      'Some API requests failed ({0}). Run these commands yourself: {1}',
      [group[0]!.why],
      shortList(group.map(({ command }) => command)),
    ),
  );
  if (!swarm.services || !swarm.tasks)
    return [say("Services and their tasks weren't checked. Try again when a manager can list them."), ...open];
  const list = (names: readonly string[], text: (names: string) => Message) =>
    names.length > 0 && open.push(text(shortList(names.toSorted())));

  const states = services.map((service) => ({
    service,
    ...stateOf(service, tasksByService(swarm).get(service.ID) ?? [], swarm),
  }));
  const namesOf = (test: (state: (typeof states)[number]) => boolean) =>
    states.filter(test).map(({ service }) => service.Spec.Name);
  list(
    namesOf(({ kind }) => kind === 'changing'),
    (names) => say('Services that are still starting or updating: {0}. Check again in a minute.', names),
  );
  list(
    namesOf(
      ({ kind, completed, service }) =>
        kind === 'well' &&
        completed > 0 &&
        !isJob(service) &&
        (service.Spec.TaskTemplate.RestartPolicy?.Condition || 'any') !== 'any',
    ),
    (names) =>
      say(
        'These services exited with 0 and count as one-shot jobs: {0}. If one of them should keep running, give it the label {1}=false.',
        names,
        oneShotLabel,
      ),
  );
  list(restartedNodes(swarm).map(hostnameOf), (names) =>
    say(
      "DNS records of other nodes weren't checked, because an engine seems to have just restarted: {0}. Check again in a minute.",
      names,
    ),
  );
  list((swarm.nodes ?? []).filter((node) => node.Status.State !== 'ready' && !isDown(node)).map(hostnameOf), (names) =>
    say("Nodes that haven't reported to the leader yet: {0}. Check again in a minute.", names),
  );

  const used = new Set(services.flatMap(attachmentsOf).map(({ Target }) => Target));
  const heard = new Set(networksWithRecords(swarm));
  const unheard = (swarm.networks ?? []).filter(
    (network) => network.Driver === 'overlay' && used.has(network.Id) && !heard.has(network),
  );
  list(
    unheard.map(({ Name }) => Name),
    (names) =>
      standingLimit(
        say('DNS records on {0}', names),
        say(
          'DNS records on the network {0} weren\'t checked. Only nodes with a task on that network have them. Connect to a manager that runs such a task, or run "docker network inspect -v" on any node that does.',
          names,
        ),
      ),
  );

  const history = swarm.self?.Cluster?.Spec?.Orchestration?.TaskHistoryRetentionLimit ?? 5;
  if (history >= 0 && history < 3)
    open.push(
      say(
        'Crash loops can\'t be detected, because the swarm keeps too few old tasks. Run "docker swarm update --task-history-limit 5".',
      ),
    );
  if (expiryOf(swarm.trustRoot ?? '') === undefined)
    open.push(
      standingLimit(
        say('the root certificate'),
        say(
          'The expiry date of the root certificate wasn\'t checked. On a real swarm, run "docker swarm ca | openssl x509 -noout -enddate".',
        ),
      ),
    );
  return open;
}
