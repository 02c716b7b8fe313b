package shop;

import io.scheduleddb.spring.JobHandler;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.stereotype.Service;

@Service
class Invoices {
  record Order(long id) {}

  record Invoice(String number) {}

  final List<Long> sent = new CopyOnWriteArrayList<>();

  @JobHandler("send-invoice")
  Invoice send(Order order) {
    sent.add(order.id());
    return new Invoice("INV-" + order.id());
  }
}
