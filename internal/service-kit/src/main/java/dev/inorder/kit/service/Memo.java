package dev.inorder.kit.service;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Computes a value once for each key, with a function that may block. {@code computeIfAbsent} would
 * hold up other keys meanwhile.
 */
public final class Memo<K, V> implements Function<K, V> {
  private final Map<K, V> values = new ConcurrentHashMap<>();
  private final Map<K, Object> locks = new ConcurrentHashMap<>();
  private final Function<K, V> compute;

  public Memo(Function<K, V> compute) {
    this.compute = compute;
  }

  /** Returns a supplier that computes its value when that is first needed. */
  public static <V> Supplier<V> lazy(Supplier<V> compute) {
    var memo = new Memo<Boolean, V>(ignored -> compute.get());
    return () -> memo.apply(true);
  }

  @Override
  public V apply(K key) {
    var known = values.get(key);
    return known != null ? known : computeOnce(key);
  }

  private V computeOnce(K key) {
    synchronized (locks.computeIfAbsent(key, ignored -> new Object())) {
      var value = values.get(key);
      if (value == null) {
        value = compute.apply(key);
        values.put(key, value);
      }
      return value;
    }
  }
}
