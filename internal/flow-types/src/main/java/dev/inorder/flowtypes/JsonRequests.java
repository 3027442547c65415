package dev.inorder.flowtypes;

import dev.inorder.event.Fault;
import dev.inorder.event.Fields;
import dev.inorder.event.Json;
import dev.inorder.event.Limits;
import dev.inorder.event.StrictJson;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Bodies of requests, and their refusal as {@code invalid_request} with every fault. */
public final class JsonRequests {
  private JsonRequests() {}

  public static Json parse(byte[] body) {
    return switch (StrictJson.read(body)) {
      case StrictJson.Reading.Read(var value) -> value;
      case StrictJson.Reading.NotJson(var fault) ->
          throw new RequestRejected(invalid(List.of(fault)));
    };
  }

  /** The fields of a body of at most so many bytes, which may have these members. */
  public static Fields fields(Request request, int bytes, Set<String> members) {
    return Fields.of(parse(request.json(bytes)), members);
  }

  /** The same for a short body. */
  public static Fields fields(Request request, Set<String> members) {
    return fields(request, Limits.BODY_BYTES, members);
  }

  /** A string that passes a test; {@code rule} says which do. */
  public static Optional<String> text(
      Fields fields, String name, String rule, Predicate<String> isValid) {
    return fields.spelled(name, rule, text -> Optional.of(text).filter(isValid));
  }

  /** The same for a field that may be left out. */
  public static Optional<String> optionalText(
      Fields fields, String name, String rule, Predicate<String> isValid) {
    return fields.has(name) ? text(fields, name, rule, isValid) : Optional.empty();
  }

  /**
   * The objects of an array that may be left out. They may have members that are not known here.
   */
  public static <T> List<T> objects(
      Fields fields, String name, int limit, Function<Fields, Optional<T>> read) {
    List<T> objects = new ArrayList<>();
    var elements =
        fields.has(name) ? fields.elements(name, 0, limit).orElse(List.of()) : List.<Json>of();
    for (int i = 0; i < elements.size(); i++) {
      var each = Fields.ofAnswer(elements.get(i));
      read.apply(each).ifPresent(objects::add);
      for (var fault : each.faults()) {
        fields.fault(fault.within("/" + name + "/" + i));
      }
    }
    return objects;
  }

  /** What was read from the fields. Refuses the request if any of them is at fault. */
  public static <T> T require(Fields fields, Optional<T> read) {
    requireNone(fields.faults());
    return read.orElseThrow();
  }

  public static void requireNone(List<Fault> faults) {
    if (!faults.isEmpty()) {
      throw new RequestRejected(invalid(faults));
    }
  }

  /** The problem of a document with faults. */
  public static Problem invalid(List<Fault> faults) {
    var first = faults.getFirst();
    var where = first.pointer().isEmpty() ? "the body" : first.pointer();
    var errors =
        faults.stream().map(fault -> new Problem.At(fault.pointer(), fault.detail())).toList();
    return ProblemCode.INVALID_REQUEST.problem(where + " " + first.detail()).at(errors);
  }

  /** Whether an optional flag is given and true. Any other value than a boolean is a fault. */
  public static boolean isSet(Fields fields, String name) {
    return fields.has(name) && fields.flag(name).orElse(false);
  }

  /** An integer within bounds. */
  public static Optional<Long> whole(Fields fields, String name, int least, int most) {
    var rule = "must be an integer from " + least + " to " + most;
    return fields.whole(name, rule, number -> least <= number && number <= most);
  }
}
