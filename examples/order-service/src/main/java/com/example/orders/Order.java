package com.example.orders;

/** An order's decision, and the replies that it has had. */
record Order(Status status, boolean reserved, Payment payment) {
  enum Status {
    OPEN,
    CONFIRMED,
    SOLD_OUT,
    EXPIRED
  }

  enum Payment {
    NONE,
    RECEIVED,
    REFUNDED
  }
}
