import type { EventMessage, Labels } from '../../../api';
import { inKeyOrder } from '../../../api';
import type { Micros, Simulation, Timer } from '../../runtime';
import { second } from '../../runtime';

export type LocalEventType = 'container' | 'network' | 'image' | 'volume' | 'plugin' | 'daemon';

/** The number of events kept for replay (API-73). */
const maxEvents = 256;

/** A stored event. `shared` holds the attributes common to all events of its actor, and `own` those of this event. */
export interface LocalEvent {
  readonly type: LocalEventType;
  readonly action: string;
  readonly id: string;
  readonly shared: Labels;
  readonly own: Labels | undefined;
  readonly time: Micros;
}

function message({ type, action, id, shared, own, time }: LocalEvent): EventMessage {
  const attributes: Record<string, string> = own === undefined ? { ...shared } : { ...shared, ...own };
  const sorted = inKeyOrder(Object.entries(attributes));
  const from = shared.image;
  return {
    ...(type === 'container' || type === 'image' ? { status: action, ...(id !== '' && { id }) } : {}),
    ...(type === 'container' && from !== undefined ? { from } : {}),
    Type: type,
    Action: action,
    Actor: { ID: id, Attributes: sorted },
    scope: 'local',
    time: Math.floor(time / second),
    timeNano: time * 1_000,
  };
}

/** Events that repeat at a fixed interval, such as those of health checks. */
export interface RepeatingEvents {
  /** The time from which repetitions are counted. The first one occurs one `period` later. */
  readonly since: Micros;
  readonly period: Micros;
  /** Returns the events of one repetition. */
  events(time: Micros): readonly LocalEvent[];
}

/**
 * The last 256 local events of one engine, and their subscribers (API-72, API-73). Repeating events are computed on
 * demand and stored when they stop. Events of read-only requests such as `docker top` are kept apart, since they aren't
 * part of a cluster's history.
 */
export class EventLog {
  readonly #sim: Simulation;
  #ring: LocalEvent[] = [];
  #first = 0;
  #queryEvents: LocalEvent[] = [];
  readonly #listeners = new Set<(event: EventMessage) => void>();
  readonly #repeating = new Set<RepeatingEvents>();
  /**
   * The state for delivering repeating events live: the number of `follow` listeners, the time up to which events were
   * delivered, and the timer for the next event.
   */
  #followers = 0;
  #deliveredUntil: Micros = 0;
  #timer: Timer | undefined;

  constructor(sim: Simulation) {
    this.#sim = sim;
  }

  /** Emits an event. `shared` is kept by reference and must not change afterwards. */
  emit(type: LocalEventType, action: string, id: string, shared: Labels, own?: Labels): void {
    const recorded: LocalEvent = { type, action, id, shared, own, time: this.#sim.now };
    if (this.#ring.length < maxEvents) this.#ring.push(recorded);
    else {
      this.#ring[this.#first] = recorded;
      this.#first = (this.#first + 1) % maxEvents;
    }
    this.#notify([recorded]);
  }

  /** Emits a `prune` event with the number of bytes reclaimed. */
  emitPrune(type: LocalEventType, bytes: number): void {
    this.emit(type, 'prune', '', { reclaimed: String(bytes) });
  }

  /** Emits an event that a client's read-only request caused. */
  emitQuestion(type: LocalEventType, action: string, id: string, shared: Labels, own?: Labels): void {
    const recorded: LocalEvent = { type, action, id, shared, own, time: this.#sim.now };
    this.#queryEvents = [...this.#queryEvents.slice(1 - maxEvents), recorded];
    this.#notify([recorded]);
  }

  /** Starts a series of repeating events. Returns a function that stops it. */
  repeat(events: RepeatingEvents): () => void {
    this.#repeating.add(events);
    this.#schedule();
    return () => {
      if (!this.#repeating.delete(events)) return;
      const { now } = this.#sim;
      const past = eventsBetween(events, 0, now);
      if (past.length === 0) return;
      this.restore(inOrder([...this.kept, ...past]));
      if (this.#followers > 0) this.#notify(past.filter(({ time }) => time > this.#deliveredUntil));
    };
  }

  #notify(events: readonly LocalEvent[]): void {
    if (this.#listeners.size === 0) return;
    for (const event of events.map(message)) for (const listener of [...this.#listeners]) listener(event);
  }

  /** The stored events, oldest first. */
  get kept(): readonly LocalEvent[] {
    return [...this.#ring.slice(this.#first), ...this.#ring.slice(0, this.#first)];
  }

  restore(events: readonly LocalEvent[]): void {
    this.#ring = events.slice(-maxEvents);
    this.#first = 0;
  }

  /** Returns the latest events in the API's format. */
  list(): EventMessage[] {
    const repeated = [...this.#repeating].flatMap((events) => eventsBetween(events, 0, this.#sim.now));
    return inOrder([...this.kept, ...this.#queryEvents, ...repeated])
      .slice(-maxEvents)
      .map(message);
  }

  /**
   * Subscribes to new events. Repeating events may be left out; `follow` includes them. Returns a function that
   * unsubscribes.
   */
  subscribe(listener: (event: EventMessage) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Subscribes to all new events, including repeating ones. Returns a function that unsubscribes. */
  follow(listener: (event: EventMessage) => void): () => void {
    const stop = this.subscribe(listener);
    if (this.#followers++ === 0) this.#deliveredUntil = this.#sim.now;
    this.#schedule();
    return () => {
      stop();
      this.#followers--;
      this.#schedule();
    };
  }

  /** Sets a timer for the next repeating event, but only while there is a follower. */
  #schedule(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    if (this.#followers === 0 || this.#repeating.size === 0) return;
    const turns = [...this.#repeating].map(({ since, period }) => {
      const passed = Math.max(0, Math.floor((this.#deliveredUntil - since) / period));
      return since + (passed + 1) * period;
    });
    this.#timer = this.#sim.at(Math.max(Math.min(...turns), this.#sim.now), () => {
      const due = [...this.#repeating].flatMap((events) => eventsBetween(events, this.#deliveredUntil, this.#sim.now));
      this.#deliveredUntil = this.#sim.now;
      this.#schedule();
      this.#notify(inOrder(due));
    });
  }
}

function inOrder(events: LocalEvent[]): LocalEvent[] {
  return events.sort((a, b) => a.time - b.time);
}

/** Returns the repeating events in the interval (`after`, `until`], at most as many as the log keeps. */
function eventsBetween({ since, period, events }: RepeatingEvents, after: Micros, until: Micros): LocalEvent[] {
  const last = Math.floor((until - since) / period);
  const first = Math.max(1, last - maxEvents + 1, Math.floor((after - since) / period) + 1);
  const result: LocalEvent[] = [];
  for (let turn = first; turn <= last; turn++) result.push(...events(since + turn * period));
  return result.slice(-maxEvents);
}
