package shop;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.Task;
import io.scheduleddb.spring.TaskHandler;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.stereotype.Service;

@Service
class Invoices implements TaskHandler<Invoices.Order, Invoices.Invoice> {
  record Order(long id) {}

  record Invoice(String number) {}

  static final Task<Order, Invoice> SEND = Task.of("send-invoice", Order.class, Invoice.class);

  final List<Long> sent = new CopyOnWriteArrayList<>();

  @Override
  public Task<Order, Invoice> task() {
    return SEND;
  }

  @Override
  public Invoice handle(Order order, JobContext job) {
    sent.add(order.id());
    return new Invoice("INV-" + order.id());
  }
}
