import * as fs from 'node:fs/promises';
import * as path from 'node:path';
import * as vscode from 'vscode';
import type { BackgroundListeners, BackgroundOptions } from '../../client/background/open';
import { openInBackground } from '../../client/background/open';
import type { SimulationEnded } from '../../client/background/simulation-ended';
import type { HostedSimulation } from '../../client/hosted-simulation';
import type { ClusterConfig } from '../../simulation/engine/config';
import { ForeignJournal } from '../../simulation/engine/journal/foreign';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import {
  keepHistory,
  rewriteJournal,
  skipUnfinished,
  undoLastChange,
} from '../../simulation/engine/listeners/histories';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { setDamagedAside } from '../../simulation/engine/listeners/journal-file';
import type { HeldLock } from '../../simulation/engine/listeners/lock';
import { linkTarget } from '../../simulation/engine/listeners/replace-file';
import { findStuckEntry } from '../../simulation/engine/listeners/replay-marker';
import { t } from '../../views/model/l10n';
import type { OpenCluster, Opener } from '../../views/session';
import { notify, notifyProgress } from '../ui/notify';
import { serveHandovers, takeJournal } from './handover';
import { mirrorJournal, readNewLines } from './journal-follower';
import { openHosted } from './open-hosted';
import { asReadOnlyCluster } from './read-only';
import { fileErrorText, notifyDamaged, notifyNotReplayed, saveErrorHandler } from './save-errors';
import { configFromSettings, setting } from './settings';
import { sharedStorage } from './storage';

/** The clock's speed, in virtual seconds per wall-clock second, and whether it is paused. */
export interface Pace {
  readonly speed: number;
  readonly paused: boolean;
}

const PACE = 'swarmscope.pace';
/** The time after which restoring a cluster shows its progress, in wall-clock milliseconds. */
const progressDelay = 1_500;

export const timers: HostTimers = nodeTimers;

export interface OpenerHost {
  readonly context: vscode.ExtensionContext;
  readonly log: vscode.LogOutputChannel;
  /** Set for the simulation of lessons, which has files of its own. Returns the lesson's new swarm. */
  readonly lesson?: () => Partial<ClusterConfig>;
  /** Reopens this workspace's cluster after the journal's owner changed. */
  reopen(): void;
  lost(error: SimulationEnded): void;
}

/** Opens this workspace's simulated cluster: the saved one, or a new one from the settings. */
export function simulationOpener(host: OpenerHost): Opener {
  const { context, log, lesson } = host;
  /** The write requests that the previous simulation left unanswered. */
  let unanswered: readonly string[] = [];
  const takeover: PendingTakeover = { lost: () => {} };
  return async ({ fresh, undo, profile }) => {
    const began = performance.now();
    const memory = setting('memoryLimit');
    let simulation: HostedSimulation | undefined;
    const lost = async (): Promise<void> => {
      log.warn('another window took the place of this one');
      // The other window owns the journal now, so stop writing to it.
      await simulation?.release();
      host.reopen();
    };
    takeover.lost = () => void lost();
    /** Hands the swarm to another window. When this window is used again, it mirrors that window's swarm. */
    const giveUp = async (release: HeldLock): Promise<void> => {
      log.info('another window takes this swarm over');
      await simulation?.checkpoint();
      await simulation?.release();
      await release();
      do await new Promise((done) => setTimeout(done, 1_000));
      while (!(await isWindowAlive()));
      host.reopen();
    };
    const place = setting('saveCluster') ? await claim(host, fresh, takeover) : undefined;
    if (place?.held) return openFollower(place.file, host, takeover);
    if (fresh && place?.release) await keepHistory(place.file).catch((error) => log.warn(`not kept: ${error}`));
    if (undo && place?.release && (unanswered.length > 0 || !(await skipUnfinished(place.file))))
      await undoLastChange(place.file, unanswered);
    const saved = place !== undefined && !fresh && (await hasContent(place.file));
    const pace = (saved && !lesson && (await readPace(context, place.file))) || {
      speed: setting('speed'),
      paused: false,
    };
    const options: BackgroundOptions = {
      config: { ...(lesson?.() ?? configFromSettings()), ...(profile && { profile }) },
      ...pace,
      ...(place?.release && { file: place.file, fence: place.release.fence }),
      ...(memory !== null && { memory }),
    };
    const listeners: BackgroundListeners = {
      troubled: saveErrorHandler(log, () => simulation),
      damaged: notifyDamaged,
      unrepeated: notifyNotReplayed,
      lost: (error, asked) => {
        unanswered = asked;
        host.lost(error);
      },
    };
    try {
      simulation = saved ? await restore(options, listeners, place.file) : await openInBackground(options, listeners);
      log.info(`cluster ${saved ? 'restored' : 'made'} in ${Math.round(performance.now() - began)} ms`);
      const stop =
        place?.release && serveHandovers(place.file, { inUse: isWindowAlive, giveUp: () => giveUp(place.release!) });
      return openHosted(simulation, async () => {
        stop?.();
        await place?.release?.();
      });
    } catch (error) {
      await place?.release?.();
      throw error;
    }
  };
}

