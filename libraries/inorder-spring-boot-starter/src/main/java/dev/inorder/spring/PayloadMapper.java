package dev.inorder.spring;

import dev.inorder.client.internal.InvalidPayloads;
import java.lang.reflect.Type;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;

/** Converts payloads with the application's Jackson, without rounding a decimal. */
interface PayloadMapper {
  /** The application's Jackson 3 mapper, else its Jackson 2 mapper, else a default one. */
  static PayloadMapper of(BeanFactory beans) {
    boolean hasJackson3 =
        ClassUtils.isPresent(
            "tools.jackson.databind.json.JsonMapper", PayloadMapper.class.getClassLoader());
    Optional<PayloadMapper> jackson3 = hasJackson3 ? Jackson3Mapper.find(beans) : Optional.empty();
    return jackson3.orElseGet(() -> Jackson2Mapper.findOrCreate(beans));
  }

  String write(Object payload);

  Reader reader(Type type);

  /** A reader whose errors have no value of the payload. */
  default Reader discreetReader(Type type) {
    var reader = reader(type);
    return json -> {
      try {
        return reader.read(json);
      } catch (Exception e) {
        throw InvalidPayloads.replace(e, "the payload");
      }
    };
  }

  /** Reads payloads into one type. */
  interface Reader {
    Object read(String json) throws Exception;
  }
}
