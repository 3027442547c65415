package dev.inorder.client;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a flow stands at its producer. Others may append at any time, so pass the seq to {@link
 * NewEvent#withExpectedSeq} when you act on it.
 *
 * @param seq the seq of its last event, or 0 if it has none
 * @param state its state, which is the type's initial one if it has no events
 * @param legal the kinds that may come next, sorted; null if any kind may, as in a free stream
 */
public record FlowState(long seq, String state, @Nullable List<String> legal) {}
