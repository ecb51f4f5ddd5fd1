import type { WebSocket } from 'ws';

const WINDOW_MS = 100;

/**
 * Limits the messages a second that are read from a connection. Further ones wait at the sender, and none is lost.
 * @returns a function to be called with the number of messages that have arrived
 */
export function limitRate(socket: WebSocket, messagesPerSecond: number): (count: number) => void {
  const perWindow = Math.max(1, (messagesPerSecond * WINDOW_MS) / 1000);
  let begin = performance.now();
  let count = 0;
  let timer: NodeJS.Timeout | undefined;
  socket.on('close', () => clearTimeout(timer));
  return (more) => {
    const now = performance.now();
    if (now - begin >= WINDOW_MS) [begin, count] = [now, 0];
    count += more;
    if (count < perWindow || timer !== undefined) return;
    socket.pause();
    // Many messages may arrive at once: the pause is as long as they should have taken.
    const wait = begin + WINDOW_MS * Math.ceil(count / perWindow) - now;
    timer = setTimeout(() => {
      timer = undefined;
      [begin, count] = [performance.now(), 0];
      socket.resume();
    }, wait);
  };
}
