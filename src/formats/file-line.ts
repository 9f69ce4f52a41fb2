/** A line of one of the user's files. Lines are counted from 1. */
export interface FileLine {
  readonly file: string;
  readonly line: number;
}

export const fileLineText = ({ file, line }: FileLine): string => `${file}:${line}`;
