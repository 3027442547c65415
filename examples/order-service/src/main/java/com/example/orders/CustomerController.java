package com.example.orders;

import static org.springframework.http.HttpStatus.GONE;
import static org.springframework.http.HttpStatus.NOT_FOUND;
import static org.springframework.http.HttpStatus.NO_CONTENT;

import dev.inorder.client.AppendRefusedException;
import dev.inorder.client.EraseRefusedException;
import dev.inorder.spring.EventRefusedException;
import dev.inorder.spring.FlowNotErasedException;
import dev.inorder.spring.InorderOutbox;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.NotBlank;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
@RequestMapping("/customers/{id}")
@ResponseStatus(NO_CONTENT)
@Transactional
class CustomerController {
  record Request(@NotBlank @Email String email) {}

  record Saved(long customer, String email) {}

  private final JdbcClient jdbc;
  private final InorderOutbox outbox;

  CustomerController(JdbcClient jdbc, InorderOutbox outbox) {
    this.jdbc = jdbc;
    this.outbox = outbox;
  }

  /** The append comes first, because it locks the flow against other changes to this customer. */
  @PutMapping
  void save(@PathVariable long id, @Valid @RequestBody Request request) {
    try {
      outbox.append("customer:" + id, "customer.saved", new Saved(id, request.email()));
    } catch (EventRefusedException e) {
      throw e.reason() == AppendRefusedException.Reason.INVALID_TRANSITION
          ? new ResponseStatusException(GONE, "Customer " + id + " was erased")
          : e;
    }
    delete(id);
    jdbc.sql("INSERT INTO customer VALUES (?, ?)").params(id, request.email()).update();
  }

  /** Deletes the customer's events at every service, and tells them to delete their own rows. */
  @DeleteMapping
  void erase(@PathVariable long id) {
    try {
      outbox.erase("customer:" + id, "order-service", "the customer's request");
    } catch (FlowNotErasedException e) {
      throw e.reason() == EraseRefusedException.Reason.UNKNOWN_FLOW
          ? new ResponseStatusException(NOT_FOUND, "Unknown customer " + id)
          : e;
    }
    delete(id);
  }

  private void delete(long id) {
    jdbc.sql("DELETE FROM customer WHERE id = ?").param(id).update();
  }
}
