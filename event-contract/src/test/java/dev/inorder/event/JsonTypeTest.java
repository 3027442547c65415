package dev.inorder.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonTypeTest {
  private static final String EVENT =
      "{'event_id':'e','flow_id':'order:1','seq':2,'kind':'order.paid','schema':1,'payload':{'a':[]}}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'e'          | 7         | /event_id | must be a string, but is a number
          'order:1'    | null      | /flow_id  | must be a string, but is null
          'order.paid' | ['a.b']   | /kind     | must be a string, but is an array
          :2           | :'2'      | /seq      | must be an integer from 1 to 9007199254740991, but is a string
          :1,          | :true,    | /schema   | must be an integer from 1 to 65535, but is a boolean
          {'a':[]}     | '{}'      | /payload  | must be an object, but is a string
          {'a':[]}     | [1]       | /payload  | must be an object, but is an array
          :2           | :/*two*/2 | ``        | comments are not allowed
          []           | [1,]      | ``        | a trailing comma is not allowed
          []           | [],       | ``        | a trailing comma is not allowed
          """)
  void theOnlyFaultNamesTheCause(String valid, String wrong, String pointer, String cause) {
    var text = EVENT.replace(valid, wrong).replace('\'', '"');

    var reading = (EventReader.Reading.NotAnEvent) EventReader.read(text.getBytes(UTF_8));

    assertThat(reading.faults()).extracting(Fault::pointer).containsExactly(pointer);
    assertThat(reading.faults().get(0).detail()).contains(cause);
  }
}
