import type * as machine from './files';

/** The build inlines the lessons' file names, because a web server doesn't list folders. */
declare const SWARMSCOPE_LESSONS: readonly string[];

export const lessonFiles: typeof machine.lessonFiles = async () => SWARMSCOPE_LESSONS;
