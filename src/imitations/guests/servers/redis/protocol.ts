import { askHttp } from '../../../../simulation/unix/outside';
import type { TextProtocol } from '../../../../simulation/unix/programs/network/connection';
import type { Headers } from './reply';
import { commandsOf, headersAfter, redisRequest, replyOf, wireReply } from './reply';

/** Redis's wire protocol, for commands typed into `nc` or `telnet`. */
export const protocol: TextProtocol = {
  port: 6_379,
  requestEnd(text) {
    const count = Number(/^\*(\d+)\r?\n/.exec(text)?.[1] ?? 0);
    const lines = text.split('\n', 2 * count + 2);
    return lines.length > 2 * count + 1 ? lines.slice(0, -1).join('\n').length + 1 : undefined;
  },
  connect() {
    let headers: Headers = { user: 'default' };
    return function* (process, address, port, text) {
      const [words] = commandsOf(text);
      if (!words) return { text: '', closes: false };
      if (/^quit$/i.test(words[0]!)) return { text: '+OK\r\n', closes: true };
      const request = { ...redisRequest(words, headers), isSequel: true };
      const reply = replyOf(yield* askHttp(process, address, port, request), words);
      if (reply === undefined) return { text: '', closes: true };
      headers = headersAfter(headers, words, reply);
      return { text: wireReply(reply), closes: false };
    };
  },
};
