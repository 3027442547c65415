package dev.inorder.spring;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.client.internal.InvalidPayloads;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.GenericTypeResolver;
import org.springframework.util.ReflectionUtils;

/** A validated {@link InorderHandler} method, which is called through its bean's proxy. */
final class HandlerMethod {
  private final Object bean;
  private final Class<?> type;
  private final Method declared;
  private final Method invocable;
  private final List<Argument> arguments = new ArrayList<>();

  private interface Argument {
    Object of(ReceivedEvent event) throws Exception;
  }

  HandlerMethod(Object bean, Class<?> type, Method method, PayloadMapper mapper) {
    this.bean = bean;
    this.type = type;
    this.declared = method;
    require(
        method.getReturnType() == void.class,
        "must return void, and finish its work before it returns");
    this.invocable = invocable();
    var parameters = method.getParameterTypes();
    int last = parameters.length - 1;
    boolean takesEvent = last >= 0 && parameters[last] == ReceivedEvent.class;
    int payloads = parameters.length - (takesEvent ? 1 : 0);
    require(
        payloads == 0 || (payloads == 1 && parameters[0] != ReceivedEvent.class),
        "must take the payload, a ReceivedEvent, both in this order, or nothing");
    if (payloads == 1) {
      arguments.add(payload(mapper));
    }
    if (takesEvent) {
      arguments.add(event -> event);
    }
  }

  private Method invocable() {
    int modifiers = declared.getModifiers();
    require(!Modifier.isStatic(modifiers), "must not be static");
    require(
        !AopUtils.isCglibProxy(bean)
            || !(Modifier.isFinal(modifiers) || Modifier.isPrivate(modifiers)),
        "must not be private or final, because its bean is proxied");
    var method = AopUtils.selectInvocableMethod(declared, bean.getClass());
    ReflectionUtils.makeAccessible(method);
    return method;
  }

  private Argument payload(PayloadMapper mapper) {
    var raw = declared.getParameterTypes()[0];
    require(
        !raw.isPrimitive() && !raw.isArray() && !Number.class.isAssignableFrom(raw),
        "cannot receive a JSON object as " + raw.getSimpleName());
    var resolved = GenericTypeResolver.resolveType(declared.getGenericParameterTypes()[0], type);
    if (resolved.equals(String.class)) {
      return ReceivedEvent::payload;
    }
    var reader = mapper.discreetReader(resolved);
    return event -> reader.read(event.payload());
  }

  void require(boolean holds, String rule) {
    if (!holds) {
      throw new IllegalStateException("@InorderHandler method " + this + " " + rule);
    }
  }

  void call(ReceivedEvent event) throws Exception {
    var values = new Object[arguments.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = arguments.get(i).of(event);
    }
    try {
      invocable.invoke(bean, values);
    } catch (InvocationTargetException e) {
      // Before the worker would, because the handler's span records the error first.
      ReflectionUtils.rethrowException(
          e.getTargetException() instanceof Exception thrown
              ? InvalidPayloads.withoutValues(thrown)
              : e.getTargetException());
    }
  }

  @Override
  public String toString() {
    return declared.getDeclaringClass().getName() + "." + declared.getName();
  }
}
