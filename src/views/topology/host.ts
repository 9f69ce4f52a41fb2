import { EngineApiError } from '../../client/transport';
import { t } from '../model/l10n';
import { menuContext } from '../model/menu-row';
import type { Row } from '../model/rows';
import type { Shown } from '../shown';
import { Containers } from './containers';
import { detailsOf } from './details';
import { Feed } from './model/feed';
import { Keys } from './model/keys';
import { Liveries } from './model/liveries';
import { dnsPath, httpPath, Places } from './model/trace';
import type { Action, Drop, Emptiness, FromPage, ToPage } from './protocol';
import { pageStrings } from './strings';
import { rowOf } from './things';

/** Things in one message: so many are packed in two or three milliseconds. */
const slice = 800;
/** Messages that are on their way at a time: the first picture of most clusters comes in as many. */
const ahead = 5;
/** What changes together is sent together, in milliseconds. */
const gathering = 60;

/** The command for a node that was dropped on its new state. */
export const dropCommands: Readonly<Record<Drop, string>> = {
  active: 'activateNode',
  pause: 'pauseNode',
  drain: 'drainNode',
};

/** Where the topology's page is: a tab of the editor, or a part of the site. */
export interface TopologyPlace {
  readonly visible: boolean;
  post(message: ToPage): void;
  /** The buttons of a thing's details, as they are offered here. */
  offer(actions: readonly Action[]): readonly Action[];
  /** The colours of services, from the last time and for the next. */
  readonly liveries: unknown;
  keepLiveries(liveries: unknown): void;
}

/** Tells the topology's page of the cluster, and answers its questions. What changes the cluster is done by the page's place. */
export class TopologyHost {
  readonly #shown: Shown;
  readonly #place: TopologyPlace;
  readonly #keys = new Keys();
  readonly #liveries: Liveries;
  readonly #feed: Feed;
  readonly #containers: Containers;
  readonly #stop: () => void;
  #ready = false;
  /** How many messages with things the page has not taken yet. */
  #waiting = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #selected = 0;
  /** ID of what is to be chosen. */
  #wanted: string | undefined;
  /** The moment of the past that the page shows. */
  #moment: string | undefined;
  /** What the page was told at its beginning: another cluster is another beginning. */
  #began = '';

