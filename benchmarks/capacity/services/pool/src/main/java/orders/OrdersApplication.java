package orders;

import java.time.Duration;
import java.util.UUID;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication
@RestController
public class OrdersApplication {
    public record Order(String sku, int quantity) {}

    public record Receipt(UUID id) {}

    private final JdbcClient database;

    OrdersApplication(JdbcClient database) {
        this.database = database;
    }

    @PostMapping("/orders")
    @ResponseStatus(HttpStatus.CREATED)
    @Transactional
    public Receipt place(@RequestBody Order order) throws InterruptedException {
        var id = UUID.randomUUID();
        database.sql("INSERT INTO orders (id, sku, quantity) VALUES (?, ?, ?)")
                .params(id, order.sku(), order.quantity())
                .update();
        Thread.sleep(Duration.ofMillis(95)); // Stands in for charging the card.
        database.sql("UPDATE orders SET paid = TRUE WHERE id = ?").param(id).update();
        return new Receipt(id);
    }

    static void main(String[] args) {
        SpringApplication.run(OrdersApplication.class, args);
    }
}
