// Everything that Swarmscope knows about one thing that can be wrong.
import type { Trouble } from '../api';
import type { Message } from '../formats/message';
import type { Level } from '../problems/level';
import type { Symptom } from '../problems/problem';
import type { FileProblem } from '../stack/checks/file-problem';
import type { SymptomTest } from './connection-symptom';
import type { FileRules } from './in-files';
import type { SwarmRules } from './in-swarm';
import type { CopyRules } from './on-copy';

/** The text of `swarmscope explain`, of the manual's reference, and of the editor's help. All but `manual` is Markdown. */
export interface Page {
  readonly title: string;
  /** The symptom, and why it matters. */
  readonly what: string;
  /** The rule that Docker follows. The editor translates a page that has one, and leaves out its details. */
  readonly rule?: string;
  /** Further paragraphs, about special cases and the evidence that decides. */
  readonly details?: readonly string[];
  /** A message that Swarmscope prints for this cause. */
  readonly sample?: string;
  readonly fix: string;
  /** An excerpt of a stack file in its corrected form. */
  readonly example?: string;
  /** A shell script that works around the problem, with its explanation. */
  readonly script?: { readonly about: string; readonly text: string };
  /** The page of the manual that has more. */
  readonly manual?: string;
}

export type TroubleOf<Kind extends Trouble['kind']> = Extract<Trouble, { kind: Kind }>;

/** A cause's usual words. A rule overrides them only if its evidence is more specific. */
export interface Description {
  readonly code: string;
  readonly message: Message;
  readonly fix: Message;
}

/** What people see when something is wrong, although it proves no cause. */
export interface UsualSymptom {
  readonly title: string;
  /** Matches it in an error or in a line of a log. */
  readonly text: RegExp;
  /** Matches the words with which a user asks about it, which mean nothing in a log. */
  readonly question?: RegExp;
  /** The page of the manual that helps. */
  readonly manual: string;
}

/**
 * What proves a failure or a harm before the change runs.
 * - `docker`: Docker's own rules.
 * - `files`: what the user's files state.
 * - `swarm`: what the swarm shows.
 * - `server`: what we know about the server in an image, unless a Dockerfile changes how it starts or what it reads.
 * - `programs`: the list of an image's programs, with those that its Dockerfile adds.
 * - `data` and `credentials`: no run can bring them back, so they need no proof.
 * - `run`: only the real run.
 */
export type Proof = 'docker' | 'files' | 'swarm' | 'server' | 'programs' | 'data' | 'credentials' | 'run';

export interface Cause extends FileRules, CopyRules, SwarmRules {
  /** A code never changes its meaning, because users filter by it. */
  readonly code: string;
  readonly page: Page;
  /** What Docker, a proxy or a client library says about it. Each text proves this cause. */
  readonly errorTexts?: readonly RegExp[];
  /** Matches the words in an error that make it the likeliest cause of its symptom, if there is no swarm to ask. */
  readonly suggestedBy?: RegExp;
  /** Tests a failed connection against a swarm. `symptoms.ts` says for which symptoms it is asked. */
  readonly test?: SymptomTest;

  /** The level of its sure problems, for its page and for the effects of a change. A rule may know better. */
  readonly level?: Level;
  /** `proofs.ts` has the default of its family. The judge makes a doubt of a problem that lacks its proof. */
  readonly provenBy?: Proof;
  /** The end of a plan's first line, after "but". The default is the title in lower case. */
  readonly clause?: string;
  /** True if the first line has that clause even when the problem stops nothing. */
  readonly isInHeadline?: true;
  /** True if it never changes the exit status of a plan. */
  readonly isRemark?: true;
  /** True for a doubt that nearly every plan has, so that a summary leaves it out. */
  readonly isUsualDoubt?: true;
  /** The usual result of a connection with this code. */
  readonly connectionResult?: 'works' | 'fails' | 'partly checked' | 'not checked';

  /** The wider cause, whose codes silence and accept this one too. */
  readonly isCaseOf?: Cause;
  /** The cause that a copy or a running swarm shows for this problem in the files. A report joins the two. */
  readonly leadsTo?: Cause;

  /** True for a problem with a file's form, for which Docker may refuse it. */
  readonly isAboutFile?: true;
  /** True if `convert` resolves it. */
  readonly isConvertible?: true;
  /** True if the engine refuses the deployment because of an object that the swarm has. */
  readonly clashesWithSwarm?: true;
  /** True if two problems are repeats only if they quote the same value, as for unknown keys. */
  readonly differsByValue?: true;
  /** Words several problems of one file in a sentence that lists their `names`. */
  readonly sumUp?: (names: readonly string[], same: readonly FileProblem[]) => Message;
  /** True if the data of a mount stays on one node. People decide that once for a whole project. */
  readonly isAboutNodeData?: true;
  /**
   * Set if the error can keep a task from starting. A trial decides that, unless the simulation can't show the fault.
   * Then `keys` lists the service's keys whose change brings it in. `isAtOnce` says that it comes before any other exit.
   */
  readonly stopsTasks?: { readonly symptom: Symptom; readonly keys?: readonly string[]; readonly isAtOnce?: true };
  /** True for a problem in a spec that may be why a running service fails. */
  readonly mayExplainFailure?: true;
  /** True if tasks end, or don't become ready. */
  readonly isTaskFailure?: true;
  /**
   * The problem's meaning in the spec of a running service. By default, harm stays harm, and the rest becomes a note.
   * - `settled`: it is left out, because the deployment or the tasks have already shown whether it is real.
   * - `risks-data`: its notes count too, because there is data to lose.
   * - `harms-requests`: a warning stays one, because requests suffer although all tasks run.
   */
  readonly whileRunning?: 'settled' | 'risks-data' | 'harms-requests';

  /** Words the trouble of a simulated network whose kind is this cause's code. */
  readonly onTrace?: { readonly explain: (trouble: never) => Message; readonly fix: (trouble: never) => Message };
}

export const isProvenBy = ({ errorTexts = [] }: Pick<Cause, 'errorTexts'>, text: string): boolean =>
  errorTexts.some((pattern) => pattern.test(text));

/** Returns the words that end a plan's first line, after "but". A title's first word is in lower case, unless it is a name. */
export const clauseOfCause = ({ clause, page }: Cause): string =>
  clause ?? page.title.replace(/^(?!Docker|Traefik)[A-Z](?=[a-z]*\b)/, (letter) => letter.toLowerCase());
