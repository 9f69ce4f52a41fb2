import { hasUnknownSettings } from '../../simulation/daemon/containers/files/unknown-files';
import type { FailedStart, Guest, GuestHost } from '../../simulation/daemon/guest';
import { failedStartWith, mayHaveCustomFiles } from '../../simulation/daemon/guests/start';
import { caddyPassword } from '../../simulation/unix/programs/accounts/passwords';
import { Caddy, caddyCommand, caddyTrouble, hasCaddyfile, isPlainCaddy } from './caddy';

const open = ({ ownProcess, neighbours }: GuestHost) =>
  hasCaddyfile(ownProcess) ? new Caddy(ownProcess, neighbours) : undefined;

function check(host: GuestHost): FailedStart | undefined {
  const { container, ownProcess } = host;
  if (!mayHaveCustomFiles(container)) return undefined;
  host.keep(open(host));
  return failedStartWith(!hasUnknownSettings(container) && isPlainCaddy(container) && caddyTrouble(ownProcess));
}

export const caddy: Guest = {
  servers: { caddy: { open, check } },
  shortFlags: { caddy: /^(?:fmt|hash-password|reload|validate)$/ },
  shortCommand({ argv: [, verb], container, name }) {
    if (name !== 'caddy') return undefined;
    if (verb === 'hash-password') return caddyPassword;
    return verb === 'reload' || verb === 'validate' ? caddyCommand(isPlainCaddy(container)) : undefined;
  },
};
