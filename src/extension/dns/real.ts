import { lookUpInTasks } from '../../diagnosis/probe/ask';
import { LeftBehind, probeImage } from '../../diagnosis/probe/temporary';
import { readCluster } from '../../stack/snapshot/read-swarm';
import type { RealSwarm } from '../../views/dns/real';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { askingEngines } from '../cluster/node-engines';
import { timers } from '../cluster/simulation';
import { trials } from '../thread/trials';
import { confirm } from '../ui/buttons';
import { showError } from '../ui/errors';

/**
 * Returns the DNS panel's access to a real swarm. The user confirms real queries once per connection.
 */
export function realSwarm(app: App, name: string): RealSwarm {
  let isConfirmed = false;
  return {
    name,
    async expect(questions, signal) {
      const cluster = await readCluster(app.session.clientForCommand());
      return trials.run('expectedAnswers', { cluster, host: timers, signal, questions });
    },
    async ask(questions, options) {
      isConfirmed ||= await confirm(
        t('Send a DNS query on the real swarm {0}?', name),
        t('Ask the Real Swarm'),
        t(
          'Each DNS query runs in the task’s container, with a tool such as nslookup. If the image has none, or the node can’t be reached, a temporary container or service with the image {0} runs it. Swarmscope won’t ask again until you reconnect.',
          probeImage,
        ),
      );
      if (!isConfirmed || options.signal?.aborted) return undefined;
      try {
        return await app.withOwnConnection((client) => lookUpInTasks(client, askingEngines(app), questions, options));
      } catch (error) {
        // Show a notification, because the panel may be closed by now.
        if (error instanceof LeftBehind) void showError(app.log, error);
        throw error;
      }
    },
  };
}
