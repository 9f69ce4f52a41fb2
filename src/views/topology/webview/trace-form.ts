/** The form that traces a name or URL through the cluster, from a running task or from outside. */

import { element, make, say } from '../../webview/dom';
import type { TaskItem } from '../model/items';
import type { TopologyGraph } from '../model/topology-graph';

/** The most tasks of a service that the list offers. Others can be selected in the diagram. */
const maxTasksPerService = 10;
const maxServices = 100;

export interface TraceFormOptions {
  readonly graph: () => TopologyGraph;
  /** Returns the key of the object that is selected in the diagram. */
  readonly chosen: () => number;
  readonly ask: (from: number, question: string) => void;
  readonly close: () => void;
}

export class TraceForm {
  readonly #options: TraceFormOptions;
  readonly #form = element<HTMLFormElement>('trace');
  readonly #open = element<HTMLButtonElement>('trace-open');
  readonly #from = element<HTMLSelectElement>('trace-from');
  readonly #what = element<HTMLInputElement>('trace-what');
  #asked: { readonly from: number; readonly question: string } | undefined;
  #waits = false;
  /** True if the displayed moment changed while a trace was pending. */
  #isLate = false;

  constructor(options: TraceFormOptions) {
    this.#options = options;
    this.#open.addEventListener('click', () => this.#toggle());
    this.#form.addEventListener('submit', (event) => {
      event.preventDefault();
      if (this.#what.value.trim() === '') this.#what.focus();
      else this.#ask({ from: Number(this.#from.value), question: this.#what.value });
    });
  }

  /** Shows or hides the form. A real swarm can't be traced. */
  set available(available: boolean) {
    this.#open.hidden = !available;
    if (!available) this.#form.hidden = true;
  }

  /** Repeats the trace for another moment, where the result may differ. */
  askAgain(): void {
    if (this.#waits) this.#isLate = true;
    else if (this.#asked) this.#ask(this.#asked);
  }

  /**
   * Records that a trace's result or error has arrived, and repeats the trace if the displayed moment changed
   * meanwhile.
   */
  answered(): void {
    this.#waits = false;
    if (this.#isLate) this.askAgain();
  }

  #ask(asked: { readonly from: number; readonly question: string }): void {
    this.#asked = asked;
    this.#waits = true;
    this.#isLate = false;
    this.#options.ask(asked.from, asked.question);
  }

  /** Selects a task as the trace's starting point, if it is running. */
  choose(task: TaskItem): void {
    if (this.#offer(task)) this.#from.value = String(task.key);
  }

  #toggle(): void {
    this.#form.hidden = !this.#form.hidden;
    this.#open.setAttribute('aria-expanded', String(!this.#form.hidden));
    if (this.#form.hidden) {
      this.#options.close();
      return;
    }
    this.#offerAll();
    this.#what.focus();
  }

  #offerAll(): void {
    const graph = this.#options.graph();
    const before = this.#from.value;
    const outside = make('option', '', say('outside'));
    outside.value = '0';
    this.#from.replaceChildren(outside);
    for (const { key } of graph.sortedServices().slice(0, maxServices)) {
      let count = 0;
      for (const task of graph.ofService(key).sorted(graph.order))
        if (count < maxTasksPerService && this.#offer(task)) count++;
    }
    const chosen = graph.tasks.get(this.#options.chosen());
    if (chosen) this.choose(chosen);
    else if ([...this.#from.options].some(({ value }) => value === before)) this.#from.value = before;
    else this.#from.selectedIndex = Math.min(1, this.#from.options.length - 1);
  }

  /** Adds a task to the list of tasks that a trace can start from. Returns false if the task isn't running. */
  #offer(task: TaskItem): boolean {
    if (task.state !== 'running') return false;
    const value = String(task.key);
    if ([...this.#from.options].some((option) => option.value === value)) return true;
    const graph = this.#options.graph();
    const option = make('option', '', `${graph.taskName(task)} · ${graph.nodes.get(task.node)?.name ?? ''}`);
    option.value = value;
    this.#from.append(option);
    return true;
  }
}
