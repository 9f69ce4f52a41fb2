import { decodeTextFile } from '../../formats/text';
import type { StackHost } from '../../stack/deploy/deploy';
import type { Project } from '../../stack/project/types';
import type { CompleteStack } from '../fitting/complete-stack';
import { isTraefikSettings, withTraefikSettings, withWorkingTraefik } from './proxy-examples';

/**
 * Returns a function that fills the gaps around a stack's Traefik. It uses the project's file with Traefik's settings,
 * if the search has seen exactly one.
 */
export async function traefikFitter(
  { leftOut }: Pick<Project, 'leftOut'>,
  read: StackHost['read'],
  exists: (path: string) => boolean,
) {
  const found: string[] = [];
  for (const { path } of leftOut.filter(({ kind }) => kind === 'other'))
    if (isTraefikSettings(await read(path).then(decodeTextFile, () => ''))) found.push(path);

  const settings = found.length === 1 ? found[0] : undefined;
  return <Stack extends CompleteStack>(stack: Stack): Stack =>
    withWorkingTraefik(settings === undefined ? stack : withTraefikSettings(stack, settings, exists));
}
