package dev.inorder.consumer.subscription.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.subscription.definition.Backlog.Failure;
import dev.inorder.event.FlowId;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorGroupTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          order:anna | order:anna has no stock~  at Stock.take(Stock.java:12) | * has no stock
          a | a payment failed at a bank | * payment failed at * bank
          42 | status 503: order 42 took 1.5 s | status 503: order * took * s
          A | no user anna@example.com in 00000000-0000-4000-8000-00000000000a | no user * in *
          A | psycopg2.OperationalError: SQLSTATE 57P01, costs $5 | psycopg2.OperationalError: SQLSTATE 57P01, costs $*
          A | Traceback (most recent call last):~  File "x.py", line 3~KeyError: 'sku'~ | KeyError: 'sku'
          A | Traceback (most recent call last):~KeyError: 'sku'~  Then a worker took the event | KeyError: 'sku'
          A | HTTPError: HTTP Error 503: Service Unavailable | HTTPError: HTTP Error 503: Service Unavailable
          A | HTTPError: 401 Client Error: for url: /orders/404 | HTTPError: 401 Client Error: for url: /orders/*
          A | Server error '502 Bad Gateway' for order 502 | Server error '502 Bad Gateway' for order *
          A | the bank returned 503, responded with 429 and returned 5031 rows | the bank returned 503, responded with 429 and returned * rows
          A | `` | ``
          """)
  void patternLeavesOutWhatDiffersBetweenFlows(String flow, String error, String pattern) {
    var time = Instant.EPOCH;
    var failure =
        new Failure(
            Optional.empty(), new FlowId(flow), 1, 1, error.replace('~', '\n'), time, time, time);

    assertThat(ErrorGroup.patternOf(failure)).isEqualTo(pattern);
  }
}
