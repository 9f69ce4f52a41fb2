// Judges a published port whose server listens only on the address of its own host name.
import { say } from '../../formats/message';
import { portNotServed } from '../../rules/ports/port-not-served';
import { unknownPort } from '../../rules/ports/unknown-port';
import type { Outcome } from './connection';
import type { CopyView, RunningTask } from './copy-view';
import { fails, partly } from './outcomes';
import { hasUnknownSetup, isProxy } from './ports';

/** Captures the host and the port in `listen files:80`, `bind *:80`, `listen 80` or `--bind=files:80`. */
const listenAddress = /(?:^|[\s;{]|--)(?:listen|bind)(?:[-_]addr(?:ess)?)?[\s=:]+["']?(?:([^\s"';]*):)?(\d+)\b/gim;
const comment = /#.*/g;

/**
 * A task has an address on each of its networks. The routing mesh sends to the one on the ingress network, and the
 * task's host name never leads there (moby/moby#43141).
 */
export function judgeBoundName(copy: CopyView, { service, container }: RunningTask, port: number): Outcome | undefined {
  const texts = [container.serverArgv.join(' '), ...copy.filesOf(service).map(({ text }) => text.replace(comment, ''))];
  const hosts = texts
    .flatMap((text) => [...text.matchAll(listenAddress)])
    .flatMap(([, host = '', own]) => (Number(own) === port ? host : []));
  const { hostname } = container;
  if (hosts.length === 0 || hosts.some((host) => host !== hostname)) return undefined;

  const cause = say(
    '{0} listens on port {1} only at the address of its host name {2}. The routing mesh uses another address of the task.',
    service,
    port,
    hostname,
  );
  // Only a proxy's imitation shows that the program reads this setting.
  if (!isProxy(container) || hasUnknownSetup(container)) return partly(unknownPort.code, cause);

  const fix = say('Let {0} listen on 0.0.0.0.', service);
  return { ...fails(portNotServed.code, cause, fix, { service, port }), fault: { kind: 'settings', service } };
}
