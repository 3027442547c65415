package dev.inorder.libraries;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PostPersist;
import java.math.BigDecimal;

/** A row of the test application. Its table refuses a negative total. */
@Entity
public class Item {
  @Id String id = "";
  BigDecimal total = BigDecimal.ZERO;
  transient Runnable whenInserted = () -> {};

  protected Item() {}

  Item(String id, BigDecimal total) {
    this.id = id;
    this.total = total;
  }

  @PostPersist
  void inserted() {
    whenInserted.run();
  }
}
