import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import type { FactSource } from './facts';

/** Names a fact's source, as the subject of a sentence such as "… exposes 4000". */
export function nameOfSource(source: FactSource): Message {
  switch (source.kind) {
    case 'description':
      return say('your description of the image');
    case 'manager':
      return say('the image on the manager');
    case 'registry':
      return say('the image in its registry');
    case 'dockerfile':
      return say('{0}:{1}', source.path, source.line);
    case 'other-tag':
      return say('the related image {0}', source.image);
    case 'catalogue':
      return say('Swarmscope’s catalogue');
    case 'name':
      return say('the image’s name');
  }
}
