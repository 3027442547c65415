package dev.inorder.system.console;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.nodeapi.StartedNode;
import dev.inorder.system.StackTest;
import dev.inorder.system.api.ServedNode;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;

/**
 * Runs the code of the Actuator endpoint against a node. Its module is no dependency, because that
 * would bring a second copy of the node.
 */
final class ActuatorReport {
  private ActuatorReport() {}

  static JsonNode of(ServedNode node) throws IOException, ReflectiveOperationException {
    InvocationHandler request =
        (proxy, method, arguments) -> {
          var part = arguments[0] == StartedNode.Part.PRODUCER ? node.producer() : node.consumer();
          var reply = part.get((String) arguments[2]);
          return new StartedNode.Reply(reply.status(), reply.body().toString());
        };
    var classes = StackTest.HOME.resolve("libraries/inorder-spring-boot-embedded/target/classes");
    try (var loader =
        new URLClassLoader(
            new URL[] {classes.toUri().toURL()}, ActuatorReport.class.getClassLoader())) {
      var type = loader.loadClass("dev.inorder.spring.embedded.NodeReport");
      var constructor = type.getDeclaredConstructor(StartedNode.class);
      var read = type.getDeclaredMethod("read");
      constructor.setAccessible(true);
      read.setAccessible(true);
      var started = Proxy.newProxyInstance(loader, new Class<?>[] {StartedNode.class}, request);
      return (JsonNode) read.invoke(constructor.newInstance(started));
    }
  }
}
