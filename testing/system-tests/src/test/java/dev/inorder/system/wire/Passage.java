package dev.inorder.system.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;

/** One request of a caller that is on its way to a service. */
final class Passage {
  private static final Duration LONGEST = Duration.ofSeconds(30);

  private final Message request;
  private final Socket caller;
  private final URI service;

  Passage(Message request, Socket caller, URI service) {
    this.request = request;
    this.caller = caller;
    this.service = service;
  }

  Message request() {
    return request;
  }

  /** Lets the request through and takes the service's answer. */
  Message forward() throws IOException {
    try (var socket = connect()) {
      write(socket, request.text());
      return Message.read(socket.getInputStream())
          .orElseThrow(() -> new EOFException("the service did not answer"));
    }
  }

  /** Lets the request through up to the middle of its body, and ends that connection. */
  void forwardHalf() throws IOException {
    try (var socket = connect()) {
      write(socket, half(request));
    }
  }

  /** Lets the request through byte by byte, until the caller gives up. */
  void forwardInDrips() throws IOException {
    try (var socket = connect()) {
      drip(socket, request);
    }
  }

  /** Gives the caller an answer. */
  void answer(Message answer) throws IOException {
    write(caller, answer.text());
  }

  /** Gives the caller an answer up to the middle of its body, and ends the connection. */
  void answerHalf(Message answer) throws IOException {
    write(caller, half(answer));
    end();
  }

  /** Gives the caller an answer byte by byte, until it gives up. */
  void answerInDrips(Message answer) throws IOException {
    drip(caller, answer);
  }

  /** Gives the caller what may not even be HTTP, and ends the connection. */
  void answerWith(String text) throws IOException {
    write(caller, text);
    end();
  }

  /** Ends the connection with the caller. */
  void end() throws IOException {
    caller.close();
  }

  /** Does nothing until the caller has ended the connection. */
  void awaitCallersEnd() throws IOException {
    if (!callerEndsWithin(LONGEST)) {
      throw new SocketTimeoutException("the caller still waits");
    }
    end();
  }

  /** Writes a byte every 50 ms: whatever is longer than 160 bytes takes more than 8 seconds. */
  private void drip(Socket to, Message message) throws IOException {
    for (char c : message.text().toCharArray()) {
      if (callerEndsWithin(Duration.ofMillis(50))) {
        end();
        return;
      }
      write(to, String.valueOf(c));
    }
    throw new IOException("the caller took it to its end");
  }

  private boolean callerEndsWithin(Duration time) throws IOException {
    caller.setSoTimeout(Math.toIntExact(time.toMillis()));
    try {
      return caller.getInputStream().read() < 0;
    } catch (SocketTimeoutException e) {
      return false;
    }
  }

  private static String half(Message message) {
    var text = message.text();
    return text.substring(0, text.length() - message.body().length() / 2);
  }

  private Socket connect() throws IOException {
    var socket = new Socket(service.getHost(), service.getPort());
    socket.setTcpNoDelay(true);
    return socket;
  }

  private static void write(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    socket.getOutputStream().flush();
  }
}