let remembered = '';

/** Saves the clock's speed and pause state beside the journal, for the next window that opens it. */
export function rememberPace(context: vscode.ExtensionContext, { speed, paused }: Pace): void {
  const text = JSON.stringify({ speed, paused });
  if (text === remembered) return;
  remembered = text;
  void context.workspaceState.update(PACE, { speed, paused });
  // Ignore a failed write: the workspace state also stores the clock's speed and pause state.
  fs.writeFile(paceFile(journalPath(context)), text).catch(() => {});
}

async function readPace(context: vscode.ExtensionContext, journal: string): Promise<Pace | undefined> {
  try {
    const { speed, paused } = JSON.parse(await fs.readFile(paceFile(journal), 'utf8'));
    if (typeof speed === 'number' && speed >= 0 && typeof paused === 'boolean') return { speed, paused };
  } catch {
    // The file is missing or truncated: fall back to the clock settings that this window last saved.
  }
  return context.workspaceState.get<Pace>(PACE);
}

const paceFile = (journal: string): string => `${journal}.pace`;

/** Returns the journal's path in the workspace's storage, or in the user's if there is no workspace. */
function journalPath({ storageUri, globalStorageUri }: vscode.ExtensionContext, isLesson = false): string {
  return linkTarget(
    path.join(
      storageUri ? sharedStorage(storageUri.fsPath) : globalStorageUri.fsPath,
      isLesson ? 'lesson.jsonl' : 'cluster.jsonl',
    ),
  );
}

/**
 * Replays a saved journal. A long replay shows its progress, and cancelling it sets the journal aside for a new
 * cluster.
 */
async function restore(
  options: BackgroundOptions,
  listeners: BackgroundListeners,
  file: string,
): Promise<HostedSimulation> {
  const abort = new AbortController();
  const stopped = options.file === undefined ? undefined : await findStuckEntry(file);
  const skip = t('Skip This Change');
  let report: (share: number) => void = () => {};
  const progress = (share: number) => report(share);
  const opened = openInBackground(
    { ...options, ...(options.file === undefined ? { from: file } : { reopen: true }) },
    { ...listeners, progress, signal: abort.signal },
  );
  let isOpen = false;
  const settled = opened.then(
    () => {
      isOpen = true;
    },
    () => {},
  );
  const long = setTimeout(() => {
    const title = t('Restoring the swarm from its history');
    void notifyProgress({ title, cancellable: true }, (shown, signal) => {
      let reported = 0;
      report = (share) => {
        if (share * 100 < reported + 1) return;
        shown.report({ increment: share * 100 - reported, message: `${Math.floor(share * 100)} %` });
        reported = share * 100;
      };
      signal.addEventListener('abort', () => abort.abort());
      return settled;
    });
    if (stopped) {
      const text = t(
        'The last attempt to restore the saved swarm got stuck while it replayed this change: {0}.',
        stopped.name,
      );
      void notify('warning', text, skip).then((chosen) => {
        if (chosen && isOpen)
          void notify(
            'information',
            t('The saved swarm has loaded in the meantime, so none of your changes were skipped.'),
          );
        else if (chosen) abort.abort(skip);
      });
    }
  }, progressDelay);
  try {
    return await opened;
  } catch (error) {
    if (error instanceof ForeignJournal) {
      const { file: _, ...unsaved } = options;
      void notify(
        'warning',
        t(
          'The saved swarm can’t be opened, and stays as it is: {0}. This window starts with a new swarm, which won’t be saved.',
          error.message,
        ),
      );
      return openInBackground(unsaved, listeners);
    }
    if (!abort.signal.aborted) throw error;
    if (stopped && abort.signal.reason === skip) {
      await rewriteJournal(file, stopped.without);
      return restore(options, listeners, file);
    }
    const aside = setDamagedAside(file);
    void notify('information', t('This window starts with a new swarm. Your saved swarm is kept as {0}.', aside));
    return openInBackground(options, listeners);
  } finally {
    clearTimeout(long);
  }
}

