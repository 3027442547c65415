package dev.inorder.system.simulation;

import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.Dispatch.Claim;
import java.util.List;
import java.util.function.BiFunction;

/** Other claims, with something done to each claim. */
record AlteredClaims(Claims real, BiFunction<Claim, Claims, Claim> alteration) implements Claims {

  @Override
  public Claim claim(int most) {
    return alteration.apply(real.claim(most), real);
  }

  @Override
  public void report(String claim, List<Receipt> receipts) {
    real.report(claim, receipts);
  }

  /** Receipts that say that all of a claim is delivered. */
  static List<Receipt> delivered(Claim claim) {
    return claim.entries().stream()
        .<Receipt>map(entry -> new Receipt.Delivered(entry.eventId(), entry.digest()))
        .toList();
  }
}
