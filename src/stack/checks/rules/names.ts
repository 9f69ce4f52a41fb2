import { isValid } from 'ipaddr.js';
import type { Report } from '../../../rules/check/report';
import { unsetText } from '../../compose/interpolate';
import { say } from '../diagnostic';
import { serviceTexts } from '../discovery/texts';
import type { StackView } from '../stack-view';

/** Reports service names that the engine refuses, or that programs don't accept as host names. */
export function checkNames(view: StackView, report: Report): void {
  for (const [name] of view.services) {
    const path = ['services', name];
    const full = `${view.name ?? 's'}_${name}`;
    // Managers accept only names of this form (API-26).
    if (!/^[a-zA-Z0-9](?:[-_]*[A-Za-z0-9]+)*$/.test(full) || full.length > 63) {
      const message =
        full.length > 63
          ? say(
              'The engine refuses "{0}", because it has more than 63 characters including the stack’s prefix. Use a shorter name.',
              name,
            )
          : say('"{0}" isn’t a valid name. Use letters and digits, with dashes and underscores between them.', name);
      report.add(view, path, 'error', 'bad-name', message, { key: true });
    } else if (name.toLowerCase() === 'localhost') {
      const message = say(
        'Inside every container, "{0}" refers to that container itself, so other services can’t reach this service. Choose another name.',
        name,
      );
      report.add(view, path, 'error', 'poor-host-name', message, { key: true });
    } else if (/^\d+$/.test(name)) {
      const message = say('Clients read "{0}" as an IP address, not as a host name. Choose another name.', name);
      report.add(view, path, 'warning', 'poor-host-name', message, { key: true });
    } else if (name.includes('_') && isUsed(view, name)) {
      const message = say('Some applications refuse the host "{0}" because of its underscore. Use dashes.', name);
      report.add(view, path, 'note', 'poor-host-name', message, { key: true });
    } else if (/[A-Z]/.test(name)) {
      const message = say('Host names are in lower case. Use "{1}", not "{0}".', name, name.toLowerCase());
      report.add(view, path, 'note', 'poor-host-name', message, { key: true });
    }
  }
}

/** Returns true if another service mentions this name, most likely to connect to it. */
function isUsed(view: StackView, name: string): boolean {
  return view.services.some(
    ([other]) =>
      other !== name &&
      serviceTexts(view, other).some(({ text }) => new RegExp(`(^|[^\\w.-])${name}($|[^\\w-])`).test(text)),
  );
}

/** Reports secret and config names that are too long for the engine with the stack's prefix (API-26). */
export function checkObjectNames(view: StackView, report: Report): void {
  for (const section of ['secrets', 'configs'] as const) {
    for (const [key, { name, external }] of Object.entries(view.config[section])) {
      const full = name ?? `${view.name ?? 's'}_${key}`;
      if (external || full.length <= 64) continue;
      const message = say(
        'The engine refuses "{0}", because it has more than 64 characters including the stack’s prefix. Use a shorter name.',
        full,
      );
      report.add(view, [section, key], 'error', 'bad-name', message, { key: true });
    }
  }
}

/** Reports `dns` entries that aren't IP addresses, since a name server's own name can't be resolved. */
export function checkNameServers(view: StackView, report: Report): void {
  for (const [name, { dns = [] }] of view.services) {
    const wrong = dns.find((server) => !isValid(server) && !server.includes(unsetText));
    if (wrong === undefined) continue;
    const message = say(
      'The DNS server "{0}" isn’t an IP address. Engine 28 starts no task with this entry, and newer versions of docker ignore the entry.',
      wrong,
    );
    report.add(view, ['services', name, 'dns'], 'error', 'bad-name-server', message);
  }
}