/** Opens a read-only mirror of the cluster that another window owns. */
async function openFollower(
  file: string,
  { log, reopen }: OpenerHost,
  takeover: PendingTakeover,
): Promise<OpenCluster> {
  const { lines, read } = await readNewLines(file);
  const simulation = await openInBackground({ paused: true, journal: lines, beside: file });
  const why = t('Another window controls this swarm. Make your change there, or close that window.');
  log.info('another window has the swarm of this place; this one shows it');
  const takeOver = async (force: boolean): Promise<boolean> => {
    if (takeover.held) return true;
    const held = await takeJournal(file, force, () => takeover.lost());
    if (!held) return false;
    takeover.held = held;
    reopen();
    return true;
  };
  const shown = mirrorJournal(asReadOnlyCluster(simulation, why), simulation, file, read, async () => {
    // A window that was closed must not take over a swarm.
    if (!(await isWindowAlive()) || !(await takeOver(false).catch(() => false))) return false;
    void notify('information', t('The other window was closed, so this window now controls the swarm.'));
    return true;
  });
  return { ...shown, takeOver: async () => void (await takeOver(true)) };
}

/** Returns true if this extension host's window responds. A host outlives its killed window by minutes. */
async function isWindowAlive(): Promise<boolean> {
  const answer = Promise.resolve(vscode.commands.executeCommand('setContext', 'swarmscope.there', true));
  // A live window may take seconds to respond on a busy machine, and must not lose its swarm for that.
  const late = new Promise<false>((done) => setTimeout(done, 5_000, false));
  return Promise.race([answer.then(() => true), late]);
}

/** The lock of a swarm that was just taken over, kept until this window reopens the simulation. */
interface PendingTakeover {
  held?: HeldLock | undefined;
  lost(): void;
}

interface JournalClaim {
  readonly file: string;
  /** True if another window owns the journal. */
  readonly held?: boolean;
  /** Releases the journal's lock. Undefined if this window can't write the journal. */
  readonly release?: HeldLock;
}

/**
 * Locks the journal for this window. Only one window may write it, so if another holds the lock, a new cluster exists
 * only in memory.
 */
async function claim(
  { context, log, lesson }: OpenerHost,
  fresh: boolean,
  takeover: PendingTakeover,
): Promise<JournalClaim | undefined> {
  const file = journalPath(context, lesson !== undefined);
  try {
    const release = takeover.held ?? (await takeJournal(file, false, () => takeover.lost()));
    takeover.held = undefined;
    if (release) return { file, release };
  } catch (error) {
    log.warn(`nothing can be written to ${file}: ${error}`);
    const text = t(
      'Can’t save the swarm: {0}. The swarm will be lost when you close this window.',
      fileErrorText(error as Error),
    );
    void notify('warning', text);
    return { file };
  }
  if (fresh) {
    void notify(
      'warning',
      t('Another window is using the saved swarm, so this window starts with a new swarm, which won’t be saved.'),
    );
    return undefined;
  }
  const over = t('Take Over');
  const startNew = t('Use a New Swarm in This Window');
  const text = t(
    'Another window controls this swarm. This window is read-only, and takes control when you close the other window.',
  );
  void notify('information', text, over, startNew).then((chosen) => {
    if (chosen === over) void vscode.commands.executeCommand('swarmscope.takeOver');
    if (chosen === startNew) void vscode.commands.executeCommand('swarmscope.startOver', {});
  });
  return { file, held: true };
}

async function hasContent(file: string): Promise<boolean> {
  const stat = await fs.stat(file).catch(() => undefined);
  return stat !== undefined && stat.size > 0;
}
