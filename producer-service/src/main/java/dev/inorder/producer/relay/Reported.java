package dev.inorder.producer.relay;

/**
 * What came of a report. What it says is kept in any case.
 *
 * @param isStale whether its lease was over before, so that the events may be with another relay
 */
public record Reported(boolean isStale, Outbox.Kept kept) {}
