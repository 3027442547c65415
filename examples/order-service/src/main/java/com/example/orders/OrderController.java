package com.example.orders;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Positive;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/orders/{id}")
class OrderController {
  record Request(
      @NotNull @Pattern(regexp = "[\\w-]{1,64}") String product,
      @Positive @Max(1000) int quantity,
      String card) {}

  record Response(long order, Order.Status status) {}

  private final Orders orders;

  OrderController(Orders orders) {
    this.orders = orders;
  }

  @PutMapping
  Response place(@PathVariable long id, @Valid @RequestBody Request request) {
    var line = new Order.Line(id, request.product(), request.quantity());
    return new Response(id, orders.place(line, request.card()));
  }

  @PostMapping("/ship")
  Response ship(@PathVariable long id) {
    return new Response(id, orders.ship(id));
  }

  @PostMapping("/cancel")
  Response cancel(@PathVariable long id) {
    return new Response(id, orders.cancel(id));
  }
}
