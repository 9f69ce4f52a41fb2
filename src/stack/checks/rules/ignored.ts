import { portWarning } from '../../../formats/ports';
import { parseSize } from '../../../formats/size';
import { versionOf } from '../../compose/load';
import { deprecated, unsupported } from '../../compose/properties';
import type { ComposeService } from '../../compose/types';
import { knownEntries } from '../../schema/lookup';
import type { Path } from '../../yaml/values';
import { isList } from '../../yaml/values';
import type { Fix, Message, Severity } from '../diagnostic';
import { say } from '../diagnostic';
import { itemBefore, removalEdits, renamingEdits, replacementEdits } from '../edits';
import type { Report } from '../report';
import { fix } from '../report';
import type { StackView } from '../stack-view';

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
  oom_score_adj: say('docker stack deploy ignores "oom_score_adj" without a message.'),
  privileged: say('A swarm ignores "privileged". Use "cap_add" to give containers individual capabilities.'),
  tmpfs: say('docker stack deploy ignores "tmpfs" without a message. Use a volume of the type tmpfs.'),
  devices: say('A swarm ignores "devices". Its containers can’t use devices of their node.'),
};

/** Reports the keys that `docker stack deploy` ignores, with or without a message. */
export function checkIgnored(view: StackView, report: Report): void {
  const keys = [...unsupported, ...Object.keys(deprecated), 'depends_on', 'oom_score_adj', 'tmpfs'];
  for (const [name, service] of view.services) {
    const own = view.entryNames(['services', name]);
    for (const key of keys) {
      if (!own.has(key)) continue;
      const path = ['services', name, key];
      const loss = key === 'network_mode' && networkModeLoss(name, view.at(path));
      if (loss) {
        // No fix removes the key, because that would only hide the loss.
        report.add(view, path, 'warning', 'ignored-key', loss, {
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
      const remove = fix(view, path, say('Remove "{0}"', key), (file) => removalEdits(file, path));
      // No fix removes `build`, because users build their images from the same file.
      const fixes = key === 'build' ? [] : key === 'tmpfs' ? [asVolumes(view, name), remove] : [remove];
      report.add(view, path, severityOf(key, service.restart), 'ignored-key', message, {
        key: true,
        fixes,
        group: { key },
      });
    }
    checkAddresses(view, report, name);
  }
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

/** Returns a quick fix that turns `tmpfs` entries into volumes of the type tmpfs, which a swarm supports. */
function asVolumes(view: StackView, name: string): Fix {
  const path = ['services', name, 'tmpfs'];
  const volumes = ['services', name, 'volumes'];
  const value = view.at(path);
  const knowsSize = knownEntries(versionOf(view.sourceOf(path).raw), [...volumes, 0]).includes('tmpfs');
  const mounts = (isList(value) ? value : [value]).map((entry) => {
    const [target = '', options = ''] = String(entry).split(':');
    const size = knowsSize && /(?:^|,)size=(\d+[kmg]?)(?:,|$)/i.exec(options)?.[1];
    return `{type: tmpfs, target: ${target}${size ? `, tmpfs: {size: ${parseSize(size)}}` : ''}}`;
  });
  return fix(view, path, say('Mount as a volume of the type tmpfs'), (file) => {
    if (file.has([...volumes, 0])) {
      const added = mounts.flatMap((mount) => itemBefore(file, [...volumes, 0], mount));
      return added.length > 0 ? [...added, ...removalEdits(file, path)] : [];
    }
    if (file.has(volumes)) return [];
    const items = isList(value)
      ? mounts.flatMap((mount, index) => replacementEdits(file, [...path, index], mount))
      : replacementEdits(file, path, `[${mounts.join(', ')}]`);
    return [...renamingEdits(file, path, 'volumes'), ...items];
  });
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
      '"restart: no" has no effect in a swarm. Set "condition: none" in "deploy.restart_policy" to stop restarts.',
    );
  }
  return say('"restart" isn’t needed, because a swarm always restarts tasks.');
}

function severityOf(key: string, restart: string | undefined): Severity {
  return significantKeys.has(key) || (key === 'restart' && restart === 'no') ? 'warning' : 'information';
}

function checkAddresses(view: StackView, report: Report, name: string): void {
  const ports: Path = ['services', name, 'ports'];
  const entries = view.at(ports);
  for (const [index, entry] of (isList(entries) ? entries : []).entries()) {
    if (typeof entry !== 'string' || portWarning(entry) === undefined) continue;
    const address = entry.split(':').slice(0, -2).join(':');
    const message = say('A swarm ignores the address {0}. It opens the port on every address of every node.', address);
    const path = [...ports, index];
    const edits = () => {
      const range = view.rangeOf(path, { offset: 0, length: address.length + 1 });
      return range.end - range.start === address.length + 1 ? [{ ...range, text: '' }] : [];
    };
    report.add(view, path, 'warning', 'ignored-address', message, {
      part: { offset: 0, length: address.length },
      fixes: [fix(view, path, say('Remove the address'), edits)],
    });
  }
  for (const [network, attachment] of Object.entries(view.config.services[name]?.networks ?? {})) {
    for (const key of ['ipv4_address', 'ipv6_address'] as const) {
      if (!attachment?.[key]) continue;
      const path = ['services', name, 'networks', network, key];
      const message = say(
        'A swarm ignores "{0}" and gives each task its own address. Use the name of the service.',
        key,
      );
      const fixes = [fix(view, path, say('Remove "{0}"', key), (file) => removalEdits(file, path))];
      report.add(view, path, 'warning', 'ignored-address', message, { key: true, fixes });
    }
  }
}
