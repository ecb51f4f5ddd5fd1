package tickets;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication
@RestController
public class TicketsApplication {
    public record Event(String name, int sold) {}

    public record Ticket(String event, int seat) {}

    private static final List<String> EVENTS = List.of("opera", "jazz", "derby");

    private final Map<String, Integer> sold = new ConcurrentHashMap<>();

    @GetMapping("/events")
    public List<Event> events() {
        return EVENTS.stream().map(name -> new Event(name, sold.getOrDefault(name, 0))).toList();
    }

    /** Synchronized, so that the journal lists the seats in the order in which they were sold. */
    @PostMapping("/events/{event}/reservations")
    @ResponseStatus(HttpStatus.CREATED)
    public synchronized Ticket reserve(@PathVariable String event) throws InterruptedException {
        var ticket = new Ticket(event, sold.merge(event, 1, Integer::sum));
        Thread.sleep(Duration.ofMillis(50)); // Stands in for flushing the journal.
        return ticket;
    }

    static void main(String[] args) {
        SpringApplication.run(TicketsApplication.class, args);
    }
}
