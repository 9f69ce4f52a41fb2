// The author's home folder, in which a tutorial starts if its first prompt shows `~`.

import os from 'node:os';
import { homeFolder } from '../../../client/node/home';
import { homeOf } from '../../../client/user-files/machine-disk';
import { shownPath } from '../../../client/user-files/node/disk';
import { isUserPath } from '../../../client/user-files/node/terminal-files';
import type { Files } from '../../../simulation/unix/files';
import { callsMachineTool } from '../pages/machine-calls';
import { stepsOf } from '../pages/page-steps';
import { withFolder } from './vagrant';

export interface Home {
  readonly user: string;
  readonly path: string;
}

/**
 * Returns the user in a tutorial's first prompt, if the tutorial starts in that user's home folder. The prompt must
 * show `~`, and the commands on that machine must refer to the home folder and create no machines.
 */
function userAtHome(page: string): string | undefined {
  const steps = stepsOf(page).filter(({ prompt }) => prompt === 'machine');
  const [, user, folder] = /^[ \t]*\[?(\w[\w-]*)@[\w.-]+[: ]([^\s\]$#]*)/m.exec(page) ?? [];
  if (folder !== '~' || !steps[0]?.login.startsWith(`${user}@`)) return undefined;
  const typed = steps.flatMap(({ host, command }) => (host === steps[0]!.host ? command : [])).join('\n');
  // Paths of dotfiles such as `~/.ssh` don't count: they are settings, which tutorials don't access through the current
  // folder.
  const home = `(?:~|\\$\\{?HOME\\}?|${homeOf(user!)})`;
  const isNamed = new RegExp(`(?<=[\\s="'])${home}(?![\\w-]|/\\.)`).test(typed);
  return isNamed && !callsMachineTool.test(typed) ? user : undefined;
}

/** Returns the author's home folder if the tutorial starts there, unless it is a real folder of the user. */
export function homeOfPage(page: string, cwd: string): Home | undefined {
  const user = userAtHome(page);
  if (user === undefined) return undefined;
  const folders = [cwd, os.tmpdir(), homeFolder(), process.env.HOME ?? cwd].map((folder) => shownPath(folder));
  return isUserPath(homeOf(user), folders) ? undefined : { user, path: homeOf(user) };
}

/**
 * Returns a view of the files in which the real `folder` appears as the author's home folder, also in ssh logins from
 * there. Writes to it stay in the simulation.
 */
export function withHome(files: Files, { user, path }: Home, folder: string): Files {
  const showAtHome = (one: string) => files.showAtHome?.(one, folder);
  showAtHome(user);
  return { ...files, ...(files.elsewhere && { elsewhere: withFolder(files.elsewhere, folder, path) }), showAtHome };
}
