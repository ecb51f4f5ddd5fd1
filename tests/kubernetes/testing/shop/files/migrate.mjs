import { setTimeout as delay } from 'node:timers/promises';
import { ask } from './database.mjs';

for (let attempt = 1; ; attempt++) {
  try {
    await ask('PUT', '/orders');
    break;
  } catch (error) {
    if (attempt === 120) throw error;
    await delay(500);
  }
}
console.log('the table "orders" exists');
