package dev.inorder.producer.model;

import dev.inorder.flowtypes.BehindFlow;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How far one reader has come with one flow. It may lag, and never overstates.
 *
 * @param stalled why the reader does not go on by itself
 * @param voided the seqs that an operator skipped there
 * @param acknowledged the seqs at which an operator let another event stand there
 */
public record ReaderProgress(
    String name,
    long accepted,
    long applied,
    Optional<BehindFlow> stalled,
    List<Long> voided,
    List<Long> acknowledged) {
  public static final String VOID = "void";
  public static final String ACKNOWLEDGE = "acknowledge";
  public static final Set<String> ACTS = Set.of(VOID, ACKNOWLEDGE);
}
