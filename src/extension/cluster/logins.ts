import * as vscode from 'vscode';
import { messageOf } from '../../api/errors';
import type { EngineClient } from '../../client/engine-client';
import { userLogins } from '../../client/node/user-logins';
import { emptyLogin, registryKeyOf } from '../../client/registry-login';
import { isImageReference } from '../../formats/reference';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { confirm } from '../ui/buttons';

const CHOICES = 'swarmscope.loginChoices';

const hasRegistry = (image: string): boolean => isImageReference(image) && !/^(sha256:)?[a-f\d]{64}$/.test(image);

/**
 * The options for sending registry logins. If a program calls the command, no prompt appears, and by default only the
 * logins that the user has already allowed are sent.
 */
export interface Sender {
  readonly isProgram: boolean;
  readonly withRegistryAuth?: boolean | undefined;
}

/**
 * Returns the user's logins for the images, as `--with-registry-auth` sends them, or undefined if the user cancels. The
 * user decides once for each real swarm and registry; a simulation gets no logins.
 */
export async function loginsFor(
  { real, realLabel = real, context }: App,
  client: EngineClient,
  images: readonly string[],
  { isProgram, withRegistryAuth }: Sender,
): Promise<((image: string) => string | undefined) | undefined> {
  if (real === undefined) return () => undefined;
  const choices = () => context.globalState.get<Record<string, boolean>>(CHOICES, {});
  // Key the choice by the swarm's ID, as a context or an address may later lead to another swarm.
  const swarm = (await client.system.info()).Swarm.Cluster?.ID;
  const read = userLogins();
  const headers = new Map<string, string>();
  for (const [server, image] of new Map(images.filter(hasRegistry).map((image) => [registryKeyOf(image), image]))) {
    const key = JSON.stringify([realLabel, swarm, server]);
    let sends = withRegistryAuth ?? choices()[key] ?? (isProgram ? false : undefined);
    if (sends === false) continue;
    const without = t('Continue Without Login');
    const login = await read(image).catch(messageOf);
    if (typeof login === 'string') {
      if (isProgram) throw new Error(login);
      if (await confirm(t('Swarmscope can’t read your registry login.'), without, login)) continue;
      return undefined;
    }
    if (!login) {
      if (withRegistryAuth) headers.set(server, emptyLogin);
      continue;
    }
    if (sends === undefined) {
      const send = t('Send Login');
      const detail = t(
        'The swarm stores your registry login, and its nodes pull private images with it. Swarmscope remembers your answer for this swarm and registry.',
      );
      const question = t('Send your login for {0} to the real swarm {1}?', login.registry, real);
      const chosen = await vscode.window.showWarningMessage(question, { modal: true, detail }, send, without);
      if (chosen === undefined) return undefined;
      sends = chosen === send;
      await context.globalState.update(CHOICES, { ...choices(), [key]: sends });
    }
    if (sends) headers.set(server, login.auth);
  }
  return (image) => (hasRegistry(image) ? headers.get(registryKeyOf(image)) : undefined);
}

export const forgetLoginChoices = async ({ context }: App): Promise<void> =>
  context.globalState.update(CHOICES, undefined);
