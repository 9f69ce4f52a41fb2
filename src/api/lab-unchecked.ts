/** A part of the user's setup that the simulation has only assumed or imitated. */
export interface LabUnchecked {
  readonly kind: 'image' | 'package' | 'download' | 'compiler' | 'sql' | 'language' | 'program' | 'other';
  /** The name of the assumed or imitated item. For the kind `other`, a whole sentence. */
  readonly subject: string;
}
