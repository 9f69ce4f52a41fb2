import { hasUnknownSettings } from '../../simulation/daemon/containers/files/unknown-files';
import type { Guest, GuestHost } from '../../simulation/daemon/guest';
import { failedStartWith, mayHaveCustomFiles } from '../../simulation/daemon/guests/start';
import { Haproxy, haproxyCheck } from './haproxy';

/** Loads the configuration and resolves its servers. Returns the error message, if any. */
function read(host: GuestHost): string | undefined {
  if (hasUnknownSettings(host.container)) return undefined;
  const site = new Haproxy(host.ownProcess);
  const { trouble } = site;
  if (trouble) return trouble;
  site.findServers();
  host.keep(site);
  return undefined;
}

export const haproxy: Guest = {
  servers: {
    haproxy: {
      open: ({ ownProcess }) => new Haproxy(ownProcess),
      check: (host) => failedStartWith(mayHaveCustomFiles(host.container) && read(host)),
      reload: { signals: [1, 12], read },
    },
  },
  shortFlags: { haproxy: /^-(?:c|v+|h)$/ },
  shortCommand: ({ argv, container }) => (hasUnknownSettings(container) ? undefined : haproxyCheck(argv)),
};
