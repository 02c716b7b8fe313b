package io.scheduleddb.sdk.guides;

/// Stands for the reader's own code in the guides' examples.
public interface Shop {
  void ask(Object... values);

  void book(Object... values);

  void cancel(Object... values);

  void charge(Object... values);

  void express(Object... values);

  void mail(Object... values);

  String pay(Object... values);

  void post(Object... values);

  void refund(Object... values);

  void remind(Object... values);

  void report(Object... values);

  void ship(Object... values);

  void sync(Object... values);

  String upload(Object... values);
}
