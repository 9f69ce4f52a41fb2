// Gives the editor's dialogs to the function that carries out every release.

import type { Service } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import type { Session, WaitOutcome } from '../../deploy/deploy';
import { deployRelease } from '../../deploy/deploy';
import type { OwnRecord } from '../../deploy/recording';
import type { FileRelease, Release } from '../../deploy/release';
import { stackLabel } from '../../stack';
import type { DeployedService } from '../../stack/deploy/deploy';
import { daemonText, StackError } from '../../stack/deploy/errors';
import type { ReleaseRecord } from '../../stack/releases/record';
import type { AppliedChange, ApplyOptions } from '../../trials/run/prepared/apply';
import { applyChange, describeStep, isWhollySent } from '../../trials/run/prepared/apply';
import { conflictsOf } from '../../trials/run/prepared/conflicts';
import type { PreparedChange } from '../../trials/run/prepared/prepare';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { throwUnlessComplete } from '../commands/change-texts';
import { pause } from '../commands/confirm-write';
import type { FollowedChange } from '../ui/convergence';
import { converge } from '../ui/convergence';
import { showError } from '../ui/errors';

export const servicesOfStack = (client: EngineClient, stack: string): Promise<Service[]> =>
  client.services.list({ filters: { label: [`${stackLabel}=${stack}`] } });

/** A change of a real swarm's stack comes with its release. */
export interface StackChange<T> extends PreparedChange<T> {
  readonly real?: { readonly session: Session; readonly release: Release & Partial<Pick<FileRelease, 'loaded'>> };
}

export interface SentChange<T> {
  readonly applied: AppliedChange<T>;
  /** The release that a rollback takes back. Undefined if there is nothing to take back. */
  readonly saved: ReleaseRecord | undefined;
}

type Send<T> = (watch: Pick<ApplyOptions, 'signal' | 'onStep'>) => Promise<SentChange<T>>;

export interface EditorDialogs<T> {
  /** Calls `send` once, and shows its progress. */
  showSending(send: Send<T>): Promise<SentChange<T>>;
  follow(sent: SentChange<T>): Promise<FollowedChange>;
}

/** Sends a change, and calls `wait` if all of it was sent. Throws if another client has replaced the release. */
async function carryOut<T>(
  app: App,
  client: EngineClient,
  change: StackChange<T>,
  showSending: EditorDialogs<T>['showSending'],
  wait: (sent: SentChange<T>) => Promise<WaitOutcome>,
): Promise<AppliedChange<T>> {
  const { real } = change;
  if (!real) {
    const sent = await showSending(async (watch) => {
      return {
        applied: await applyChange(client, change, { ...watch, stopsAtRefusal: true, pause }),
        saved: undefined,
      };
    });
    if (isWhollySent(sent.applied)) await wait(sent);
    return sent.applied;
  }

  // The dialog may have been open for long, and an outdated change doesn't even need a record.
  const conflicts = await conflictsOf(client, change);
  if (conflicts.length > 0) return { result: change.result, sent: [], failed: [], unsent: change.steps, conflicts };

  let ending: ReturnType<typeof deployRelease> | undefined;
  const shown: Promise<SentChange<T>> = showSending(
    (watch) =>
      new Promise((resolve, reject) => {
        let own: OwnRecord | undefined;
        ending = deployRelease(real.session, real.release, change, {
          ...watch,
          onRecorded: (record) => (own = record),
          onSent: (applied) => resolve({ applied: applied as AppliedChange<T>, saved: own?.record }),
          async wait({ only }) {
            if (!only) return wait(await shown);

            const services = await Promise.all(only.map((name) => client.services.inspect(name)));
            return converge(
              app,
              services.map(({ ID }) => ID),
            ).then(
              () => 'well',
              () => 'failed',
            );
          },
        });
        ending.catch(reject);
      }),
  );

  const { applied } = await shown;
  if ((await ending)?.replaced)
    throw new Error(t('Another client has changed the stack {0} since.', real.release.history.stack));
  return applied;
}

/** Returns as soon as the change is sent, because a user's command doesn't last for the wait. */
export function startDeployment<T>(
  app: App,
  client: EngineClient,
  change: StackChange<T>,
  { showSending, follow }: EditorDialogs<T>,
): Promise<AppliedChange<T>> {
  return new Promise((resolve, reject) => {
    let fail: (error: unknown) => unknown = reject;
    let followed: FollowedChange | undefined;

    async function wait(sent: SentChange<T>) {
      const following = follow(sent);
      fail = (error) => showError(app.log, error);
      resolve(sent.applied);

      followed = await following;
      return followed.outcome;
    }

    carryOut(app, client, change, showSending, wait)
      .then((applied) => {
        resolve(applied);
        followed?.report();
      })
      .catch((error: unknown) => fail(error));
  });
}

/** Deploys a stack without a question or a notification, and returns its services. Throws if that fails. */
export async function deployUnasked(
  app: App,
  client: EngineClient,
  change: StackChange<DeployedService[]>,
  waits = false,
) {
  let failure: unknown;

  const showSending: EditorDialogs<DeployedService[]>['showSending'] = async (send) => {
    const sent = await send({ onStep: (step) => app.log.info(describeStep(step)) });
    app.model.touchAll();
    for (const warning of sent.applied.sent.flatMap(({ warnings }) => warnings)) app.log.warn(warning);
    return sent;
  };
  const applied = await carryOut(app, client, change, showSending, async (sent) => {
    if (!waits) return 'abandoned';

    const ids = sent.applied.result.map(({ id }) => id);
    failure = await converge(app, ids).catch((error: unknown) => error);
    return failure ? 'failed' : 'well';
  });
  if (failure) throw failure;

  // A program may look for Docker's own message.
  for (const { step, error } of applied.failed) {
    const doing = `failed to ${step.action} ${step.kind.slice(0, -1)} ${step.name}`;
    throw new StackError(`${doing}: ${daemonText(error)}`, { cause: error });
  }
  throwUnlessComplete(app, applied);
  return applied.result;
}
