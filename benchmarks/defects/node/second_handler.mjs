/** A worker that adds its handler whenever its connection is ready. After a reconnect it charges each order twice. */
import Redis from 'ioredis';

const logError = (error) => console.error(`ERROR ${error.message}`);
const store = new Redis({ host: 'redis' }).on('error', logError);
const subscriber = store.duplicate().on('error', logError);

async function charge(order) {
  await store.multi().incr('charges').sadd('charged', order).exec();
  console.log(`card charged for order ${order}`);
}

subscriber[process.env.FIXED ? 'once' : 'on']('ready', () => {
  subscriber.on('message', (_, order) => charge(order).catch(logError));
  subscriber.subscribe('orders').catch(logError);
});
