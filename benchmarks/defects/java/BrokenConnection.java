import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A worker that keeps its connection after a timeout. Its commands still take orders, and it reads no answer again. */
public class BrokenConnection {
  public static void main(String[] arguments) throws InterruptedException {
    Jedis store = null;
    while (true) {
      try {
        if (store == null) store = new Jedis("redis", 6379, 2000);
        var orders = store.rpop("orders", 20);
        if (orders != null) {
          for (var order : orders) {
            store.sadd("labelled", order);
            System.out.println("INFO label printed for order " + order);
          }
        }
      } catch (JedisException error) {
        System.err.println("ERROR cannot print labels: " + error.getMessage());
        if (!System.getenv("FIXED").isEmpty() && store != null) {
          store.close();
          store = null;
        }
      }
      Thread.sleep(250);
    }
  }
}
