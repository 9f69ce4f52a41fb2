import { platformText } from '../../../api';
import { DaemonError } from '../../../api/errors';
import type { Daemon } from '../../daemon';
import { parseJson } from '../router/body';

/** Rejects a platform given as JSON (`{"os":"linux","architecture":"arm64"}`) unless it is the machine's platform. */
export function checkVariant({ architecture, profile }: Daemon, name: string, text: string): void {
  const refuse = (why: string) => new DaemonError('invalid', why);
  let given: { readonly os?: unknown; readonly architecture?: unknown; readonly variant?: unknown };
  try {
    given = Object(parseJson(text, false));
  } catch (error) {
    throw refuse(`failed to parse platform: ${(error as Error).message}`);
  }
  if (!given.os && !given.architecture && given.variant)
    throw refuse('optional platform fields provided, but OS and Architecture are missing');
  if (!given.os || !given.architecture) throw refuse('both OS and Architecture must be provided');
  if (given.os === 'linux' && given.architecture === architecture) return;
  const wanted = [given.os, given.architecture, ...(given.variant ? [given.variant] : [])].join('/');
  const why = profile.containerdStore
    ? `does not provide the specified platform (${wanted})`
    : `its platform (${platformText(architecture)}) does not match the specified platform (${wanted})`;
  throw new DaemonError('not found', `image with reference ${name} was found but ${why}`);
}
