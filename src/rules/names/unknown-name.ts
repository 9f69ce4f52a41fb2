import { closestSpelling } from '../../formats/spelling';
import { joinSentences } from '../../observation/fixes';
import { attachmentsOf } from '../../observation/observation';
import { nameOwners } from '../../observation/peers';
import { shortList } from '../../observation/swarm-problem';
import { bareName } from '../../stack/checks/discovery/names';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { hasUnknownPart } from '../../stack/compose/unknown';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { LocatedSymptom, Verdict } from '../connection-symptom';
import type { FileFacts } from '../in-files';
import type { ExaminedSwarm } from '../in-swarm';
import { findFormerOwner } from './former-task-name';
import { changeHostTo, levelAtHost, reportAtHost } from './host-problems';
import type { Lookup } from './lookups';
import { listLookups } from './lookups';

export const unknownName: Cause = {
  code: 'unknown-name',
  level: 'harm',
  provenBy: 'files',
  connectionResult: 'fails',
  differsByValue: true,
  mayExplainFailure: true,
  inFiles: checkUnknownNames,
  mayBeSolvedBy: 'include',
  test: testName,
  page: {
    title: 'A host name matches no service',
    what: 'The engine forwards the query to the node’s DNS servers, but they don’t know the name either.',
    rule: 'These names resolve on a network: services, their aliases, and the host names of their containers. With `tasks.` in front, a name resolves to the addresses of all tasks.',
    details: [
      'The connection is "not checked" if a standalone container or a host outside the swarm may have that name. A mistyped name in a variable may therefore be "not checked" too. If a proxy crashes because it can’t resolve several servers, only the connection to the first one fails.',
      'The reason then names the services that have the name on other networks. For a name without a dot, it offers the only database, cache or broker of that protocol on the client’s networks, if that server has no other client.',
      'If you can’t change the host name, add it to a service as a network alias.',
    ],
    fix: 'Use the name of the service exactly as the stack file spells it.',
  },
};

function checkUnknownNames(facts: FileFacts, report: Report): void {
  for (const lookup of listLookups(facts, 'misspelt', 'unused', 'missing')) {
    if (lookup.kind === 'misspelt') reportMisspelt(facts.view, report, lookup);
    else if (lookup.kind === 'unused') reportUnused(facts.view, report, lookup);
    else reportMissing(facts.view, report, lookup);
  }
}

function reportMisspelt(
  view: StackView,
  report: Report,
  { client, reference, meant, isDoubtful }: Lookup<'misspelt'>,
): void {
  const message = say(
    'No service on the networks of "{0}" has the name "{1}". Did you mean "{2}"?',
    client,
    bareName(reference.host),
    meant,
  );
  const fixes = changeHostTo(view, reference, meant);
  reportAtHost(view, report, reference, levelAtHost(reference, isDoubtful), message, { fixes });
}

function reportUnused(view: StackView, report: Report, { client, reference, meant }: Lookup<'unused'>): void {
  const message = say(
    'No service on the networks of "{0}" has the name "{1}". Did you mean "{2}"? It is the only such server there, and has no client.',
    client,
    bareName(reference.host),
    meant,
  );
  reportAtHost(view, report, reference, 'warning', message, { fixes: changeHostTo(view, reference, meant) });
}

function reportMissing(view: StackView, report: Report, { client, reference, elsewhere }: Lookup<'missing'>): void {
  // A variable may name one of the client's networks.
  if (hasUnknownPart(elsewhere)) return;

  const host = bareName(reference.host);
  const message =
    elsewhere.length > 0
      ? say(
          'No service on the networks of "{0}" has the name "{1}". That name exists on {2}.',
          client,
          host,
          shortList(elsewhere),
        )
      : say('No service on the networks of "{0}" has the name "{1}".', client, host);
  reportAtHost(view, report, reference, 'warning', message);
}

export const describeMissingAlias = (server: string, alias: string, network: string) => ({
  cause: say('The service {0} lacks the alias {1} on the network {2}.', server, alias, network),
  fix: say('Add the missing network alias to {0}, or use the full name {0}.', server),
});

function testName(symptom: LocatedSymptom, swarm: ExaminedSwarm): Verdict {
  const { holder, client, clientNetworks, clientNodes, target, isGuess } = symptom;
  if (isGuess)
    return {
      undecided: say('Compare the host names in the settings of {0} with the names of the services.', client.Spec.Name),
    };

  if (holder.kind === 'far') {
    const theirs = attachmentsOf(holder.server).map(({ Target }) => Target);
    const shared = clientNetworks.find(({ Id }) => theirs.includes(Id));
    if (!shared) return 'ruled-out';

    const { cause, fix } = describeMissingAlias(holder.server.Spec.Name, target, shared.Name);
    return { confirmed: cause, fix };
  }
  if (holder.kind !== 'nobody' && holder.kind !== 'outside') return 'ruled-out';
  if (findFormerOwner(symptom, swarm)) return 'ruled-out';

  const { DNSConfig } = client.Spec.TaskTemplate.ContainerSpec ?? {};
  // An outside host may be a customer's, so only the quoted line names it.
  if (holder.kind === 'outside' || DNSConfig?.Search?.length || DNSConfig?.Nameservers?.length)
    return {
      undecided: say(
        'No service has that name. Look it up on {0}, to see whether its DNS servers know it.',
        shortList(clientNodes),
      ),
    };

  const near = [...nameOwners(swarm).values()]
    .flat()
    .filter(({ network, service }) => service !== client && clientNetworks.some(({ Id }) => Id === network));
  const meant = closestSpelling(
    target,
    near.map(({ name }) => name),
  );
  const attachable = clientNetworks.find(({ Attachable }) => Attachable);
  if (attachable && !meant)
    return {
      undecided: say(
        'No service has the name {0}. If it is a standalone container’s, check that this runs on the network {1}.',
        target,
        attachable.Name,
      ),
    };

  const fix = say('Correct the host name, or add it to a service as a network alias.');
  return {
    confirmed: say('No service on the networks of {0} has the name {1}.', client.Spec.Name, target),
    fix: meant ? joinSentences(say('Did you mean {0}?', meant), fix) : fix,
  };
}
