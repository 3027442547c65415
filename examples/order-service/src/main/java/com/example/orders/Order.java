package com.example.orders;

import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Entity
@Table(name = "orders")
class Order {
  enum Status {
    PLACED,
    SHIPPED,
    CANCELLED
  }

  /** The payload of every order event. */
  record Line(long order, String product, int quantity) {}

  @Id private long id;
  private String product;
  private int quantity;

  @Enumerated(EnumType.STRING)
  private Status status = Status.PLACED;

  protected Order() {}

  Order(Line line) {
    this.id = line.order();
    this.product = line.product();
    this.quantity = line.quantity();
  }

  Line line() {
    return new Line(id, product, quantity);
  }

  Status status() {
    return status;
  }

  void setStatus(Status status) {
    this.status = status;
  }
}
