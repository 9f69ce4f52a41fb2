import { bareName } from '../../stack/checks/discovery/names';
import { say } from '../../stack/checks/file-problem';
import { isEnvFileEntry } from '../../stack/checks/stack-view';
import { aliasFixes } from '../../stack/fixes/container-names';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { changeHostTo, levelAtHost, reportAtHost } from './host-problems';
import { listLookups } from './lookups';
import { unknownName } from './unknown-name';

export const ignoredName: Cause = {
  code: 'ignored-name',
  level: 'harm',
  provenBy: 'docker',
  leadsTo: unknownName,
  mayExplainFailure: true,
  inFiles: checkIgnoredNames,
  test: ({ holder, target }) =>
    holder.kind === 'nobody'
      ? { undecided: say('Look for {0} under container_name and links in the stack file.', target), odds: 'unlikely' }
      : 'ruled-out',
  page: {
    title: 'Only docker compose creates this host name',
    what: 'The name works with `docker compose up`, but it does not resolve in a swarm.',
    rule: 'A swarm ignores `container_name` and `links`, so the host names that these keys define don’t resolve.',
    fix: 'Connect with the name of the service, or add the host name that doesn’t resolve to the service’s aliases.',
    example: 'networks:\n  default:\n    aliases: [old-name]',
  },
};

function checkIgnoredNames(facts: FileFacts, report: Report): void {
  const { view } = facts;
  for (const { reference, dead, isDoubtful } of listLookups(facts, 'ignored')) {
    const host = bareName(reference.host);
    const message =
      dead.by === 'container_name'
        ? say(
            '"{0}" doesn’t resolve, because a swarm ignores container_name. Use the name of the service: "{1}".',
            host,
            dead.service,
          )
        : say(
            '"{0}" doesn’t resolve, because a swarm ignores links. Use the name of the service: "{1}".',
            host,
            dead.service,
          );

    const aliases = dead.by === 'container_name' ? aliasFixes(view, dead.service) : [];
    const fixes = [...aliases, ...changeHostTo(view, reference, dead.service)];

    // A container's name is wrong for every service that gets the env file.
    const isWrongForAll = !isDoubtful && isEnvFileEntry(reference.in.path) && reference.certainty === 'sure';
    const level = isWrongForAll ? 'harm' : levelAtHost(reference, isDoubtful);
    reportAtHost(view, report, reference, level, message, { fixes });
  }
}
