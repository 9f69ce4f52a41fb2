import type { FromPage as FromDns, ToPage as ToDns } from '../views/dns/protocol';
import type { FromPage as FromTimeline, ToPage as ToTimeline } from '../views/timeline/protocol';
import type { FromPage as FromTopology, ToPage as ToTopology } from '../views/topology/protocol';

/** What the page and its worker say to each other. The worker has the swarm, the shells and all that is known of them. */

/** The pictures, each in a frame of its own that speaks with the worker through a port. */
export const pictures = ['topology', 'dns', 'timeline'] as const;
export type Picture = (typeof pictures)[number];
export type ToPicture = ToTopology | ToDns | ToTimeline;
export type FromPicture = FromTopology | FromDns | FromTimeline;

/** The browser's end of a channel, as far as the worker uses it. */
export interface PicturePort {
  onmessage: ((event: { readonly data: unknown }) => void) | null;
  postMessage(message: ToPicture): void;
}

/** The buttons that show a first visitor what the page can do. */
export const tries = ['list', 'scale', 'drain'] as const;
export type Try = (typeof tries)[number];

export interface Size {
  readonly columns: number;
  readonly rows: number;
}

export type ToWorker =
  /** `link`: the fragment of the address, which may have a swarm in it. `journal`: the swarm that this tab had before. */
  | { readonly kind: 'begin'; readonly language: string; readonly link: string; readonly journal?: string }
  | { readonly kind: 'picture'; readonly picture: Picture; readonly port: PicturePort }
  /** A terminal is there, or has another size. */
  | { readonly kind: 'terminal'; readonly node: string; readonly size: Size }
  | { readonly kind: 'keys'; readonly node: string; readonly text: string }
  /** Runs a command at the prompt, or writes it there without `enter`. */
  | { readonly kind: 'command'; readonly node: string; readonly text: string; readonly enter: boolean }
  | { readonly kind: 'share' }
  | { readonly kind: 'try'; readonly what: Try }
  | { readonly kind: 'open'; readonly file: Uint8Array }
  | { readonly kind: 'follow'; readonly link: string }
  /** Starts a lesson; without one, ends it. */
  | { readonly kind: 'lesson'; readonly id?: string }
  | { readonly kind: 'forget histories' };

/** A lesson as the page shows it. Texts are HTML, made of the lessons that the site brings. */
export interface LessonPage {
  readonly id: string;
  readonly title: string;
  readonly introduction: string;
  readonly steps: readonly {
    readonly title: string;
    readonly text: string;
    readonly commands: string;
    readonly hint?: string;
  }[];
}

export type FromWorker =
  | {
      readonly kind: 'strings';
      readonly strings: Readonly<Record<string, string>>;
      readonly lessons: readonly { readonly id: string; readonly title: string }[];
    }
  | { readonly kind: 'nodes'; readonly names: readonly string[] }
  | { readonly kind: 'output'; readonly node: string; readonly text: string }
  /** A button of a picture means this command: the page shows the terminal, and gives it back. */
  | { readonly kind: 'command'; readonly node: string; readonly text: string; readonly enter: boolean }
  /** A swarm to pass on: as a fragment where it is small enough, and as a file. */
  | { readonly kind: 'shared'; readonly link?: string; readonly file: string }
  | { readonly kind: 'save'; readonly name: string; readonly type: string; readonly data: string | Uint8Array }
  | { readonly kind: 'lesson'; readonly lesson?: LessonPage }
  | { readonly kind: 'progress'; readonly done: number; readonly hint: boolean; readonly missing: string }
  | { readonly kind: 'confirm'; readonly question: string; readonly yes: ToWorker }
  /** The journal of the swarm, for this tab when it is loaded again. */
  | { readonly kind: 'keep'; readonly journal: string }
  | { readonly kind: 'told'; readonly message: string };
