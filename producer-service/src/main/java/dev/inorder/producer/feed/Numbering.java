package dev.inorder.producer.feed;

/** Gives committed events their numbers in the feed, where positions cannot serve as those. */
public interface Numbering {
  /** Numbers everything that is committed, and returns the last number. */
  long catchUp();

  /** The same without first looking, which is cheaper if there are new events. */
  long numberNew();

  /** Tells the other replicas that events were committed. */
  void announce();

  /** Runs the listener when another replica or an application announces events. */
  void listen(Runnable listener);
}