  constructor(shown: Shown, place: TopologyPlace) {
    this.#shown = shown;
    this.#place = place;
    const { model } = shown;
    this.#liveries = new Liveries(place.liveries);
    this.#feed = new Feed(model, this.#keys, this.#liveries);
    this.#containers = new Containers(model, this.#keys);
    this.#stop = model.onDidChange((change) => {
      // What was known is of another cluster, or of another time.
      if (model.state === 'starting') this.#began = '';
      this.#feed.changed(change);
      this.soon();
    });
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#stop();
  }

  /** The row of a thing in the picture. */
  row(key: number): Row | undefined {
    return rowOf(this.#shown.model, this.#keys, key);
  }

  /** The button of a thing’s details that was pressed, if it is offered and can be pressed. */
  offered(key: number, action: string): Action | undefined {
    const actions = detailsOf(this.#shown.model, this.#keys, key)?.actions ?? [];
    return this.#place.offer(actions).find(({ id, disabled }) => id === action && !disabled);
  }

  /** Chooses the thing with this ID in the picture, as soon as the page knows it. */
  select(id: string): void {
    this.#wanted = id;
    this.soon();
  }

  /** Something is different: the page hears of it together with what else changes now. */
  soon(): void {
    if (!this.#ready || !this.#place.visible) return;
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      this.#send();
    }, gathering);
  }

  /** The page is there, and knows nothing. */
  begin(): void {
    this.#ready = true;
    this.#began = '';
    this.#send();
  }

  /** Answers what the page asks about the cluster. */
  async answer(message: FromPage): Promise<void> {
    switch (message.kind) {
      case 'taken':
        this.#waiting = Math.max(0, this.#waiting - 1);
        setImmediate(() => this.#send());
        break;
      case 'select':
        this.#selected = message.key;
        this.#showDetails();
        break;
      case 'menu': {
        const row = this.row(message.key);
        if (row) this.#place.post({ kind: 'menu', key: message.key, context: menuContext(row) });
        break;
      }
      case 'trace':
        await this.#trace(message.from, message.question);
        break;
    }
  }

  /** Sends a few slices; the next follow when the page has taken one, so that neither side falls behind. */
  #send(): void {
    if (!this.#ready || !this.#place.visible) return;
    this.#tellBeginning();
    this.#noticeMoment();
    while (this.#waiting < ahead) {
      const message = this.#containers.next(!this.#feed.isEmpty) ?? this.#feed.next(slice);
      if (!message) break;
      this.#waiting++;
      this.#place.post(message);
    }
    if (this.#waiting > 0) return;
    const remembered = this.#liveries.remember();
    if (remembered !== undefined) this.#place.keepLiveries(remembered);
    const key = this.#keys.find(this.#wanted);
    if (this.#shown.model.state === 'running') this.#wanted = undefined;
    if (key !== 0) this.#place.post({ kind: 'select', key });
    else this.#showDetails();
  }

  /** While the past is played, one moment follows the other as it did. */
  #noticeMoment(): void {
    const { moment, playing } = this.#shown.travel;
    if (moment === this.#moment) return;
    this.#moment = moment;
    this.#place.post({ kind: 'moment', played: playing });
  }

  /** Tells the page to begin anew when it shows another cluster, or none. */
  #tellBeginning(): void {
    const { real = '', model } = this.#shown;
    const empty = emptiness(this.#shown);
    const began = JSON.stringify([real, model.simulated, empty]);
    if (began === this.#began) return;
    this.#began = began;
    this.#waiting = 0;
    this.#selected = 0;
    this.#place.post({
      kind: 'begin',
      strings: pageStrings(),
      real,
      traces: model.simulated,
      ...(empty && { empty }),
    });
    this.#containers.begin();
    this.#feed.begin();
  }

  #showDetails(): void {
    if (this.#selected === 0) return;
    const details = detailsOf(this.#shown.model, this.#keys, this.#selected);
    const actions = this.#place.offer(details?.actions ?? []);
    this.#place.post({ kind: 'details', ...(details && { details: { ...details, actions } }) });
  }

  /** Something with `//` in it is a URL, anything else a name. */
  async #trace(from: number, question: string): Promise<void> {
    const { client, model } = this.#shown;
    const places = new Places(model.objects, this.#keys);
    const thing = this.#keys.thing(from);
    const asker = thing?.type === 'task' || thing?.type === 'container' ? thing.id : undefined;
    const tell = (message: string): void => this.#place.post({ kind: 'told', message });
    // 0 stands for outside; another number may name a task that this moment doesn't know.
    if (from !== 0 && asker === undefined) {
      tell(t('The sender has no container at this moment.'));
      return;
    }
    try {
      if (question.includes('//') || asker === undefined) {
        const url = question.includes('//') ? question : `http://${question}`;
        const response = await client.lab.http({ url, ...(asker !== undefined && { from: asker }) });
        this.#place.post({ kind: 'path', path: httpPath(url, response, places) });
      } else {
        const response = await client.lab.dns({ from: asker, name: question });
        this.#place.post({ kind: 'path', path: dnsPath(question, response, places) });
      }
    } catch (error) {
      const isGone = asker !== undefined && error instanceof EngineApiError && error.status === 404;
      const why = error instanceof Error ? error.message : String(error);
      tell(isGone ? t('The sender has no container at this moment.') : why);
    }
  }
}

/** Why there is no picture, and what can be done about it. */
export function emptiness({ model, real }: Shown): Emptiness | undefined {
  if (model.state === 'failed') {
    const action = real === undefined ? undefined : { id: 'reconnect', title: t('Reconnect') };
    return { text: t('Can’t show the swarm: {0}', model.failure), ...(action && { action }) };
  }
  if (model.state !== 'running') return { text: t('Opening the swarm…') };
  if (model.swarm === 'off')
    return { text: t('All nodes are off.'), action: { id: 'startNodes', title: t('Start Nodes') } };
  if (model.swarm === 'active') return undefined;
  if (model.swarm === 'locked') return { text: t('The swarm is locked. Run docker swarm unlock on a manager.') };
  if (model.swarm === 'worker' && real === undefined)
    return {
      text: t('No manager answers, and workers can’t list the swarm.'),
      action: { id: 'startNodes', title: t('Start Nodes') },
    };
  const text = t('{0} isn’t a manager of a swarm, so there is nothing to show.', model.nodeName);
  return real === undefined ? { text, action: { id: 'initSwarm', title: t('Create a Swarm') } } : { text };
}
