/** How stack files show a cause. */
export type FileRules = object;
