// Lets invented nodes accept a mounted path of Windows, as Docker Desktop does. A Linux node would reject the task.
import { withoutDrive } from '../../../formats/windows-paths';
import type { LoadedStack } from '../../../stack/compose/load';
import type { ComposeMount } from '../../../stack/compose/types';

const needsDesktop = ({ type, source = '', target = '' }: ComposeMount): boolean =>
  type === 'bind' && target.startsWith('/') && withoutDrive(source) !== source;

const translate = (mount: ComposeMount): ComposeMount =>
  needsDesktop(mount) ? { ...mount, source: withoutDrive(mount.source ?? '') } : mount;

/** Returns the stack with Linux paths, and the keys of the services that had others. */
export function translateDesktopPaths(loaded: LoadedStack): { loaded: LoadedStack; desktopServices?: string[] } {
  const affected = Object.entries(loaded.config.services).filter(([, { volumes }]) => volumes?.some(needsDesktop));
  if (affected.length === 0) return { loaded };

  const services = { ...loaded.config.services };
  for (const [key, service] of affected) services[key] = { ...service, volumes: service.volumes?.map(translate) };

  return {
    loaded: { ...loaded, config: { ...loaded.config, services } },
    desktopServices: affected.map(([key]) => key),
  };
}
