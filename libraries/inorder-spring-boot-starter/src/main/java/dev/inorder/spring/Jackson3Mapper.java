package dev.inorder.spring;

import java.lang.reflect.Type;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/** Jackson 3, the default of Spring Boot 4. */
record Jackson3Mapper(JsonMapper mapper) implements PayloadMapper {
  static Optional<PayloadMapper> find(BeanFactory beans) {
    return Optional.ofNullable(beans.getBeanProvider(JsonMapper.class).getIfUnique())
        .map(Jackson3Mapper::new);
  }

  @Override
  public String write(Object payload) {
    return mapper.writeValueAsString(payload);
  }

  @Override
  public Reader reader(Type type) {
    return mapper
            .readerFor(mapper.constructType(type))
            .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
        ::readValue;
  }
}
