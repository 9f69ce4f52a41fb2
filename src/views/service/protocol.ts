// A service's page as its webview gets it. The webview answers with `{ kind: 'press', id }`.

export type Tone = 'good' | 'bad' | 'warn' | 'busy' | 'off';

export interface PageButton {
  readonly id: string;
  readonly label: string;
  readonly isOff?: boolean;
}

export interface TableRow {
  /** The colour of the mark before the first cell. */
  readonly tone?: Tone;
  readonly cells: readonly string[];
  /** Explains a term in the last cell. */
  readonly hover?: string | undefined;
  /** A cause or a fix, below the row's cells. */
  readonly detail?: string;
  readonly buttons?: readonly PageButton[];
}

export interface Section {
  readonly id: string;
  readonly title: string;
  /** Explains a term in the title. */
  readonly hover?: string;
  readonly columns?: readonly string[];
  readonly rows?: readonly TableRow[];
  readonly log?: readonly string[];
  readonly note?: string;
}

export interface PageHeader {
  readonly title: string;
  readonly tone: Tone;
  readonly state: string;
  readonly buttons: readonly PageButton[];
}

export interface PageCause {
  readonly message: string;
  readonly details: readonly string[];
  readonly command?: string;
  readonly buttons: readonly PageButton[];
}

export interface ServicePage {
  readonly kind: 'page';
  readonly header: PageHeader;
  readonly cause?: PageCause;
  readonly sections: readonly Section[];
}

export type ToPage = ServicePage | { readonly kind: 'outage'; readonly text: string; readonly title: string };
