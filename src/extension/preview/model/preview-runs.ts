// Decides when the preview runs a trial, and what its map shows meanwhile.

import { messageOf } from '../../../api/errors';
import { formatMessage } from '../../../formats/message';
import { shortList } from '../../../observation/swarm-problem';
import { t } from '../../../views/model/l10n';
import type { MapContent } from '../../../views/topology/map/map-host';
import { listUndrawn, previewMap } from './preview-map';
import type { Preview } from './try-preview';

/** In milliseconds: the pause after a keystroke before a trial starts, and the time after which its map counts as old. */
const typingDelay = 50;
const patience = 1_000;

const emptyMap = { connections: [], services: [] };

export class PreviewRuns {
  #last: Preview | undefined;
  #running: AbortController | undefined;
  #startTimer: ReturnType<typeof setTimeout> | undefined;
  #slowTimer: ReturnType<typeof setTimeout> | undefined;
  /** The trials take turns, so that fast typing never piles up copies of the swarm. */
  #turn = Promise.resolve();

  constructor(
    private readonly attempt: (signal: AbortSignal) => Promise<Preview>,
    /** `current` is absent while the map doesn't stand for the present text. */
    private readonly show: (content: MapContent, current?: Preview) => void,
  ) {}

  /** Starts anew, without the map of an earlier file. */
  restart(): void {
    this.#last = undefined;
    this.#showWaiting();
    this.touch(0);
  }

  /** Notes that an input has changed. */
  touch(delay = typingDelay): void {
    this.#running?.abort();
    this.#running = new AbortController();
    const { signal } = this.#running;

    clearTimeout(this.#startTimer);
    this.#startTimer = setTimeout(() => {
      this.#turn = this.#turn.then(() => this.#run(signal));
    }, delay);
    this.#slowTimer ??= setTimeout(() => this.#showWaiting(), patience);
  }

  dispose(): void {
    this.#running?.abort();
    clearTimeout(this.#startTimer);
    clearTimeout(this.#slowTimer);
  }

  async #run(signal: AbortSignal): Promise<void> {
    if (signal.aborted) return;

    const result = await this.attempt(signal).catch(messageOf);
    if (signal.aborted) return;

    clearTimeout(this.#slowTimer);
    this.#slowTimer = undefined;
    if (typeof result !== 'string') {
      this.#last = result;
      this.show({ ...previewMap(result), ...noteOf(result), actions: actionsOf(result) }, result);
    } else if (this.#last) {
      this.show({
        ...previewMap(this.#last),
        isOld: true,
        note: t('This map is old. It shows your last valid edit, because the stack has an error: {0}', result),
      });
    } else {
      this.show({
        ...emptyMap,
        isOld: true,
        note: t('The map of connections appears after you fix this error: {0}', result),
      });
    }
  }

  #showWaiting(): void {
    if (this.#last) this.show({ ...previewMap(this.#last), isOld: true, note: t('Testing your edit…') });
    else this.show({ ...emptyMap, isPending: true });
  }
}

const needsImages = ({ connections }: Preview): boolean =>
  connections.some(({ nextStep }) => nextStep === 'read-images');

const actionsOf = (preview: Preview): MapContent['actions'] =>
  needsImages(preview) ? [{ id: 'readImages', title: t('Read Images from Their Registries') }] : undefined;

/** The first sentence is the map's one line, and the others are its details. */
function noteOf(preview: Preview): Pick<MapContent, 'note' | 'details'> {
  const { connections, failures, refused, examples, apart, assumptions = [] } = preview;
  const lines = [t('This preview deploys nothing.')];

  const hasProblem =
    failures.length + refused.length + listUndrawn(preview).length > 0 ||
    connections.some(({ result }) => result === 'fails');
  if (!hasProblem) lines.unshift(t('Nothing that Swarmscope could test fails.'));

  const unread = assumptions.filter(({ kind }) => kind === 'proxy').map(({ name }) => name);
  if (assumptions.some(({ kind }) => kind === 'ordinary-proxy'))
    lines.push(t('It assumes an ordinary Traefik for the routes.'));
  if (unread.length > 0) lines.push(t('It assumes that the files in {0} override no labels.', shortList(unread)));

  if (apart.length > 0)
    lines.push(t('These stacks may not run with the others, so they are tested apart: {0}.', shortList(apart)));
  if (examples.length > 0)
    lines.push(t('These variables aren’t set, so the preview uses example values: {0}.', shortList(examples)));
  if (needsImages(preview))
    lines.push(t('Some connections are only partly checked, because the ports of their images are unknown.'));

  if (preview.uncompared !== undefined)
    lines.push(t('Swarmscope couldn’t compare your files with the last commit: {0}', preview.uncompared));
  if (preview.silencedCount) lines.push(t('Silenced problems: {0}', preview.silencedCount));
  lines.push(...(preview.unreadInputs ?? []).map((message) => formatMessage(message, t)));

  const [note, ...details] = lines;
  return { note, details };
}
