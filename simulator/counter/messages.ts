import { hash64 } from '../../basics/hash.ts';
import type { MessageFormat } from '../run.ts';
import type { CounterMessage } from './types.ts';

function bytesIn(message: CounterMessage): number {
  return 'bytes' in message ? message.bytes.length : 0;
}

export const counterMessages: MessageFormat<CounterMessage> = {
  bytesOf: (message) => 40 + bytesIn(message),
  digest: (message) => ('bytes' in message ? hash64(message.bytes).lo : message.type.length),
  describe: (message) => {
    switch (message.type) {
      case 'publish':
        return `publish ${message.id} of node ${message.from} after ${message.after}, ${bytesIn(message)} bytes`;
      case 'reply':
        return message.reply.kind === 'rejected' ? 'rejected' : `${message.reply.kind} ${message.reply.sequence}`;
      case 'follow':
        return `node ${message.from} wants what follows ${message.after}`;
      case 'entry':
        return `entry ${message.sequence}`;
      case 'end':
        return `the stream ends at ${message.last}`;
      case 'snapshot':
      case 'store':
        return `${message.type}: ${bytesIn(message)} bytes`;
    }
  },
};
