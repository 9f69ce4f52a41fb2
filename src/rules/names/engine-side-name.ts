import { say } from '../../stack/checks/file-problem';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { levelAtHost, reportAtHost } from './host-problems';
import { listLookups } from './lookups';

export const engineSideName: Cause = {
  code: 'engine-side-name',
  level: 'harm',
  provenBy: 'docker',
  mayExplainFailure: true,
  inFiles: checkLogAddresses,
  page: {
    title: 'The Docker engine itself can’t resolve service names',
    what: 'The service’s logging options name another service. The node’s engine sends the logs, and can’t resolve that name, so the container may not even start.',
    rule: 'Names of services resolve only inside containers.',
    fix: 'Publish the port of the log service, and send the logs to `localhost` with that port. The routing mesh answers on every node.',
  },
};

function checkLogAddresses(facts: FileFacts, report: Report): void {
  for (const { reference } of listLookups(facts, 'engine')) {
    const message = say(
      '"{0}" doesn’t resolve, because the Docker engine makes this connection, and only containers can resolve service names. Publish a port and use the address of the node.',
      reference.host,
    );
    reportAtHost(facts.view, report, reference, levelAtHost(reference), message);
  }
}
