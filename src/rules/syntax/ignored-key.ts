import { oneShotLabel } from '../../observation/ends';
import type { Fix } from '../../problems/fix';
import type { Level } from '../../problems/level';
import type { Message } from '../../stack/checks/file-problem';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { deprecated, unsupported } from '../../stack/compose/properties';
import type { ComposeService } from '../../stack/compose/types';
import { aliasFixes, wordsInSettings } from '../../stack/fixes/container-names';
import { removalFix } from '../../stack/fixes/fix';
import { translationFixes } from '../../stack/fixes/translations';
import type { Path } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const ignoredKey: Cause = {
  code: 'ignored-key',
  level: 'harm',
  errorTexts: [/Ignoring (?:unsupported|deprecated) options/i],
  isAboutFile: true,
  whileRunning: 'settled',
  inFiles: checkIgnored,
  page: {
    title: 'docker stack deploy ignores this key',
    what: 'Docker deploys the stack without the ignored key. This is often harmless. If the key gave the container privileges or devices, the container lacks them now. Without its `network_mode`, a container’s traffic bypasses the VPN of another container.',
    rule: 'Docker ignores `build`, `cgroup_parent`, `cgroupns_mode`, `container_name`, `depends_on`, `devices`, `domainname`, `expose`, `external_links`, `ipc`, `links`, `mac_address`, `network_mode`, `oom_score_adj`, `pid`, `privileged`, `security_opt`, `shm_size` and `userns_mode`. Of the values of `restart`, only `on-failure` has an effect, although Docker says that it ignores all of them.',
    details: [
      'Only a `network_mode` that names another service or container is harm, because the service then runs without that network or VPN.',
    ],
    fix: 'Use the features of a swarm: `deploy.restart_policy` for restarts, `cap_add` for capabilities, and a `tmpfs` mount at `/dev/shm` for shared memory. Instead of a start order, use a health check and let the application retry its connections.',
  },
};

/**
 * The ignored keys that would change a container's privileges or behaviour. They get a warning; other ignored keys get
 * only a hint.
 */
const significantKeys = new Set([
  'cgroup_parent',
  'devices',
  'external_links',
  'ipc',
  'mac_address',
  'network_mode',
  'pid',
  'privileged',
  'security_opt',
  'shm_size',
  'tmpfs',
  'userns_mode',
]);

const ignoredKeyMessages: Readonly<Record<string, Message>> = {
  build: say('A swarm ignores "build". Push the image to a registry, and the nodes pull it from there.'),
  depends_on: say('A swarm ignores "depends_on". All services start at the same time, and start again when they fail.'),
  links: say('A swarm ignores "links". Services on the same network find each other by name.'),
  oom_score_adj: say('docker stack deploy ignores "oom_score_adj" without a warning.'),
  privileged: say('A swarm ignores "privileged". Use "cap_add" to give containers individual capabilities.'),
  tmpfs: say('docker stack deploy ignores "tmpfs" without a warning. Use a volume of the type tmpfs.'),
  devices: say('A swarm ignores "devices". Its containers can’t use devices of their node.'),
};

/** Reports the keys that `docker stack deploy` ignores, with or without a message. */
function checkIgnored({ view, contents, isOwnDeployment }: FileFacts, report: Report): void {
  let words: ReadonlySet<string> | undefined;
  const keepMeaning = (path: Path): Fix[] => {
    if (path.at(-1) !== 'container_name') return translationFixes(view, path);

    words ??= wordsInSettings(view, contents);
    return words.has(String(view.at(path)).toLowerCase()) ? aliasFixes(view, String(path[1])) : [];
  };

  const keys = [...unsupported, ...Object.keys(deprecated), 'depends_on', 'oom_score_adj', 'tmpfs'];
  for (const [name, service] of view.services) {
    const own = view.entryNames(['services', name]);
    for (const key of keys) {
      if (!own.has(key)) continue;
      const path = ['services', name, key];
      if (key === 'depends_on' && ordersJob(view, name)) {
        // No fix removes the key, because `swarmscope deploy` needs it.
        if (!isOwnDeployment) report.add(view, path, 'note', jobOrderIgnored, { key: true, group: { key: 'job' } });
        continue;
      }

      const loss = key === 'network_mode' && networkModeLoss(name, view.at(path));
      if (loss) {
        // No fix removes the key, because that would only hide the loss.
        report.add(view, path, borrowedNetwork.test(String(view.at(path))) ? 'harm' : 'warning', loss, {
          key: true,
          group: { key: `${key} ${view.at(path)}` },
        });
        continue;
      }

      const message =
        key === 'restart'
          ? restartMessage(service)
          : (ignoredKeyMessages[key] ?? say('docker stack deploy ignores "{0}".', key));
      if (!message) continue;
      // No fix removes `build`, because users build their images from the same file.
      const fixes = key === 'build' ? [] : [...keepMeaning(path), removalFix(view, path)];
      report.add(view, path, levelOfKey(key, service.restart), message, {
        key: true,
        fixes,
        group: { key },
      });
    }
  }
}

const jobOrderIgnored = say('docker stack deploy ignores "depends_on", but swarmscope deploy follows it for jobs.');

/** True for a service that waits for a job, and for a job that another service waits for. */
function ordersJob({ config, services }: StackView, name: string): boolean {
  const isJob = (key: string) => {
    const { deploy, labels } = config.services[key] ?? {};
    const label = deploy?.labels?.[oneShotLabel] ?? labels?.[oneShotLabel];
    return deploy?.mode?.endsWith('-job') || label?.toLowerCase() === 'true';
  };

  const isAwaited = services.some(([, { depends_on = [] }]) => depends_on.includes(name));
  return Boolean((isAwaited && isJob(name)) || config.services[name]?.depends_on?.some(isJob));
}

const borrowedNetwork = /^(?:service|container):(.+)/;

/** Says what a service loses because a swarm ignores its `network_mode`, if it loses something. */
function networkModeLoss(name: string, mode: unknown): Message | undefined {
  const [, other] = borrowedNetwork.exec(String(mode)) ?? [];
  if (other) {
    return say(
      'A swarm ignores "network_mode", so the traffic of "{0}" doesn’t go through "{1}" or its VPN, and they share no localhost. Run both programs in one container, use "{1}" as a proxy, or run both outside the swarm.',
      name,
      other,
    );
  }

  if (mode === 'host') {
    return say(
      'A swarm ignores "network_mode", so "{0}" has neither the ports nor the interfaces of its node. Attach it to the external network "host" instead.',
      name,
    );
  }

  if (mode !== 'none') return undefined;
  return say(
    'A swarm ignores "network_mode", so "{0}" isn’t cut off from other services or the internet. Give it an internal network of its own instead.',
    name,
  );
}

/**
 * Returns the message for `restart`. Docker claims to ignore the key, but turns `on-failure` into a restart policy
 * (API-104, recorded). A swarm restarts ended tasks even with `restart: no`.
 */
function restartMessage({ restart = '', deploy }: ComposeService): Message | undefined {
  if (deploy?.restart_policy) return say('A swarm ignores "restart", because "deploy.restart_policy" is set.');
  if (restart.startsWith('on-failure')) return undefined;
  if (restart === 'no') {
    return say(
      '"restart: no" has no effect in a swarm. Set "condition: none" in "deploy.restart_policy" only for a one-off task, because it keeps a server down after a drain.',
    );
  }
  return say('"restart" isn’t needed, because a swarm always restarts tasks.');
}

function levelOfKey(key: string, restart: string | undefined): Level {
  return significantKeys.has(key) || (key === 'restart' && restart === 'no') ? 'warning' : 'note';
}
