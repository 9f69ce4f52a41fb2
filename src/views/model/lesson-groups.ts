import { t } from './l10n';

export interface LessonGroup {
  readonly heading: string;
  /** The words that stand beside each lesson, and that a search finds. */
  readonly description: string;
  readonly lessons: readonly { readonly name: string; readonly label: string }[];
}

/** Matches the topic in a bundled lesson's name, such as `12-talk-hosts-file`. */
const topicInName = /^(?:\d+-)?(talk|fault)-/;

/** Groups the bundled lessons for a list. Only the course is numbered, because its lessons build on each other. */
export function groupLessons(lessons: readonly { readonly name: string; readonly title: string }[]) {
  const about = (topic?: string) =>
    lessons
      .filter(({ name }) => topicInName.exec(name)?.[1] === topic)
      .map(({ name, title }, index) => ({ name, label: topic ? title : `${index + 1}. ${title}` }));

  return {
    course: { heading: t('Lessons'), description: t('lesson'), lessons: about() },
    talk: { heading: t('The talk'), description: t('from the talk'), lessons: about('talk') },
    faults: { heading: t('Faults'), description: t('experiment'), lessons: about('fault') },
  } satisfies Record<string, LessonGroup>;
}
