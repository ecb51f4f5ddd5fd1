import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.resource.DefaultClientResources;

/**
 * A batch job that shuts its Lettuce client down, but not the resources that it gave to the client.
 * The twin starts and ends the same threads, and its JVM warms up during the whole soak.
 */
public class KeptThreads {
  public static void main(String[] arguments) throws InterruptedException {
    while (true) {
      var resources = DefaultClientResources.create();
      var client = RedisClient.create(resources, "redis://redis");
      try (var connection = client.connect()) {
        var store = connection.sync();
        for (var order : store.rpop("orders", 100)) store.hset("invoices", order, "Invoice for order " + order);
      } catch (RedisException error) {
        System.err.println("ERROR cannot write invoices: " + error.getMessage());
      } finally {
        client.shutdown();
        if (!System.getenv("FIXED").isEmpty()) resources.shutdown();
      }
      Thread.sleep(2000);
    }
  }
}
