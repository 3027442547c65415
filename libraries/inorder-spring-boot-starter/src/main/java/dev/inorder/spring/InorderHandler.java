package dev.inorder.spring;

import dev.inorder.client.Handler;
import dev.inorder.client.Worker;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a bean's method as the handler of some events of a subscription.
 *
 * <pre>
 * &#64;InorderHandler(subscription = "stock", kinds = "order.placed")
 * void reserve(OrderPlaced order) { ... }
 * </pre>
 *
 * <p>The method returns {@code void}. Its parameters are the payload, a {@link
 * dev.inorder.client.ReceivedEvent}, both in this order, or none. The application's JSON mapper
 * reads the payload into the parameter's type; a {@code String} gets the JSON text.
 *
 * <p>The method runs in the transaction that took the event, so its JDBC and JPA writes take effect
 * exactly once. Other side effects may be repeated, because the transaction can fail afterwards.
 * The JPA persistence context is flushed and cleared after each event. If the method throws, the
 * event is retried with backoff, and later events of its flow wait.
 *
 * <p>An event that no method handles fails too, and is never skipped. To ignore kinds, narrow the
 * subscription or add an empty method for them.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface InorderHandler {
  /** As the {@link #schema}, gives the method all versions that no other method names. */
  int ANY_SCHEMA = Handler.ANY_SCHEMA;

  /**
   * The subscription's name; may be a <code>${property}</code>. At the start, the subscription is
   * created with the kinds of its methods, or gains the new ones. One that is defined at the
   * consumer is left as it is.
   */
  String subscription();

  /**
   * Kinds, prefixes such as {@code order.*}, or {@code *}; each may be a <code>${property}</code>.
   * Of a subscription's methods, the most specific match gets the event. No wildcard matches an
   * erasure: name {@code order.@erased}, here and in the subscription.
   */
  String[] kinds() default "*";

  /**
   * Limits the method to events from these upstreams; each may be a <code>${property}</code>. Among
   * the methods of the most specific kind, one that names the event's source wins, and then one
   * that names its schema. An event that fits none of them fails.
   */
  String[] source() default {};

  /**
   * The versions of the payload's schema that the method reads, or {@link #ANY_SCHEMA}; see {@link
   * #source}. Without any, it gets only version 1.
   */
  int[] schema() default {};

  /**
   * Where the subscription starts if it is created, and a kind if it is added. It applies to all of
   * the subscription's methods, so those that state it must agree.
   */
  Worker.From from() default Worker.From.UNSTATED;

  /**
   * The name that the subscription had before, whose progress it takes over; may be a <code>
   * ${property}</code>. One of its methods is enough.
   */
  String formerly() default "";

  /**
   * The limit of events in one transaction, for all of the subscription's methods; see {@link
   * Worker.Builder#batchSize}. Default: the property {@code inorder.handlers.batch-size}, or 1.
   */
  int batchSize() default 0;

  /**
   * How long each of the subscription's methods may take, such as {@code 5m}; may be a <code>
   * ${property}</code>. Default: the property {@code inorder.handlers.time-limit}, or 1 minute.
   */
  String timeLimit() default "";

  /**
   * States that the method calls something outside its transaction. Each transaction of its
   * subscription then has one event, and its methods may begin other transactions.
   */
  boolean external() default false;
}
