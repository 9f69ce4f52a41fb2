// The files of a container that the simulation can't see.

import { isAtOrBelow } from '../../formats/paths';
import { plainServers, settingsFolders } from '../images/catalogue/programs';
import type { ImageDefinition } from '../images/definition';
import type { Container } from './container';

/** Whether an image has files that the catalogue doesn't list. The catalogue lists those of systems and languages, not those of applications. */
export const hasUnlistedFiles = ({ anyTool, behaviour, servers, imported }: ImageDefinition): boolean =>
  anyTool === true || (behaviour.runsFor === undefined && !servers && !imported);

/** Packages and libraries put their files there. */
export const packageFolders =
  /^\/(?:etc|go|lib|opt|root|usr(?!\/src\/)|var)\b|\/(?:node_modules|s?bin|site-packages)\//;

/** Tutorials break a service on purpose with such a file. */
const madeUp =
  /(?<![a-z])(?:no[nt]?[-_]?(?:exist|found|such)|does[-_]?n|(?:bad|broken|fake|invalid|missing|wrong)(?![a-z]))/;

/** Whether a file is surely not among the unlisted ones of a described image. */
export function lacksFile({ builds, config, definition, extraTools, mounts }: Container, path: string): boolean {
  if (builds || definition.anyTool || extraTools?.size) return false;
  if (mounts.some(({ target }) => isAtOrBelow(path, target))) return false;
  const mayBeOwn = packageFolders.test(path) || /^\/(?:docker-)?entrypoint\./.test(path);
  return madeUp.test(path) || (plainServers.exec(config.Image ?? '')?.[1] === definition.name && !mayBeOwn);
}

/** Whether a proxy's settings are unknown: they are on a machine that is assumed. */
export const hasUnknownSettings = ({ mounts }: Container): boolean =>
  mounts.some(({ assumed, target }) => assumed && settingsFolders.test(target));
