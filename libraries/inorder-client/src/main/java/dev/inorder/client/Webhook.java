package dev.inorder.client;

/**
 * A verified webhook. It may be a duplicate: store the last seq per source and flow with your work,
 * and ignore events at or below it.
 *
 * @param id the {@code webhook-id}, which is the same in every attempt
 * @param event the event
 * @param state the flow's state after the event
 * @param previousSeq the flow's last handled seq in this subscription, or 0
 */
public record Webhook(String id, ReceivedEvent event, String state, long previousSeq) {}
