package dev.inorder.spring;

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

  /** Reads payloads into one type. */
  interface Reader {
    Object read(String json) throws Exception;
  }
}
