// Puts the bundled lessons into chapters, and says where a learner stands. The editor and the site draw the result.
import { t } from '../model/l10n';
import { anyMystery, mysteryNumberIn } from './mystery-name';

export interface TitledLesson {
  readonly name: string;
  readonly title: string;
}

/** The names of a learner's lessons. In both lists, the latest comes last. */
export interface Standing {
  readonly finished: readonly string[];
  readonly begun: readonly string[];
}

export interface ListedLesson {
  readonly name: string;
  readonly label: string;
  readonly state: 'new' | 'begun' | 'finished';
}

export interface Chapter {
  readonly heading: string;
  /** The words that stand beside each lesson, and that a search finds. */
  readonly description: string;
  readonly lessons: readonly ListedLesson[];
}

export interface CourseOutline {
  readonly chapters: readonly Chapter[];
  /** The name of the lesson to go on with. Undefined until the learner has begun one. */
  readonly next: string | undefined;
}

/** Matches the topic in a bundled lesson's name, such as `12-talk-hosts-file`. */
const topicInName = /^(?:\d+-)?(talk|stack|fault)-/;

export function outlineCourse(lessons: readonly TitledLesson[], { finished, begun }: Standing): CourseOutline {
  const list = (name: string, label: string): ListedLesson => {
    if (begun.includes(name)) return { name, label, state: 'begun' };
    return { name, label, state: finished.includes(name) ? 'finished' : 'new' };
  };
  // Only the basics are numbered, because they build on each other.
  const about = (topic?: string) =>
    lessons
      .filter(({ name }) => topicInName.exec(name)?.[1] === topic)
      .map(({ name, title }, index) => list(name, topic ? title : `${index + 1}. ${title}`));
  const openMysteries = begun.flatMap((name) => {
    const number = mysteryNumberIn(name);
    return number === undefined ? [] : list(name, t('Mystery {0}', number));
  });

  const chapters = [
    { heading: t('The basics'), description: t('lesson'), lessons: about() },
    { heading: t('The talk'), description: t('from the meetup talk of 2016'), lessons: about('talk') },
    { heading: t('Stacks'), description: t('lesson'), lessons: about('stack') },
    { heading: t('Faults'), description: t('experiment'), lessons: about('fault') },
    {
      heading: t('Mysteries'),
      description: t('find the cause yourself'),
      lessons: [...openMysteries, list(anyMystery, t('Solve a Mystery…'))],
    },
  ];

  const isListed = (name: string) => chapters.some((chapter) => chapter.lessons.some((one) => one.name === name));
  const last = finished.at(-1);
  return { chapters, next: begun.findLast(isListed) ?? (last && findLessonAfter(last, chapters)) };
}

/** Returns the first unfinished lesson after this one. The course ends in mysteries, and each leads to another. */
export function findLessonAfter(name: string, chapters: readonly Chapter[]): string {
  const all = chapters.flatMap(({ lessons }) => lessons);
  const index = all.findIndex((lesson) => lesson.name === name);
  const later = index < 0 ? [] : all.slice(index + 1);
  return later.find(({ state }) => state !== 'finished')?.name ?? anyMystery;
}

/** Returns the finished lessons, with this one as the latest. */
export const addFinished = (finished: readonly string[], name: string): string[] => [
  ...finished.filter((other) => other !== name),
  name,
];
