package dev.inorder.kit.database;

import java.time.Duration;

/** What happened to a database; the service turns it into log lines, metrics and its own end. */
public sealed interface DatabaseEvent {
  /** There was none, and a new one was made. */
  record Created(String name, String identity) implements DatabaseEvent {}

  /** A schema migration starts; the database is not served until it ends. */
  record Migrating(String name, int from, int to) implements DatabaseEvent {}

  /** A schema migration is waiting for its locks, or has found something to check. */
  record MigrationWarning(String name, String cause) implements DatabaseEvent {}

  /**
   * An existing one has the schema that this release needs, or a later one that it can run on.
   *
   * @param needs the oldest release that can run on it, and why
   */
  record SchemaChecked(String name, int version, String needs) implements DatabaseEvent {}

  /** A feature that older releases would get wrong is being used for the first time. */
  record OldestReleaseRaised(String name, String needs) implements DatabaseEvent {}

  /** A replica that could no longer start on the database is still running. */
  record OldReplica(String name, String replica, String needs) implements DatabaseEvent {}

  /** An existing one was found sound. */
  record Opened(String name, String identity) implements DatabaseEvent {}

  /** An older state of the one that was served before was found in its place. */
  record Restored(String name, String identity) implements DatabaseEvent {}

  /** A group of writes was committed together. */
  record Committed(int writes, Duration commit) implements DatabaseEvent {}

  /** A write was refused, since too many were waiting. */
  record WriteRejected() implements DatabaseEvent {}

  /** One request was undone; those that shared its transaction were not touched. */
  record WriteUndone(Throwable cause) implements DatabaseEvent {}

  /** A whole group was undone because the storage failed. */
  record GroupUndone(int writes) implements DatabaseEvent {}

  /** The storage takes no writes; told once, however many of them are undone for it. */
  record Unwritable(Throwable cause) implements DatabaseEvent {}

  /** The storage takes writes again. */
  record Writable() implements DatabaseEvent {}

  /** The log could not be moved into the database; it grows until it can. */
  record CheckpointFailed(Throwable cause) implements DatabaseEvent {}

  /** Rows were moved into the archive. */
  record Archived(int rows) implements DatabaseEvent {}

  /** The archive could not be written; it is tried again. */
  record ArchivingFailed(Throwable cause) implements DatabaseEvent {}

  /** What is on disk is no longer known: the process must end. */
  record Broken(Throwable cause) implements DatabaseEvent {}
}
