/** A part of the user's setup that the simulation has only assumed or imitated. */
export interface LabUnchecked {
  readonly kind: 'image' | 'package' | 'download' | 'compiler' | 'sql' | 'language' | 'program' | 'other';
  /** The name of the assumed or imitated item, or a whole sentence about it if `kind` is `other`. */
  readonly subject: string;
}
