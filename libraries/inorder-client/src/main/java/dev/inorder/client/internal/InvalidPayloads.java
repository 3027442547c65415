package dev.inorder.client.internal;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes a failure to decode JSON by its path and rule. Jackson's messages and their causes
 * quote the data, and would put payloads into logs. The application may have Jackson 2 or 3.
 */
public final class InvalidPayloads {
  private static final List<String> JACKSON =
      List.of(
          "com.fasterxml.jackson.core.JsonProcessingException",
          "tools.jackson.core.JacksonException");
  private static final Pattern STEP = Pattern.compile("\\[\"?(.*?)\"?](?:->|$)");

  /** Causes can form a cycle. */
  private static final int CAUSES = 20;

  private InvalidPayloads() {}

  /** A handler's error, or its replacement if Jackson has caused it. */
  public static Exception withoutValues(Exception error) {
    return causes(error).anyMatch(InvalidPayloads::isOfJackson) ? replace(error, "a value") : error;
  }

  /** Returns an error without a cause, which has the stack trace of the given one's root cause. */
  public static IllegalArgumentException replace(Exception error, String what) {
    var root = causes(error).toList().getLast();
    var jackson = causes(error).filter(InvalidPayloads::isOfJackson).findFirst().orElse(error);
    var path =
        STEP.matcher(call(jackson, "getPathReference").orElse(""))
            .results()
            .map(step -> step.group(1))
            .collect(joining("/", "/", ""));
    var safe =
        new IllegalArgumentException(
            "Cannot read %s as JSON at %s: %s%s%s"
                .formatted(
                    what,
                    path,
                    jackson.getClass().getSimpleName(),
                    call(jackson, "getTargetType")
                        .or(() -> call(jackson, "getType"))
                        .map(" for "::concat)
                        .orElse(""),
                    root.equals(jackson) ? "" : ", caused by " + root.getClass().getName()));
    safe.setStackTrace(root.getStackTrace());
    return safe;
  }

  private static boolean isOfJackson(Throwable error) {
    return Stream.<Class<?>>iterate(error.getClass(), Objects::nonNull, Class::getSuperclass)
        .anyMatch(type -> JACKSON.contains(type.getName()));
  }

  private static Optional<String> call(Throwable error, String getter) {
    try {
      return Optional.ofNullable(error.getClass().getMethod(getter).invoke(error))
          .map(Object::toString);
    } catch (ReflectiveOperationException e) {
      return Optional.empty();
    }
  }

  private static Stream<Throwable> causes(Throwable error) {
    return Stream.iterate(error, Objects::nonNull, Throwable::getCause).limit(CAUSES);
  }
}
