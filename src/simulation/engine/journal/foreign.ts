/** Thrown for a file that isn't a journal or comes from a later release. Such a file must not be changed. */
export class ForeignJournal extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'ForeignJournal';
  }
}
