package dev.inorder.client;

/**
 * A committed event, as its producer stores it.
 *
 * @param seq the event's position in its flow, from 1
 * @param eventId the event's ID
 * @param kind such as {@code order.paid}
 * @param schema the version of the payload's schema
 * @param payload a JSON object in canonical form, with exact numbers
 */
public record RecordedEvent(long seq, String eventId, String kind, int schema, String payload) {}
