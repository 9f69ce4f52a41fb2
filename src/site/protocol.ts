import type { KeptFiles } from '../client/user-files/kept-files';
import type { CourseOutline } from '../views/course/outline';
import type { FromPage as FromDns, ToPage as ToDns } from '../views/dns/protocol';
import type { FromPage as FromTimeline, ToPage as ToTimeline } from '../views/timeline/protocol';
import type { FromPage as FromTopology, ToPage as ToTopology } from '../views/topology/protocol';

/** Messages between the site's page and its worker, which runs the swarm and the shells. */

/** The site's views. Each runs in an iframe with its own port to the worker. */
export const viewNames = ['topology', 'dns', 'timeline'] as const;
export type ViewName = (typeof viewNames)[number];
export type ToView = ToTopology | ToDns | ToTimeline;
export type FromView = FromTopology | FromDns | FromTimeline;

/** The part of `MessagePort` that the worker uses. */
export interface FramePort {
  onmessage: ((event: { readonly data: unknown }) => void) | null;
  postMessage(message: ToView): void;
}

/** The buttons that show a first visitor what the page can do. */
export const demoActions = ['list', 'scale', 'drain'] as const;
export type DemoAction = (typeof demoActions)[number];

export interface Size {
  readonly columns: number;
  readonly rows: number;
}

/** A tab keeps the user's swarm, its old histories, the unfinished lessons and the terminal's files over a reload. */
export interface KeptTab {
  readonly journal?: string | undefined;
  /** The files of the old histories, by name. */
  readonly histories?: Readonly<Record<string, string>> | undefined;
  readonly lesson?: KeptLesson | undefined;
  /** The unfinished lessons that don't run, with the latest last. */
  readonly leftLessons?: readonly KeptLesson[] | undefined;
  /** The names of the finished lessons. They outlast the tab. */
  readonly finished?: readonly string[] | undefined;
  readonly files?: KeptFiles | undefined;
  /** True if a file is too large to be kept. */
  readonly lacksFiles?: boolean;
}

export interface KeptLesson {
  readonly id: string;
  /** The number of completed steps. */
  readonly done: number;
  readonly journal: string;
}

/** A request for another swarm. `isConfirmed` says that the user gives up the running lesson's swarm for it. */
export type Replacement = { readonly isConfirmed?: true } & (
  | { readonly kind: 'open'; readonly file: Uint8Array }
  | { readonly kind: 'follow'; readonly link: string }
  | { readonly kind: 'start over' }
);

export type ToWorker =
  /** `link` is the URL fragment, which may hold a swarm. It is empty if the tab has followed it before. */
  | { readonly kind: 'begin'; readonly language: string; readonly link: string; readonly kept: KeptTab }
  | { readonly kind: 'picture'; readonly picture: ViewName; readonly port: FramePort }
  /** A terminal was opened or resized. */
  | { readonly kind: 'terminal'; readonly node: string; readonly size: Size }
  | { readonly kind: 'keys'; readonly node: string; readonly text: string }
  /** Types a command at the prompt, and runs it if `enter` is true. */
  | { readonly kind: 'command'; readonly node: string; readonly text: string; readonly enter: boolean }
  | { readonly kind: 'share' }
  | { readonly kind: 'try'; readonly what: DemoAction }
  | Replacement
  /** Returns to the swarm that a link, a file or *Start Over* has replaced. */
  | { readonly kind: 'go back' }
  /** Continues or starts a lesson, or leaves the current one if `id` is absent. */
  | { readonly kind: 'lesson'; readonly id?: string }
  /** Returns the commands of the lesson's next step as a `command`. */
  | { readonly kind: 'solve' }
  | { readonly kind: 'explain' }
  | { readonly kind: 'forget histories' };

/** A lesson for display. Its texts are HTML, rendered from the site's own Markdown. */
export interface LessonPage {
  readonly id: string;
  readonly title: string;
  readonly introduction: string;
  readonly isMystery: boolean;
  readonly steps: readonly {
    readonly title: string;
    readonly text: string;
    readonly hints: readonly string[];
    readonly explanation: string;
  }[];
}

export type FromWorker =
  | { readonly kind: 'strings'; readonly strings: Readonly<Record<string, string>> }
  /** `following` is the lesson that comes after the running one. */
  | { readonly kind: 'course'; readonly course: CourseOutline; readonly following: string }
  | { readonly kind: 'nodes'; readonly names: readonly string[] }
  | { readonly kind: 'output'; readonly node: string; readonly text: string }
  /** The command that a view's button runs. The page shows the terminal, then sends this message back to the worker. */
  | { readonly kind: 'command'; readonly node: string; readonly text: string; readonly enter: boolean }
  /** A swarm to share: as a file, and as a URL fragment if it is small enough. */
  | { readonly kind: 'shared'; readonly link?: string; readonly file: string; readonly keptFiles: readonly string[] }
  | { readonly kind: 'save'; readonly name: string; readonly type: string; readonly data: string | Uint8Array }
  | { readonly kind: 'lesson'; readonly lesson?: LessonPage }
  | { readonly kind: 'progress'; readonly done: number; readonly hint: boolean; readonly missing: string }
  | { readonly kind: 'confirm'; readonly question: string; readonly yes: ToWorker }
  | { readonly kind: 'keep'; readonly kept: KeptTab }
  | { readonly kind: 'way back'; readonly exists: boolean }
  /** An error. The empty message takes the last one away. */
  | { readonly kind: 'told'; readonly message: string };
