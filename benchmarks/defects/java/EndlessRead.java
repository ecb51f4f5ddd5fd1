import com.zaxxer.hikari.HikariDataSource;
import java.security.Security;
import java.sql.SQLException;

/** A worker without a socket timeout. After a failover it waits for an answer on the old connection. */
public class EndlessRead {
  public static void main(String[] arguments) throws InterruptedException {
    Security.setProperty("networkaddress.cache.ttl", "2");
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
    var pool = new HikariDataSource();
    pool.setJdbcUrl("jdbc:postgresql://postgres/postgres?user=postgres&connectTimeout=2");
    pool.setMaximumPoolSize(2);
    pool.setConnectionTimeout(3000);
    pool.setValidationTimeout(1000);
    if (!System.getenv("FIXED").isEmpty()) pool.addDataSourceProperty("socketTimeout", "4");
    while (true) {
      try (var connection = pool.getConnection(); var statement = connection.createStatement()) {
        statement.executeUpdate(
            "UPDATE orders SET shipped = true WHERE id IN (SELECT id FROM orders WHERE NOT shipped LIMIT 20)");
      } catch (SQLException error) {
        System.err.println("ERROR cannot ship orders: " + error.getMessage());
      }
      Thread.sleep(200);
    }
  }
}
