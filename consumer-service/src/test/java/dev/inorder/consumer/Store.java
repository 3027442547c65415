package dev.inorder.consumer;

import dev.inorder.consumer.apply.Applier;
import dev.inorder.consumer.apply.SchemaStore;
import dev.inorder.consumer.inbox.Inbox;
import dev.inorder.consumer.inspect.OverviewStore;
import dev.inorder.consumer.inspect.ProjectionStore;
import dev.inorder.consumer.progress.ChangeFeed.Changes;
import dev.inorder.consumer.store.OperatorActionStore;

/**
 * One store behind its seven ports.
 *
 * @param closing gives up what the store holds open
 */
public record Store(
    Inbox inbox,
    Applier applier,
    ProjectionStore projections,
    Changes changes,
    SchemaStore schemas,
    OverviewStore overview,
    OperatorActionStore acts,
    Runnable closing) {}
