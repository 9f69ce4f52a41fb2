/** The extension sends these messages to the page. The page posts `ready` after loading, and the ID of each button or link that the user presses. */
export interface Page {
  /** The HTML of the page's parts, by their IDs. */
  readonly parts: Readonly<Record<'heading' | 'buttons' | 'status' | 'report', string>>;
  /** The reason why the report is outdated; empty while it is current. */
  readonly outdated: string;
}
