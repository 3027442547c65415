package dev.inorder.client;

import org.jspecify.annotations.Nullable;

/**
 * An applied event, as a subscription hands it out.
 *
 * @param source the producer's identity; null until a relay has named it
 * @param flowId the flow, unique within its source
 * @param seq the event's position in its flow, from 1
 * @param eventId the event's ID, unique within its source
 * @param kind such as {@code order.paid}
 * @param schema the version of the payload's schema
 * @param payload a JSON object in canonical form, with exact numbers
 */
public record ReceivedEvent(
    @Nullable String source,
    String flowId,
    long seq,
    String eventId,
    String kind,
    int schema,
    String payload) {}
